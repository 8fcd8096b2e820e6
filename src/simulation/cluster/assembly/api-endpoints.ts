import type { Actor, Machine } from '../../engine/index.ts';
import { hostAddress, machineFiles } from '../../linux/index.ts';
import type { LoadBalancer } from '../../outside/load-balancer/load-balancer.ts';
import type { KubeadmComponents } from '../configuration/kubeadm-components.ts';
import type { Host } from './assembly.ts';

/** The name of the load balancer that stands ready before API servers that may come. */
const BALANCER = 'load-balancer';
const KUBECONFIGS = ['etc/kubernetes/kubelet.conf', 'etc/kubernetes/bootstrap-kubelet.conf'];

/** The machine behind an endpoint such as `https://172.18.0.2:6443`, by its name or address; as it is when there is none. */
const hostOf = (endpoint: string): string => endpoint.replace(/^https?:\/\//, '').replace(/:\d*$/, '');

/**
 * How everybody finds an API server on bare machines: at the endpoint that stands in the kubeconfig of its machine, as kubeadm wrote it.
 * Differs: the control plane load balancer needs no setup, and it discovers added and removed API servers
 * automatically.
 */
export class ApiEndpoints {
  /** What the users' kubectl was told: the endpoint in the admin's kubeconfig. */
  endpoint = '';
  private readonly hosts: ReadonlyMap<string, Host>;
  private readonly kubeadmComponents: KubeadmComponents;
  private readonly balancer: LoadBalancer;

  constructor(hosts: ReadonlyMap<string, Host>, kubeadmComponents: KubeadmComponents, balancer: LoadBalancer) {
    this.hosts = hosts;
    this.kubeadmComponents = kubeadmComponents;
    this.balancer = balancer;
    kubeadmComponents.nowhere = () => this.gate;
  }

  /** The connection of a process to the API server of its cluster; ask it for the server at every request. */
  connect(client: () => Actor): () => Actor {
    let known: string | undefined;
    let at: (() => Actor) | undefined;
    return () => {
      const text = this.textFor(client().machine);
      if (at === undefined || text !== known) at = this.reach(/server: (\S+)/.exec(text)?.[1] ?? text, client);
      known = text;
      return at();
    };
  }

  /** A connection to an endpoint. */
  reach(endpoint: string, client: () => Actor): () => Actor {
    const host = hostOf(endpoint);
    if (this.isBalancer(host)) return this.balancer.connect(client);
    // At an address that nobody has connections are refused, as by a load balancer that nobody has set up.
    return () => this.serverOn(host) ?? this.gate;
  }

  /** Whether a machine, or the load balancer, has that name or address. */
  knows(endpoint: string): boolean {
    const host = hostOf(endpoint);
    return this.isBalancer(host) || this.serverOn(host) !== undefined;
  }

  /** The load balancer is told of all API servers of the cluster. */
  refresh(): void {
    const { kubeadmComponents, balancer, gate } = this;
    if (!this.isBalancer(hostOf(this.endpoint))) return;
    const servers = [...kubeadmComponents.controlPlanes].flatMap(({ actors }) =>
      actors.filter(({ component }) => component === 'kube-apiserver'),
    );
    if (servers.length === balancer.servers.length && servers.every((server) => balancer.servers.includes(server)))
      return;
    for (const server of balancer.servers) server.lingering = undefined;
    balancer.standBefore(servers);
    kubeadmComponents.enter(gate, new Map());
    gate.crash();
    if (servers.length > 0) gate.start();
  }

  /** The process of the load balancer. */
  private get gate(): Actor {
    return this.hosts.get('outside')!.actors.find(({ component }) => component === BALANCER)!;
  }

  private isBalancer(host: string): boolean {
    return host === BALANCER || host === hostAddress(BALANCER);
  }

  private serverOn(host: string): Actor | undefined {
    for (const [name, { actors }] of this.hosts)
      if (name === host || hostAddress(name) === host)
        return actors.find(({ component }) => component === 'kube-apiserver');
    return undefined;
  }

  private textFor(machine: Machine): string {
    const files = machineFiles(machine);
    for (const path of KUBECONFIGS) {
      const text = files.get(path);
      if (text !== undefined) return text;
    }
    return this.endpoint;
  }
}

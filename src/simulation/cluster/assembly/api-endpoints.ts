import type { Actor, Machine } from '../../engine/index.ts';
import { hostAddress, machineFiles } from '../../linux/index.ts';
import type { LoadBalancer } from '../../outside/load-balancer/load-balancer.ts';
import type { KubeadmComponents } from '../configuration/kubeadm-components.ts';
import type { Host } from './assembly.ts';

/** The name of the control plane's load balancer, which exists before any API server does. */
const BALANCER = 'load-balancer';
const KUBECONFIGS = ['etc/kubernetes/kubelet.conf', 'etc/kubernetes/bootstrap-kubelet.conf'];

/** Returns the host name or address in an endpoint such as `https://172.18.0.2:6443`. */
const hostOf = (endpoint: string): string => endpoint.replace(/^https?:\/\//, '').replace(/:\d*$/, '');

/**
 * Finds the API server for a client on a bare machine, from the endpoint that kubeadm wrote to that machine's
 * kubeconfig. Differs: the control plane load balancer needs no setup, and it discovers added and removed API servers
 * automatically.
 */
export class ApiEndpoints {
  /** The endpoint in the administrator's kubeconfig, which the user's kubectl uses. */
  endpoint = '';
  private readonly hosts: ReadonlyMap<string, Host>;
  private readonly kubeadmComponents: KubeadmComponents;
  private readonly balancer: LoadBalancer;

  constructor(hosts: ReadonlyMap<string, Host>, kubeadmComponents: KubeadmComponents, balancer: LoadBalancer) {
    this.hosts = hosts;
    this.kubeadmComponents = kubeadmComponents;
    this.balancer = balancer;
    kubeadmComponents.nowhere = () => this.balancerActor;
  }

  /** Connects a process to its cluster's API server. Call the returned function for every request. */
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

  /** Like `connect`, but for a given endpoint. */
  reach(endpoint: string, client: () => Actor): () => Actor {
    const host = hostOf(endpoint);
    if (this.isBalancer(host)) return this.balancer.connect(client);
    // An unknown address must refuse connections, which is what the unconfigured load balancer does.
    return () => this.serverOn(host) ?? this.balancerActor;
  }

  /** Whether the endpoint names the load balancer or a machine that can run an API server. */
  knows(endpoint: string): boolean {
    const host = hostOf(endpoint);
    return this.isBalancer(host) || this.serverOn(host) !== undefined;
  }

  /** Updates the load balancer's list of API servers, if the cluster's endpoint is the load balancer. */
  refresh(): void {
    const { kubeadmComponents, balancer, balancerActor } = this;
    if (!this.isBalancer(hostOf(this.endpoint))) return;
    const servers = [...kubeadmComponents.controlPlanes].flatMap(({ actors }) =>
      actors.filter(({ component }) => component === 'kube-apiserver'),
    );
    if (servers.length === balancer.servers.length && servers.every((server) => balancer.servers.includes(server)))
      return;
    for (const server of balancer.servers) server.lingering = undefined;
    balancer.standBefore(servers);
    kubeadmComponents.enter(balancerActor, new Map());
    balancerActor.crash();
    if (servers.length > 0) balancerActor.start();
  }

  /** The load balancer's process. */
  private get balancerActor(): Actor {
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

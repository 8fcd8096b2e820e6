import type { ActionObstacle } from '../../../../protocol/index.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Actor } from '../../../engine/index.ts';
import type { ObservedCluster } from '../observed-cluster.ts';
import { runtimeOf } from '../../assembly/node-programs.ts';

export type Elected = 'kube-scheduler' | 'kube-controller-manager';

export const isElected = (component: string): component is Elected =>
  component === 'kube-scheduler' || component === 'kube-controller-manager';

export const isUp = (actor: Actor | undefined): boolean => actor?.state === 'running' && actor.machine.powered;

interface Term {
  readonly actor: Actor;
  /** How often the leader had started when it took its Lease. */
  readonly starts: number;
  readonly holder: string;
  readonly endsUs: number;
}

/** Knows which parts of the control plane can do their work. */
export class Components {
  private readonly terms = new Map<string, Term>();
  private readonly cluster: ObservedCluster;

  constructor(cluster: ObservedCluster) {
    this.cluster = cluster;
  }

  /** Takes a write to a component's Lease. Returns the leader if it's a new one. */
  onLease(component: Elected, { spec }: KubeObject): Actor | undefined {
    const holder = String(spec?.holderIdentity ?? '');
    const actor = this.cluster.assembly.actors.get(`${holder.slice(0, holder.lastIndexOf('_'))}/${component}`);
    if (!actor) return undefined;
    const before = this.terms.get(component);
    const isNew = before?.holder !== holder;
    const endsUs = this.cluster.nowUs + spec.leaseDurationSeconds * 1_000_000;
    // After an outage, etcd can still store the renewal of a process that has exited since.
    this.terms.set(component, { actor, starts: isNew ? actor.starts : before.starts, holder, endsUs });
    return isNew || (before.endsUs <= this.cluster.nowUs && this.hasLeader(component)) ? actor : undefined;
  }

  /** When the Lease of the component's last leader expires, or has expired. */
  leaseEndsUs(component: string): number | undefined {
    return this.terms.get(component)?.endsUs;
  }

  leaderOf(component: Elected): Actor | undefined {
    return this.terms.get(component)?.actor ?? this.instancesOf(component).find(isUp);
  }

  private instancesOf(component: string): Actor[] {
    const { apiservers, etcdMembers, actors } = this.cluster.assembly;
    if (component === 'etcd') return etcdMembers.filter(({ starts }) => starts > 0);
    return apiservers.flatMap(({ machine }) => actors.get(`${machine.name}/${component}`) ?? []);
  }

  /** What keeps the API from storing anything. */
  get apiObstacle(): ActionObstacle | undefined {
    if (!this.instancesOf('kube-apiserver').some(isUp)) return 'kube-apiserver';
    const members = this.instancesOf('etcd');
    return 2 * members.filter(isUp).length > members.length ? undefined : 'etcd';
  }

  hasLeader(component: Elected): boolean {
    const term = this.terms.get(component);
    if (!term) return this.instancesOf(component).some(isUp);
    return isUp(term.actor) && term.actor.starts === term.starts && this.cluster.nowUs < term.endsUs;
  }

  /** Whether enough instances of a control plane component run without the `stopped` ones. */
  hasStandby(component: string, stopped: ReadonlySet<Actor>): boolean {
    if (!isElected(component) && component !== 'etcd' && component !== 'kube-apiserver') return false;
    const all = this.instancesOf(component);
    const others = all.filter((actor) => isUp(actor) && !stopped.has(actor));
    return others.length > (component === 'etcd' ? all.length / 2 : 0);
  }

  /** Whether an instance runs, or will be restarted. */
  canReturn(component: string): boolean {
    return this.instancesOf(component).some((actor) => isUp(actor) || this.cluster.supervisor.restartOf(actor));
  }

  obstacleOf(component: Elected): ActionObstacle | undefined {
    return this.apiObstacle ?? (this.hasLeader(component) ? undefined : component);
  }

  /** Whether a link that the node's kubelet needs to reach the API server is cut. */
  isCutOff(node: string): boolean {
    const { engine, assembly } = this.cluster;
    const isKubelet = (end: string): boolean => end === node || end === `${node}/kubelet`;
    const isServer = (end: string): boolean =>
      end === '*' ||
      (assembly.apiservers.length > 1
        ? end === 'kube-apiserver'
        : [assembly.apiserver.id, assembly.apiserver.machine.name].includes(end));
    return engine.network.linkFaults.some(
      ({ a, b, cut }) => cut && ((isKubelet(a) && isServer(b)) || (isKubelet(b) && isServer(a))),
    );
  }

  /** Whether the node's container runtime is down, so that its kubelet can't start or stop a container. */
  lacksRuntime(node: string): boolean {
    const host = this.cluster.assembly.hosts.get(node);
    const runtime = host && runtimeOf(host);
    return runtime !== undefined && !isUp(runtime);
  }

  /** Whether the node's kubelet can't learn about its pods or report on them. */
  isSilent(node: string): boolean {
    return !isUp(this.cluster.assembly.actors.get(`${node}/kubelet`)) || this.isCutOff(node);
  }
}

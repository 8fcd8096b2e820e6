import type { KubeObject } from '../../src/simulation/apimachinery/meta.ts';
import type { Cluster } from '../../src/simulation/cluster/cluster.ts';
import { COMPLETIONS, MIN_AVAILABLE, type ChangingCluster } from './changing-cluster.ts';

interface Container {
  readonly pod: string;
  readonly state: string;
}

const isReady = (pod: KubeObject): boolean =>
  pod.status?.conditions?.some(
    (one: { type: string; status: string }) => one.type === 'Ready' && one.status === 'True',
  ) ?? false;
const isEvicted = (pod: KubeObject): boolean =>
  pod.status?.conditions?.some(
    (one: { type: string; reason?: string }) =>
      one.type === 'DisruptionTarget' && one.reason === 'EvictionByEvictionAPI',
  ) ?? false;

/** Observes a run with workload changes, and records violations of the controllers' invariants. */
export class WorkloadCheckers {
  readonly complaints: string[] = [];
  /** The number of successful evictions. A run without any doesn't test PodDisruptionBudgets. */
  evictions = 0;
  private completed = new Set<number>();
  /** The latest version of each of the Deployment's pods, by etcd key. */
  private readonly web = new Map<string, KubeObject>();
  /**
   * Healthy pods that were deleted since kube-controller-manager last renewed its Lease. Until it's back, evictions are
   * based on a budget status that still counts them.
   */
  private unseen = 0;
  private readonly cluster: Cluster;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    cluster.store.onCommit(({ kv, type }) => {
      const isWeb = kv.key.startsWith('/registry/pods/default/web-');
      if (type !== 'put') return isWeb && this.web.delete(kv.key);
      const object = kv.value as KubeObject;
      if (kv.key === '/registry/leases/kube-system/kube-controller-manager') this.unseen = 0;
      if (isWeb) this.checkBudget(kv.key, object);
      if (kv.key === '/registry/jobs/default/sums') this.checkJob(object);
    });
  }

  /** An eviction leaves at least as many healthy pods as the budget asks for. */
  private checkBudget(key: string, pod: KubeObject): void {
    const before = this.web.get(key);
    this.web.set(key, pod);
    if (!pod.metadata.deletionTimestamp || !before || before.metadata.deletionTimestamp) return;
    if (!isEvicted(pod)) return void (this.unseen += isReady(before) ? 1 : 0);
    this.evictions++;
    if (!isReady(before)) return;
    const others = [...this.web.values()].filter(
      (other) => other !== pod && !other.metadata.deletionTimestamp && isReady(other),
    ).length;
    if (others + this.unseen < MIN_AVAILABLE)
      this.complaints.push(`evicting ${pod.metadata.name} leaves ${others} healthy pods at ${this.cluster.nowUs}`);
  }

  /** A completed index must never be lost or counted twice. */
  private checkJob({ status }: KubeObject): void {
    const done = new Set<number>();
    for (const part of String(status?.completedIndexes ?? '')
      .split(',')
      .filter((one) => one !== '')) {
      const [first, last = first] = part.split('-').map(Number);
      for (let index = first; index <= last; index++) {
        if (done.has(index)) this.complaints.push(`index ${index} stands twice in ${status?.completedIndexes}`);
        done.add(index);
      }
    }
    for (const index of this.completed)
      if (!done.has(index))
        this.complaints.push(`index ${index} was done and is no more in ${status?.completedIndexes}`);
    if ((status?.succeeded ?? 0) !== done.size)
      this.complaints.push(`${status?.succeeded} succeeded, indexes ${status?.completedIndexes}`);
    this.completed = done;
  }

  /** Each StatefulSet pod must run on at most one node. This checks the container runtimes, not the API. */
  checkOrdinals(): void {
    const places = new Map<string, string>();
    for (let i = 1; i <= 4; i++) {
      const machine = `node-${i}`;
      const inspection = this.cluster.findActor(`${machine}/containerd`)?.inspect?.() as
        { containers: readonly Container[] } | undefined;
      for (const { pod, state } of inspection?.containers ?? []) {
        if (!pod.startsWith('default/db-') || !/running/i.test(state)) continue;
        const other = places.get(pod);
        if (other !== undefined && other !== machine)
          this.complaints.push(`${pod} runs on ${other} and on ${machine} at ${this.cluster.nowUs}`);
        places.set(pod, machine);
      }
    }
  }
}

/** Lists what doesn't match the specs yet. */
export function unsettled({ cluster, ordinals }: ChangingCluster): string[] {
  const problems: string[] = [];
  const pods = cluster.objects('pods').filter(({ metadata }) => metadata.namespace === 'default');
  const names = pods
    .filter(({ metadata }) => metadata.labels?.app === 'db')
    .map(({ metadata }) => metadata.name)
    .sort();
  const wanted = Array.from({ length: ordinals }, (_, i) => `db-${i}`);
  if (names.join() !== wanted.join()) problems.push(`StatefulSet pods are ${names.join()}, not ${wanted.join()}`);
  const ready = pods.filter(
    (pod) => pod.metadata.labels?.app !== undefined && isReady(pod) && !pod.metadata.deletionTimestamp,
  ).length;
  if (ready !== ordinals + 6) problems.push(`${ready} pods are ready, not ${ordinals + 6}`);
  for (const [key, field] of [
    ['deployments/default/web', 'updatedReplicas'],
    ['statefulsets/default/db', 'updatedReplicas'],
  ] as const) {
    const { spec, status } = cluster.object(key)!;
    if ((status?.[field] ?? 0) !== spec?.replicas)
      problems.push(`${key}: ${field} is ${status?.[field]}, not ${spec?.replicas}`);
  }
  const job = cluster.object('jobs/default/sums')!;
  const complete = job.status?.conditions?.some(
    (one: { type: string; status: string }) => one.type === 'Complete' && one.status === 'True',
  );
  if (!complete || job.status?.completedIndexes !== `0-${COMPLETIONS - 1}` || job.status?.succeeded !== COMPLETIONS)
    problems.push(`the Job is ${JSON.stringify(job.status)}`);
  return problems;
}

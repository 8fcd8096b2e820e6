import { isNodeBound } from '../../../read-cluster/pods.ts';
import type { PendingPods } from './types.ts';
import { warningsByObject, whyNotReady } from '../../../read-cluster/not-ready.ts';
import {
  type HeadlessCluster,
  isPodFinished,
  isPodReady,
  isPodTerminating,
  type NodeObject,
  noExecuteTaints,
  podCondition,
  type PodObject,
} from '../../../session/index.ts';
import { creationFailureOf } from './settle.ts';
import { groupBy } from './collections.ts';
import { idOf, workloadOf } from './workloads.ts';

/** The pods of one workload that aren't Ready. `pods` lacks those that the ReplicaSet couldn't create. */
export interface StuckPods extends PendingPods {
  readonly pods: readonly PodObject[];
}

function stateOf(cluster: HeadlessCluster, pod: PodObject): PendingPods['state'] | undefined {
  const { nodeName } = pod.spec!;
  if (isPodFinished(pod)) return undefined;
  if (cluster.isDown(nodeName)) {
    if (isNodeBound(pod)) return undefined;
    if (!isPodTerminating(pod)) return 'not-evicted';
    return workloadOf(cluster, pod).kind === 'StatefulSet' ? 'terminating' : undefined;
  }
  if (isPodTerminating(pod) || isPodReady(pod)) return undefined;
  return nodeName === undefined ? 'unschedulable' : 'starting';
}

/** The node lifecycle controller pauses evictions by not tainting the node. */
function stayReason(cluster: HeadlessCluster, { spec }: PodObject): NonNullable<PendingPods['reason']> {
  const node = cluster.object(`nodes/${spec!.nodeName}`) as NodeObject | undefined;
  return node && noExecuteTaints(node).length > 0 ? 'toleration' : 'evictions-paused';
}

function notCreated(cluster: HeadlessCluster): StuckPods[] {
  return cluster.objects('replicasets').flatMap((set) => {
    const failure = creationFailureOf(set);
    const count = set.spec.replicas - (set.status?.replicas ?? 0);
    if (!failure || count <= 0) return [];
    const owner = workloadOf(cluster, set);
    return {
      workload: owner.object ? owner.id : idOf(set),
      count,
      state: 'starting',
      message: failure.message,
      pods: [],
    };
  });
}

/**
 * The pods that should be Ready but aren't, by workload. A workload has the state and message of a pod that isn't in
 * `before`, if it has one.
 */
export function stuckPods(cluster: HeadlessCluster, before: readonly StuckPods[] = []): StuckPods[] {
  const old = new Set(before.flatMap(({ pods }) => pods.map(({ metadata }) => metadata.uid)));
  const stuck = cluster.pods().filter((pod) => stateOf(cluster, pod));
  stuck.sort((a, b) => Number(old.has(a.metadata.uid)) - Number(old.has(b.metadata.uid)));
  const warnings = stuck.length > 0 ? warningsByObject(cluster.objects('events')) : undefined;
  const created = [...groupBy(stuck, (pod) => workloadOf(cluster, pod).id)].map(([workload, pods]) => {
    const pod = pods[0]!;
    const state = stateOf(cluster, pod)!;
    const { message, progress } = whyNotReady(pod, { warnings: warnings?.get(pod.metadata.uid!) });
    const messages: Partial<Record<typeof state, string | undefined>> = {
      unschedulable: podCondition(pod, 'PodScheduled')?.message,
      starting: message ?? progress,
    };
    const reason = state === 'not-evicted' && { reason: stayReason(cluster, pod) };
    return { workload, count: pods.length, state, ...reason, message: messages[state] ?? '', pods };
  });
  return [...groupBy([...created, ...notCreated(cluster)], ({ workload }) => workload).values()].map((all) => ({
    ...all[0]!,
    count: all.reduce((sum, { count }) => sum + count, 0),
  }));
}

/** Leaves out as many pods of each workload as were stuck before. */
export function newlyStuck(before: readonly StuckPods[], after: readonly StuckPods[]): StuckPods[] {
  const counts = new Map(before.map(({ workload, count }) => [workload, count]));
  return after
    .map((stuck) => ({ ...stuck, count: stuck.count - (counts.get(stuck.workload) ?? 0) }))
    .filter(({ count }) => count > 0);
}

export const withoutPods = ({ pods, ...pending }: StuckPods): PendingPods => pending;

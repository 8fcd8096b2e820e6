import type { NodeSpec } from 'kubernetes-types/core/v1.d.ts';
import { parseSchedulerMessage, type ReasonKind, type SchedulerReason } from './scheduler-message.ts';

type Reason = Exclude<ReasonKind, 'antiAffinity' | 'spread'> | 'cpu' | 'memory';

function categoryOf({ kind, resource }: SchedulerReason): Reason | undefined {
  if (resource === 'cpu' || resource === 'memory') return resource;
  return kind === 'antiAffinity' || kind === 'spread' ? 'affinity' : kind;
}

/** A reason, and the number of nodes that it rules out. */
export interface Obstacle<What = Reason | 'unhealthy' | 'outOfService'> {
  readonly what: What;
  readonly count: number;
}

/**
 * Groups the reasons in the scheduler's message, most common first. Leaves out the control plane's taint and unknown
 * reasons.
 * @param controlPlanes The number of tainted control plane nodes, for the versions that don't name taints.
 */
export function obstaclesIn(message: string, controlPlanes = 1): readonly Obstacle<Reason>[] {
  const counts = new Map<Reason, number>();
  for (const reason of parseSchedulerMessage(message).reasons) {
    const what = categoryOf(reason);
    const count = reason.count - (what === 'taint' && !reason.taintKey ? controlPlanes : 0);
    if (!what || count <= 0 || reason.taintKey === 'node-role.kubernetes.io/control-plane') continue;
    // A node is counted once for each resource that it lacks, but for only one of the other reasons.
    const before = counts.get(what) ?? 0;
    counts.set(what, what === 'resources' ? Math.max(before, count) : before + count);
  }
  return [...counts].map(([what, count]) => ({ what, count })).sort((a, b) => b.count - a.count);
}

/** An administrator adds this taint to a node that is off, and has to remove it again. */
export const OUT_OF_SERVICE_TAINT = 'node.kubernetes.io/out-of-service';

/** Whether Kubernetes adds and removes a taint by itself as a node's conditions change. */
const isConditionTaint = (key: string): boolean =>
  /^node\.(cloudprovider\.)?kubernetes\.io\//.test(key) && key !== OUT_OF_SERVICE_TAINT;

/**
 * Tells unhealthy nodes from those that were tainted on purpose, which the scheduler's message doesn't always do. Leaves
 * out taints that have been removed since.
 */
export function withNodeHealth(obstacles: readonly Obstacle[], nodes: readonly NodeSpec[]): readonly Obstacle[] {
  const tainted = nodes
    .filter(({ unschedulable }) => !unschedulable)
    .map(({ taints = [] }) => taints.filter(({ effect }) => effect !== 'PreferNoSchedule').map(({ key }) => key))
    .filter((keys) => keys.length > 0 && !keys.includes('node-role.kubernetes.io/control-plane'));
  const unhealthy = tainted.filter((keys) => keys.some(isConditionTaint)).length;
  const retired = tainted.filter((keys) => !keys.some(isConditionTaint) && keys.includes(OUT_OF_SERVICE_TAINT)).length;
  const split = ({ count }: Obstacle): Obstacle[] => [
    { what: 'unhealthy', count: Math.min(count, unhealthy) },
    { what: 'outOfService', count: Math.min(count - unhealthy, retired) },
    { what: 'taint', count: Math.min(count, tainted.length) - unhealthy - retired },
  ];
  return obstacles
    .flatMap((obstacle) => (obstacle.what === 'taint' ? split(obstacle) : obstacle))
    .filter(({ count }) => count > 0)
    .sort((a, b) => b.count - a.count);
}

import type { NodeSpec } from 'kubernetes-types/core/v1.d.ts';
import { parseSchedulerMessage, type ReasonKind, type SchedulerReason } from './scheduler-message.ts';

type Reason = Exclude<ReasonKind, 'antiAffinity' | 'spread'> | 'cpu' | 'memory';

function categoryOf({ kind, resource }: SchedulerReason): Reason | undefined {
  if (resource === 'cpu' || resource === 'memory') return resource;
  return kind === 'antiAffinity' || kind === 'spread' ? 'affinity' : kind;
}

/** A reason, and the number of nodes that it rules out. */
export interface Obstacle<What = Reason | 'unhealthy'> {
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

/** The taints that Kubernetes adds and removes by itself as a node's conditions change. */
const CONDITION_TAINT = /^node\.(cloudprovider\.)?kubernetes\.io\//;

/**
 * Tells unhealthy nodes from those that were tainted on purpose, which the scheduler's message doesn't always do. Leaves
 * out taints that have been removed since.
 */
export function withNodeHealth(obstacles: readonly Obstacle[], nodes: readonly NodeSpec[]): readonly Obstacle[] {
  const tainted = nodes
    .filter(({ unschedulable }) => !unschedulable)
    .map(({ taints = [] }) => taints.filter(({ effect }) => effect !== 'PreferNoSchedule').map(({ key }) => key))
    .filter((keys) => keys.length > 0 && !keys.includes('node-role.kubernetes.io/control-plane'));
  const unhealthy = tainted.filter((keys) => keys.some((key) => CONDITION_TAINT.test(key))).length;
  const split = ({ count }: Obstacle): Obstacle[] => [
    { what: 'unhealthy', count: Math.min(count, unhealthy) },
    { what: 'taint', count: Math.min(count, tainted.length) - unhealthy },
  ];
  return obstacles
    .flatMap((obstacle) => (obstacle.what === 'taint' ? split(obstacle) : obstacle))
    .filter(({ count }) => count > 0)
    .sort((a, b) => b.count - a.count);
}

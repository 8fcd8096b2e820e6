import type { NodeSpec } from 'kubernetes-types/core/v1.d.ts';

/** Categories of the scheduler's reasons. The first match wins. */
const known = [
  ['cpu', /^Insufficient cpu/],
  ['memory', /^Insufficient memory/],
  ['resources', /^Insufficient|^Too many pods/],
  ['cordon', /were unschedulable/],
  ['taint', /untolerated taint/],
  ['disk', /volume|disk|pvc|storage/i],
  ['labels', /node affinity\/selector/],
  ['affinity', /affinity rules|spread constraints/],
  ['port', /free ports/],
] as const;

type Reason = (typeof known)[number][0];

/** A reason, and the number of nodes that it rules out. */
export interface Obstacle<What = Reason | 'unhealthy'> {
  readonly what: What;
  readonly count: number;
}

/**
 * Parses the scheduler's `0/4 nodes are available: 3 Insufficient cpu, …`, most common reason first. Leaves out the
 * control plane's taint and unknown reasons. A reason without a number applies to all nodes.
 * @param controlPlanes The number of tainted control plane nodes, for the versions that don't name taints.
 */
export function obstaclesIn(message: string, controlPlanes = 1): readonly Obstacle<Reason>[] {
  const [, all = '', reasons = ''] =
    /^0\/(\d+) nodes are available: (.*?)(?: (?:no new claims to deallocate, )?preemption:.*)?$/.exec(message) ?? [];
  const counts = new Map<Reason, number>();
  for (const part of reasons.split(/, (?=\d+ )/)) {
    const [, named = all, reason = ''] = /^(?:(\d+) )?(.*)$/.exec(part)!;
    const [what] = known.find(([, pattern]) => pattern.test(reason)) ?? [];
    const count = Number(named) - (reason.includes('taint(s)') ? controlPlanes : 0);
    if (!what || count <= 0 || reason.includes('{node-role.kubernetes.io/control-plane:')) continue;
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

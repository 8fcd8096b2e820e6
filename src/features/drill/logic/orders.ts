// Kubernetes evicts the pods of a node concurrently, so their replacements reach the scheduler in any order. The
// simulation always evicts them in the same order, whatever the seed. These commands bring about other orders.
import { SECOND_US } from '../../../protocol/time.ts';
import { DRILL_LIMITS } from './types.ts';
import type { LoggedCommand, SimulationCommand } from '../../../protocol/index.ts';
import { formatMicroTime, type PodObject, podRequests, RandomStream } from '../../../session/index.ts';
import { groupBy } from './collections.ts';

/** Enough for a controller to create the replacement and for the scheduler to place it. */
const GAP_US = 100_000;
/** The nodes of a zone are tainted 10 s apart. Evictions that are further apart have different tolerations. */
const WAVE_GAP_US = 15 * SECOND_US;

/** A pod that left a failed node and that its controller replaces. */
export interface Eviction {
  readonly pod: PodObject;
  readonly atUs: number;
}

/** Pods with the same labels on the same node. They are evicted together. */
type Group = readonly PodObject[];
/** The groups of each wave of evictions, first to last. */
export type Order = readonly (readonly Group[])[];
type Compare = (a: PodObject, b: PodObject) => number;

const byPriority: Compare = (a, b) => (a.spec!.priority ?? 0) - (b.spec!.priority ?? 0);
const bySize: Compare = (a, b) => {
  const [first, second] = [podRequests(a.spec!), podRequests(b.spec!)];
  return first.milliCpu - second.milliCpu || first.memoryBytes - second.memoryBytes;
};

/** Keeps each node's pods together, as the taint eviction controller does. */
const byNode = (groups: readonly Group[]): Group[][] => [...groupBy(groups, ([pod]) => pod!.spec!.nodeName!).values()];

const sorted = (groups: readonly Group[], compare: Compare): Group[] =>
  byNode(groups).flatMap((own) => own.sort(([a], [b]) => compare(a!, b!)));

/**
 * Low priority first causes the most preemption. Small pods first leaves the least room for large ones, and large pods
 * first the least for small ones.
 */
const EXTREMES: readonly ((groups: readonly Group[]) => Group[])[] = [
  (groups) => sorted(groups.toReversed(), (a, b) => byPriority(a, b) || bySize(a, b)),
  (groups) => sorted(groups, (a, b) => byPriority(a, b) || bySize(b, a)),
  (groups) => groups.toReversed(),
];
export const EXTREME_ORDERS = EXTREMES.length;

export const drainCommand = (node: string, flags = ''): SimulationCommand => ({
  type: 'kubectl',
  line: `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data --force${flags}`,
});

const selectorOf = ({ metadata }: PodObject): string =>
  Object.entries(metadata.labels ?? {})
    .map(([key, value]) => `${key}=${value}`)
    .join(',');

const groupsOf = (evictions: readonly Eviction[]): Group[] => [
  ...groupBy(
    evictions.map(({ pod }) => pod),
    (pod) => `${pod.spec!.nodeName} ${pod.metadata.namespace} ${selectorOf(pod)}`,
  ).values(),
];

function wavesOf(evictions: readonly Eviction[]): Eviction[][] {
  const waves: Eviction[][] = [];
  evictions.forEach((eviction, index) => {
    if (index === 0 || eviction.atUs - evictions[index - 1]!.atUs > WAVE_GAP_US) waves.push([]);
    waves.at(-1)!.push(eviction);
  });
  return waves;
}

/** Up to `DRILL_LIMITS.orders` different orders: the one that happened, the extreme ones, and then random ones. */
export function ordersOf(evictions: readonly Eviction[]): Order[] {
  const waves = wavesOf(evictions).map(groupsOf);
  const random = new RandomStream('drill/orders');
  const shuffle = (groups: readonly Group[]): Group[] => {
    const left = [...groups];
    return byNode(groups.flatMap(() => left.splice(random.int(left.length), 1))).flat();
  };
  const shuffles = Array.from({ length: 3 * DRILL_LIMITS.orders }, () => shuffle);
  const orders = [waves, ...[...EXTREMES, ...shuffles].map((arrange) => waves.map(arrange))];
  const nameOf = (order: Order): string => order.flat().reduce((text, [pod]) => text + pod!.metadata.uid, '');
  return [...groupBy<Order>(orders, nameOf).values()].slice(0, DRILL_LIMITS.orders).map(([order]) => order!);
}

/** Commands that delete the pods in that order, each wave just before Kubernetes would begin to evict it. */
export function deletionCommands(order: Order, evictions: readonly Eviction[], startUs: number): LoggedCommand[] {
  let nextUs = startUs;
  return wavesOf(evictions).flatMap(([first], wave) => {
    const groups = order[wave]!;
    nextUs = Math.max(nextUs, first!.atUs - (groups.length + 2) * GAP_US);
    return groups.map((pods): LoggedCommand => {
      const names = pods.map(({ metadata }) => metadata.name).join(' ');
      const line = `kubectl delete pod ${names} -n ${pods[0]!.metadata.namespace} --wait=false`;
      return { atUs: (nextUs += GAP_US), command: { type: 'kubectl', line } };
    });
  });
}

/** Commands that drain the node one workload at a time in that order, and then entirely. */
export function drainCommands(order: Order, node: string, startUs: number): LoggedCommand[] {
  const parts = order.flat().map(([pod]) => drainCommand(node, ` --pod-selector=${selectorOf(pod!)}`));
  return [...parts, drainCommand(node)].map((command, index) => ({ atUs: startUs + index * GAP_US, command }));
}

/**
 * Commands that make the nodes' last heartbeats simultaneous. Kubernetes pauses evictions once most of a zone is
 * NotReady, so whether it evicts the first node's pods depends on timing. With these commands, it evicts none.
 */
export function lastHeartbeats(nodes: readonly string[], startUs: number): LoggedCommand[] {
  const atUs = startUs + GAP_US;
  const patch = JSON.stringify({ spec: { renewTime: formatMicroTime(atUs) } });
  const line = `kubectl patch lease ${nodes.join(' ')} -n kube-node-lease --type=merge -p '${patch}'`;
  return [{ atUs, command: { type: 'kubectl', line } }];
}

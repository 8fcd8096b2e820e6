// Kubernetes evicts the pods of a node concurrently, so their replacements reach the scheduler in any order. The
// simulation always evicts them in the same order, whatever the seed. These commands bring about other orders.
import { DRILL_LIMITS } from '../../protocol/drill.ts';
import type { LoggedCommand, SimulationCommand } from '../../protocol/index.ts';
import type { PodObject } from '../../simulation/components/kube-controller-manager/pod-state.ts';
import { podRequests } from '../../simulation/kinds/core/pod/requests.ts';
import { SECOND_US } from './trial.ts';
import { groupBy } from './workloads.ts';

/** Enough for a controller to create the replacement and for the scheduler to place it. */
const GAP_US = 100_000;
/** The nodes of a zone are tainted 10 s apart. Evictions that are further apart have different tolerations. */
const WAVE_GAP_US = 15 * SECOND_US;

/** A pod that left a failed node and has a controller that replaces it. */
export interface Eviction {
  readonly pod: PodObject;
  readonly atUs: number;
}

/** Pods with the same labels on the same node. They are evicted together. */
type Group = readonly PodObject[];
type Compare = (a: PodObject, b: PodObject) => number;

const byPriority: Compare = (a, b) => (a.spec!.priority ?? 0) - (b.spec!.priority ?? 0);
const bySize: Compare = (a, b) => {
  const [first, second] = [podRequests(a.spec!), podRequests(b.spec!)];
  return first.milliCpu - second.milliCpu || first.memoryBytes - second.memoryBytes;
};

/**
 * Low priority first causes the most preemption. Small pods first leaves the least room for large ones, and large pods
 * first the least for small ones. `reversed` applies to the nodes and to pods that compare equal.
 */
const ORDERS: readonly { readonly compare: Compare; readonly reversed: boolean }[] = [
  { compare: (a, b) => byPriority(a, b) || bySize(a, b), reversed: true },
  { compare: (a, b) => byPriority(a, b) || bySize(b, a), reversed: false },
  { compare: () => 0, reversed: true },
];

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

/** Keeps each node's pods together, as the taint eviction controller does. */
function arrange(groups: readonly Group[], { compare, reversed }: (typeof ORDERS)[number]): Group[] {
  const nodes = groupBy(reversed ? groups.toReversed() : groups, ([pod]) => pod!.spec!.nodeName!);
  return [...nodes.values()].flatMap((own) => own.sort(([a], [b]) => compare(a!, b!)));
}

/** The orders that differ from the given one and from each other, each as its waves. */
function otherOrders(waves: readonly (readonly Group[])[]): Group[][][] {
  const nameOf = (order: typeof waves): string => order.flat().reduce((text, [pod]) => text + pod!.metadata.uid, '');
  const seen = new Set([nameOf(waves)]);
  return ORDERS.map((order) => waves.map((groups) => arrange(groups, order)))
    .filter((order) => seen.size < seen.add(nameOf(order)).size)
    .slice(0, DRILL_LIMITS.orders - 1);
}

/** For each other order, commands that delete the pods one after the other, just before Kubernetes would begin to. */
export function deletionOrders(evictions: readonly Eviction[], startUs: number): LoggedCommand[][] {
  const waves = wavesOf(evictions);
  return otherOrders(waves.map(groupsOf)).map((order) =>
    order.flatMap((groups, wave) => {
      const firstUs = Math.max(startUs, waves[wave]![0]!.atUs - (groups.length + 1) * GAP_US);
      return groups.map((pods, index): LoggedCommand => {
        const names = pods.map(({ metadata }) => metadata.name).join(' ');
        const line = `kubectl delete pod ${names} -n ${pods[0]!.metadata.namespace} --wait=false`;
        return { atUs: firstUs + index * GAP_US, command: { type: 'kubectl', line } };
      });
    }),
  );
}

/** For each other order, commands that drain the node one workload at a time, and then entirely. */
export function drainOrders(node: string, evictions: readonly Eviction[], startUs: number): LoggedCommand[][] {
  return otherOrders([groupsOf(evictions)]).map(([groups]) =>
    [...groups!.map(([pod]) => drainCommand(node, ` --pod-selector=${selectorOf(pod!)}`)), drainCommand(node)].map(
      (command, index) => ({ atUs: startUs + index * GAP_US, command }),
    ),
  );
}

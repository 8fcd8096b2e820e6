// A replay takes about a thousand times as long as scheduling its pods. So the scheduler alone tries each eviction order
// first, and only the orders that it expects to end differently are replayed. The report has only results of replays.
import { DRILL_LIMITS, type PendingPods } from './types.ts';
import { controllerOf, DryRun, type HeadlessCluster, isPodFinished, type PodObject } from '../../../session/index.ts';
import { dryRunCluster, lacksCapacity } from './capacity.ts';
import { EXTREME_ORDERS, type Eviction, type Order, ordersOf } from './orders.ts';
import { workloadOf } from './workloads.ts';

/** A failure's first run, at its end. */
export interface FirstRun {
  readonly cluster: HeadlessCluster;
  readonly nodes: readonly string[];
  readonly podsBefore: readonly PodObject[];
  readonly evictions: readonly Eviction[];
  readonly pending: readonly PendingPods[];
}

interface Forecast {
  readonly order: Order;
  /** The number of pods without a node, by workload. */
  readonly pending: ReadonlyMap<string, number>;
  /** Whether a pod was preempted, or lacked resources while another workload's pod got a node. */
  readonly competes: boolean;
}

function replacementOf({ metadata, spec, status, ...type }: PodObject): PodObject {
  const { nodeName, ...rest } = spec!;
  return { ...type, metadata: { ...metadata, uid: `${metadata.uid}+` }, spec: rest };
}

function forecaster({ cluster, nodes, podsBefore }: FirstRun): (order: Order) => Forecast {
  const snapshot = dryRunCluster(cluster);
  const isOnFailedNode = ({ spec }: PodObject): boolean => nodes.includes(spec!.nodeName!);
  const placed = [
    ...podsBefore.filter((pod) => pod.spec!.nodeName && !isOnFailedNode(pod)),
    ...cluster.pods().filter((pod) => isOnFailedNode(pod) && !isPodFinished(pod)),
  ];
  const idOf = (pod: PodObject): string => workloadOf(cluster, pod).id;
  return (order) => {
    const dryRun = new DryRun(snapshot, placed);
    const queue = order.flat(2).map(replacementOf);
    const [winners, losers] = [new Set<string>(), new Set<string>()];
    let [waiting, hasPreempted] = [[] as PodObject[], false];
    // The loop also visits the pods that it appends.
    for (const pod of queue) {
      const placement = dryRun.place(pod);
      if (placement.node === undefined) {
        waiting.push(pod);
        if (lacksCapacity(placement.message)) losers.add(idOf(pod));
        continue;
      }
      winners.add(idOf(pod));
      if (placement.victims.length === 0) continue;
      queue.push(...placement.victims.filter(controllerOf).map(replacementOf), ...waiting);
      [waiting, hasPreempted] = [[], true];
    }
    const pending = new Map<string, number>();
    for (const id of waiting.map(idOf)) pending.set(id, (pending.get(id) ?? 0) + 1);
    const hasLoser = [...losers].some((id) => winners.size > Number(winners.has(id)));
    return { order, pending, competes: hasPreempted || hasLoser };
  };
}

/** How far a forecast is outside of the known results. More Pending pods matter more than fewer. */
function novelty({ pending }: Forecast, known: readonly Forecast['pending'][]): number {
  let score = 0;
  for (const id of new Set([...pending.keys(), ...known[0]!.keys()])) {
    const count = pending.get(id) ?? 0;
    const counts = known.map((other) => other.get(id) ?? 0);
    score += 100 * Math.max(0, count - Math.max(...counts)) + Math.max(0, Math.min(...counts) - count);
  }
  return score;
}

/** If pods compete for capacity, returns how many orders were compared and the ones to replay. */
export function screenOrders(run: FirstRun): { readonly compared: number; readonly orders: Order[] } | undefined {
  const all = ordersOf(run.evictions);
  if (all.length < 2) return undefined;
  const forecast = forecaster(run);
  const extremes = all.slice(0, 1 + EXTREME_ORDERS).map(forecast);
  if (!extremes.some(({ competes }) => competes)) return undefined;
  const candidates = [...extremes.slice(1), ...all.slice(extremes.length).map(forecast)];
  const unschedulable = run.pending.filter(({ state }) => state === 'unschedulable');
  const known: Forecast['pending'][] = [new Map(unschedulable.map(({ workload, count }) => [workload, count]))];
  const orders: Order[] = [];
  while (known.length < DRILL_LIMITS.runs) {
    const best = candidates.reduce((one, other) => (novelty(other, known) > novelty(one, known) ? other : one));
    if (novelty(best, known) === 0) break;
    known.push(best.pending);
    orders.push(best.order);
  }
  return { compared: all.length, orders };
}

import { timeToUs } from '../../../apimachinery/time.ts';
import { isPodReady, podCondition, type PodObject } from '../pod-state.ts';
import { fixedSort } from './fixed-sort.ts';

/** Why one pod is deleted before another. */
type DeletionReason =
  | 'unassigned'
  | 'pending'
  | 'not-ready'
  | 'deletion-cost'
  | 'doubled-up'
  | 'ready-shorter'
  | 'restarts'
  | 'younger'
  | 'all';

interface Ranked {
  readonly pod: PodObject;
  readonly assigned: boolean;
  readonly phase: number;
  readonly ready: boolean;
  readonly cost: number;
  /** How many related pods share its node. */
  readonly neighbours: number;
  readonly readyAgeRank: number;
  readonly readySince: number;
  readonly restarts: number;
  readonly ageRank: number;
  readonly createdUs: number;
}

const DELETION_COST = 'controller.kubernetes.io/pod-deletion-cost';
const phaseOrder = new Map([
  ['Pending', 0],
  ['Unknown', 1],
  ['Running', 2],
]);

export interface Chosen {
  readonly pod: PodObject;
  /** The first criterion on which it differs from the pod that would be deleted last. */
  readonly reason: DeletionReason;
}

/**
 * Returns the `count` pods to delete first, in order. `related` includes these pods and any others that should be
 * spread with them. Source: kubernetes v1.32 pkg/controller/controller_utils.go, ActivePodsWithRanks, and
 * replica_set.go, getPodsToDelete.
 */
export function podsToDelete(
  pods: readonly PodObject[],
  related: Iterable<PodObject>,
  count: number,
  nowUs: number,
): Chosen[] {
  if (count >= pods.length) return pods.map((pod) => ({ pod, reason: 'all' }));
  const perNode = new Map<string, number>();
  for (const pod of related) perNode.set(pod.spec?.nodeName ?? '', (perNode.get(pod.spec?.nodeName ?? '') ?? 0) + 1);
  const ranks = pods.map((pod) => rank(pod, perNode.get(pod.spec?.nodeName ?? '') ?? 0, nowUs));
  // As in Kubernetes, the order isn't transitive: some pairs are compared by UID, and others by name.
  const ranked = fixedSort(ranks, compare);
  const last = ranked[ranked.length - 1];
  return ranked.slice(0, count).map((one) => ({ pod: one.pod, reason: difference(one, last) }));
}

function rank(pod: PodObject, neighbours: number, nowUs: number): Ranked {
  const readySince = timeToUs(podCondition(pod, 'Ready')?.lastTransitionTime) ?? 0;
  const createdUs = timeToUs(pod.metadata.creationTimestamp) ?? 0;
  return {
    pod,
    neighbours,
    assigned: (pod.spec?.nodeName ?? '') !== '',
    phase: phaseOrder.get(pod.status?.phase ?? '') ?? 0,
    ready: isPodReady(pod),
    cost: deletionCost(pod),
    readySince,
    readyAgeRank: logarithmicAge(nowUs - readySince),
    restarts: mostRestarts(pod),
    createdUs,
    ageRank: logarithmicAge(nowUs - createdUs),
  };
}

/** Returns the first criterion on which two pods differ. */
function difference(a: Ranked, b: Ranked): DeletionReason {
  if (a.assigned !== b.assigned) return 'unassigned';
  if (a.phase !== b.phase) return 'pending';
  if (a.ready !== b.ready) return 'not-ready';
  if (a.cost !== b.cost) return 'deletion-cost';
  if (a.neighbours !== b.neighbours) return 'doubled-up';
  if (a.ready && b.ready && a.readySince !== b.readySince) return 'ready-shorter';
  return a.restarts !== b.restarts ? 'restarts' : 'younger';
}

/**
 * Returns a negative number if `a` is deleted first. It doesn't allocate, because sorting 10,000 pods calls it about
 * 100,000 times.
 */
function compare(a: Ranked, b: Ranked): number {
  switch (difference(a, b)) {
    case 'unassigned':
      return a.assigned ? 1 : -1;
    case 'pending':
      return a.phase - b.phase;
    case 'not-ready':
      return a.ready ? 1 : -1;
    case 'deletion-cost':
      return a.cost - b.cost;
    case 'doubled-up':
      return b.neighbours - a.neighbours;
    case 'ready-shorter':
      return a.readyAgeRank - b.readyAgeRank || byUid(a, b);
    case 'restarts':
      return b.restarts - a.restarts;
    default:
      if (a.createdUs !== b.createdUs) return a.ageRank - b.ageRank || byUid(a, b);
      // Kubernetes leaves full ties to list order. Breaking them by name keeps runs deterministic.
      return a.pod.metadata.name! < b.pod.metadata.name! ? -1 : 1;
  }
}

const byUid = (a: Ranked, b: Ranked): number => (a.pod.metadata.uid! < b.pod.metadata.uid! ? -1 : 1);

/** ⌊log₂⌋ of an age in ns: ages of the same magnitude count as equal. Source: controller_utils.go, logarithmicRankDiff. */
export function logarithmicAge(ageUs: number): number {
  const ns = ageUs * 1000;
  if (ns <= 0) return -1;
  const high = Math.floor(ns / 0x1_0000_0000);
  return high > 0 ? 63 - Math.clz32(high) : 31 - Math.clz32(ns);
}

function deletionCost(pod: PodObject): number {
  const text = pod.metadata.annotations?.[DELETION_COST];
  return text !== undefined && /^(0|-?[1-9]\d*)$/.test(text) ? Number(text) : 0;
}

function mostRestarts(pod: PodObject): number {
  let most = 0;
  for (const status of pod.status?.containerStatuses ?? [])
    if ((status.restartCount ?? 0) > most) most = status.restartCount;
  return most;
}

import type { Deployment, ReplicaSet } from 'kubernetes-types/apps/v1.d.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { timeToUs } from '../../../apimachinery/time.ts';

export type DeploymentObject = Typed<Deployment>;
export type ReplicaSetObject = Typed<ReplicaSet>;

export const replicasOf = (object: DeploymentObject | ReplicaSetObject): number => object.spec?.replicas ?? 1;

/** Totals across ReplicaSets: desired, actual, ready and available replicas. */
export const wanted = (sets: readonly ReplicaSetObject[]): number => sum(sets, replicasOf);
export const actual = (sets: readonly ReplicaSetObject[]): number => sum(sets, (set) => set.status?.replicas ?? 0);
export const ready = (sets: readonly ReplicaSetObject[]): number => sum(sets, (set) => set.status?.readyReplicas ?? 0);
export const available = (sets: readonly ReplicaSetObject[]): number =>
  sum(sets, (set) => set.status?.availableReplicas ?? 0);

function sum(sets: readonly ReplicaSetObject[], of: (set: ReplicaSetObject) => number): number {
  let total = 0;
  for (const set of sets) total += of(set);
  return total;
}

/** Returns the ReplicaSets with a nonzero spec.replicas. */
export const activeSets = (sets: readonly ReplicaSetObject[]): ReplicaSetObject[] =>
  sets.filter((set) => replicasOf(set) > 0);

/**
 * Sorts oldest first, breaking ties by name. Source: kubernetes v1.32 pkg/controller, ReplicaSetsByCreationTimestamp.
 */
export function byAge(a: ReplicaSetObject, b: ReplicaSetObject): number {
  const [left, right] = [timeToUs(a.metadata.creationTimestamp) ?? 0, timeToUs(b.metadata.creationTimestamp) ?? 0];
  return left !== right ? left - right : a.metadata.name! < b.metadata.name! ? -1 : 1;
}
/** These sort largest first, breaking ties by older or by newer. */
export const bySizeOlder = (a: ReplicaSetObject, b: ReplicaSetObject): number =>
  replicasOf(b) - replicasOf(a) || byAge(a, b);
export const bySizeNewer = (a: ReplicaSetObject, b: ReplicaSetObject): number =>
  replicasOf(b) - replicasOf(a) || byAge(b, a);

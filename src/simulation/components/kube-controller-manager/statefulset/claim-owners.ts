import type { OwnerReference } from 'kubernetes-types/meta/v1.d.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import { controllerRef } from '../pod-control.ts';
import type { PodObject } from '../pod-state.ts';
import { type ClaimObject, ordinalOf, startOrdinal, type StatefulSetObject } from './identity.ts';

const isOf = (owner: OwnerReference, kind: string, name: string | undefined): boolean =>
  owner.kind === kind && owner.name === name;

/**
 * Returns a PVC's owner references under the retention policy: the pod once scale-down has condemned it, and otherwise
 * the StatefulSet. The garbage collector does the deletion. Returns undefined if the PVC is already correct or has
 * another controller. Source: kubernetes v1.32 pkg/controller/statefulset/stateful_set_utils.go,
 * updateClaimOwnerRefForSetAndPod.
 */
export function ownersToSet(set: StatefulSetObject, pod: PodObject, claim: ClaimObject): OwnerReference[] | undefined {
  const owners = claim.metadata.ownerReferences ?? [];
  const ours = (owner: OwnerReference): boolean =>
    isOf(owner, 'StatefulSet', set.metadata.name) || isOf(owner, 'Pod', pod.metadata.name);
  if (owners.some((owner) => owner.controller === true && !ours(owner))) return undefined;
  const owner = wantedOwner(set, pod);
  const wanted = [...owners.filter((one) => !ours(one)), ...(owner === undefined ? [] : [controllerRef(owner)])];
  return deepEqual(owners, wanted) ? undefined : wanted;
}

function wantedOwner(set: StatefulSetObject, pod: PodObject): StatefulSetObject | PodObject | undefined {
  const { whenScaled, whenDeleted } = set.spec!.persistentVolumeClaimRetentionPolicy ?? {};
  if (whenScaled === 'Delete' && isCondemned(set, pod)) return { ...pod, apiVersion: 'v1', kind: 'Pod' };
  return whenDeleted === 'Delete' ? set : undefined;
}

function isCondemned(set: StatefulSetObject, pod: PodObject): boolean {
  const ordinal = ordinalOf(set, pod.metadata.name!);
  return ordinal < startOrdinal(set) || ordinal >= startOrdinal(set) + (set.spec!.replicas ?? 1);
}

/**
 * Returns whether the PVC is still owned by a deleted pod with this name. Source: stateful_set_utils.go, isClaimStale.
 */
export const isStale = (claim: ClaimObject, podName: string): boolean =>
  claim.metadata.ownerReferences?.some((owner) => isOf(owner, 'Pod', podName)) ?? false;

import type { PersistentVolumeClaim, Pod } from 'kubernetes-types/core/v1.d.ts';
import { controllerOf, type Typed } from '../../../../apimachinery/meta.ts';
import type { Listers } from '../../framework/listers.ts';
import { isSet } from '../../framework/pod-info.ts';
import { claimNameOf, classOf, isFullyBound } from '../volume-claims.ts';

/**
 * A pod's PVCs, grouped by binding state. Source: kubernetes v1.32 plugins/volumebinding/binder.go, GetPodVolumeClaims.
 */
export interface PodClaims {
  readonly bound: Typed<PersistentVolumeClaim>[];
  /** Claims with immediate binding that the volume controller hasn't bound yet. */
  readonly unboundImmediate: Typed<PersistentVolumeClaim>[];
  /** Claims that are bound once the pod is scheduled. */
  readonly unboundDelayed: Typed<PersistentVolumeClaim>[];
}

/** Returns the pod's PVCs, or an error message. */
export function podClaims(pod: Pod, listers: Listers): PodClaims | string {
  const claims: PodClaims = { bound: [], unboundImmediate: [], unboundDelayed: [] };
  for (const volume of pod.spec!.volumes ?? []) {
    const name = claimNameOf(pod, volume);
    if (name === undefined) continue;
    const claim = listers.persistentVolumeClaims.get(pod.metadata!.namespace ?? '', name);
    if (claim === undefined)
      return volume.ephemeral
        ? `waiting for ephemeral volume controller to create the persistentvolumeclaim "${name}"`
        : `persistentvolumeclaim "${name}" not found`;
    const objection = objectionTo(claim);
    if (objection !== null) return objection;
    // An existing PVC with the ephemeral volume's name must be owned by this pod.
    if (volume.ephemeral && controllerOf(claim)?.uid !== pod.metadata!.uid)
      return `PVC ${claim.metadata.namespace}/${name} was not created for pod ${claim.metadata.namespace}/${pod.metadata!.name} (pod is not owner)`;
    const error = sort(claim, claims, listers);
    if (error !== null) return error;
  }
  return claims;
}

function objectionTo({ metadata, spec, status }: Typed<PersistentVolumeClaim>): string | null {
  if (status?.phase === 'Lost')
    return `persistentvolumeclaim "${metadata.name}" bound to non-existent persistentvolume "${spec?.volumeName}"`;
  return isSet(metadata.deletionTimestamp) ? `persistentvolumeclaim "${metadata.name}" is being deleted` : null;
}

function sort(claim: Typed<PersistentVolumeClaim>, claims: PodClaims, listers: Listers): string | null {
  if (isFullyBound(claim)) {
    claims.bound.push(claim);
    return null;
  }
  const className = classOf(claim);
  const storageClass = className === '' ? undefined : listers.storageClasses.get('', className);
  if (className !== '' && storageClass === undefined) {
    // The binding mode is unknown, so treat the claim as having immediate binding.
    claims.unboundImmediate.push(claim);
    return null;
  }
  // A claim that names its volume is bound by the controller, regardless of its class's binding mode.
  const delayed = storageClass?.volumeBindingMode === 'WaitForFirstConsumer' && !claim.spec?.volumeName;
  (delayed ? claims.unboundDelayed : claims.unboundImmediate).push(claim);
  return null;
}

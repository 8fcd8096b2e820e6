import type { PodObject } from './pod-state.ts';

/** The index of pods by the keys of the PVCs that they reference. */
export const CLAIM_INDEX = 'claims';

const NONE: readonly string[] = [];

/** The claim of a generic ephemeral volume. Source: kubernetes v1.32 component-helpers storage/ephemeral, VolumeClaimName. */
export const ephemeralClaimName = ({ metadata }: PodObject, volume: string): string => `${metadata.name}-${volume}`;

/** Returns the keys of the PVCs that a pod's volumes reference. */
export function claimsOf(pod: PodObject): readonly string[] {
  const volumes = pod.spec?.volumes;
  if (!volumes) return NONE;
  const keys: string[] = [];
  for (const volume of volumes) {
    if (volume.persistentVolumeClaim) keys.push(`${pod.metadata.namespace}/${volume.persistentVolumeClaim.claimName}`);
    else if (volume.ephemeral) keys.push(`${pod.metadata.namespace}/${ephemeralClaimName(pod, volume.name)}`);
  }
  return keys;
}

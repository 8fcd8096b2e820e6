import type { PersistentVolume, PersistentVolumeClaim } from 'kubernetes-types/core/v1.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';

/**
 * Returns true if the volume's claimRef refers to this claim. A reference without a UID was set by a user. Source:
 * kubernetes v1.32 pkg/volume/persistentvolume, IsVolumeBoundToClaim.
 */
export function isBoundTo(volume: PersistentVolume, claim: Typed<PersistentVolumeClaim>): boolean {
  const reference = volume.spec?.claimRef;
  if (!reference || reference.namespace !== claim.metadata.namespace || reference.name !== claim.metadata.name)
    return false;
  return !reference.uid || reference.uid === claim.metadata.uid;
}

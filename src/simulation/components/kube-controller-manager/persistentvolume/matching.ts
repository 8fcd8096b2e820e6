import type { PersistentVolume, PersistentVolumeClaim } from 'kubernetes-types/core/v1.d.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { value } from '../../../apimachinery/quantity.ts';
import { isBoundTo } from '../../../kinds/core/volume-binding.ts';
import { selectorMatches } from '../selector.ts';

export type VolumeObject = Typed<PersistentVolume>;
export type ClaimObject = Typed<PersistentVolumeClaim>;

const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class';

/** The class of a claim or a volume, '' for none. */
export const classOf = ({ metadata, spec }: ClaimObject | VolumeObject): string =>
  metadata.annotations?.[CLASS_ANNOTATION] ?? spec?.storageClassName ?? '';

/** Returns whether a claim specifies a class, including the empty class. */
export const hasClass = ({ metadata, spec }: ClaimObject): boolean =>
  metadata.annotations?.[CLASS_ANNOTATION] !== undefined || spec?.storageClassName != null;

/** Why a volume cannot serve a claim, or undefined. Source: kubernetes v1.32 pkg/controller/volume/persistentvolume/pv_controller.go, checkVolumeSatisfyClaim. */
export function mismatch(volume: VolumeObject, claim: ClaimObject): string | undefined {
  if (value(volume.spec?.capacity?.storage) < value(claim.spec?.resources?.requests?.storage))
    return 'requested PV is too small';
  if (classOf(volume) !== classOf(claim)) return 'storageClassName does not match';
  if ((volume.spec?.volumeMode ?? 'Filesystem') !== (claim.spec?.volumeMode ?? 'Filesystem'))
    return 'incompatible volumeMode';
  if (!(claim.spec?.accessModes ?? []).every((mode) => volume.spec?.accessModes?.includes(mode)))
    return 'incompatible accessMode';
  return undefined;
}

/**
 * Returns the best volume for a claim: one that's pre-bound to it, or else the available, large enough volume with the
 * fewest access modes and then the smallest size. A claim with delayed binding only takes a pre-bound volume. Source:
 * kubernetes v1.32 pkg/controller/volume/persistentvolume/index.go, findByClaim; component-helpers
 * storage/volume/pv_helpers.go, FindMatchingVolume.
 */
export function bestVolume(
  volumes: Iterable<VolumeObject>,
  claim: ClaimObject,
  delayed = false,
): VolumeObject | undefined {
  let best: VolumeObject | undefined;
  for (const volume of volumes) {
    if (volume.metadata.deletionTimestamp) continue;
    if (volume.spec?.claimRef) {
      if (isBoundTo(volume, claim) && !mismatch(volume, claim)) return volume;
      continue;
    }
    if (delayed) continue;
    const free =
      volume.status?.phase === 'Available' || volume.status?.phase === undefined || volume.status.phase === 'Pending';
    const selected = !claim.spec?.selector || selectorMatches(claim.spec.selector, volume.metadata.labels);
    if (!free || !selected || mismatch(volume, claim)) continue;
    if (!best || fitsBetter(volume, best)) best = volume;
  }
  return best;
}

function fitsBetter(a: VolumeObject, b: VolumeObject): boolean {
  const modes = (a.spec?.accessModes?.length ?? 0) - (b.spec?.accessModes?.length ?? 0);
  if (modes !== 0) return modes < 0;
  const [left, right] = [value(a.spec?.capacity?.storage), value(b.spec?.capacity?.storage)];
  return left !== right ? left < right : a.metadata.name! < b.metadata.name!;
}

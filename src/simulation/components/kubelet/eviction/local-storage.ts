import type { PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { bytesQuantity, canonicalQuantity, value } from '../../../apimachinery/quantity.ts';
import { podLimits } from '../../../kinds/core/pod/requests.ts';
import type { VolumeUse } from '../volumes/usage.ts';
import type { PodUsage } from './pod-usage.ts';

/** Returns false if the pod has no local storage limits, in which case its usage doesn't need to be measured. */
export function isLimited(spec: PodSpec): boolean {
  return (
    podLimits(spec).ephemeralBytes > 0 ||
    (spec.volumes?.some(({ emptyDir }) => emptyDir?.sizeLimit !== undefined) ?? false)
  );
}

/**
 * Returns the eviction message if a volume, the whole pod or a container exceeds its storage limit. Source: kubernetes
 * v1.32 pkg/kubelet/eviction/eviction_manager.go, localStorageEviction.
 */
export function overItsLimit(
  { worker, containers, storage }: PodUsage,
  volumes: readonly VolumeUse[],
): string | undefined {
  const spec = worker.pod.spec!;
  for (const { name, emptyDir } of spec.volumes ?? []) {
    const limit = emptyDir?.sizeLimit;
    if (limit === undefined || value(limit) === 0) continue;
    const used = volumes.find((volume) => volume.name === name)?.bytes ?? 0;
    if (used > value(limit))
      return `Usage of EmptyDir volume "${name}" exceeds the limit "${canonicalQuantity(limit)}". `;
  }
  const { ephemeralBytes } = podLimits(spec);
  if (ephemeralBytes > 0 && storage > ephemeralBytes)
    return `Pod ephemeral local storage usage exceeds the total limit of containers ${bytesQuantity(ephemeralBytes)}. `;
  for (const container of containers) {
    const limit = spec.containers.find(({ name }) => name === container.name)?.resources?.limits?.['ephemeral-storage'];
    if (limit !== undefined && value(limit) > 0 && container.storage > value(limit))
      return `Container ${container.name} exceeded its local ephemeral storage limit "${canonicalQuantity(limit)}". `;
  }
  return undefined;
}

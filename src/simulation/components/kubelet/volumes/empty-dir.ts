import type { EmptyDirVolumeSource } from 'kubernetes-types/core/v1.d.ts';
import { value } from '../../../apimachinery/quantity.ts';
import { podLimits } from '../../../kinds/core/pod/requests.ts';
import { diskOf, FileTree } from '../../../linux/index.ts';
import type { KubeletContext, PodObject } from '../context.ts';

/**
 * An emptyDir, which is deleted with its pod. A memory-backed one is also lost on reboot, so `boot` records the boot
 * that it belongs to.
 */
export class EmptyDirectory extends FileTree {
  boot: number | undefined;
}

/**
 * Creates an emptyDir on disk, or in memory with a size capped by the pod's memory limit. Source: kubernetes v1.32
 * pkg/volume/emptydir/empty_dir.go, calculateEmptyDirMemorySize.
 */
export function emptyDirectory(
  { self, options, boots }: KubeletContext,
  pod: PodObject,
  { medium, sizeLimit }: EmptyDirVolumeSource,
): EmptyDirectory {
  if (medium !== 'Memory') return new EmptyDirectory(diskOf(self.machine));
  const isLimited = pod.spec!.containers.every(({ resources }) => resources?.limits?.memory !== undefined);
  const sizes = [
    value(options.capacity.memory),
    isLimited ? podLimits(pod.spec!).memoryBytes : Infinity,
    sizeLimit === undefined || value(sizeLimit) === 0 ? Infinity : value(sizeLimit),
  ];
  const directory = new EmptyDirectory(
    undefined,
    sizes.reduce((least, size) => (size < least ? size : least)),
  );
  directory.boot = boots;
  return directory;
}

import type { PersistentVolume } from 'kubernetes-types/core/v1.d.ts';
import { sha256Hex } from '../../../apimachinery/sha256.ts';

/** What a volume is called in a node's status. Source: kubernetes v1.32 pkg/volume/util/util.go, GetUniqueVolumeName; pkg/volume/csi/csi_plugin.go, GetVolumeName. */
export const uniqueVolumeName = (driver: string, handle: string): string => `kubernetes.io/csi/${driver}^${handle}`;

/** Source: kubernetes v1.32 pkg/volume/csi/csi_attacher.go, getAttachmentName. */
export function attachmentName(driver: string, handle: string, node: string): string {
  return `csi-${sha256Hex(`${handle}${driver}${node}`)}`;
}

/**
 * Returns whether a volume can attach to several nodes at once. A volume with no access modes can. Source: kubernetes
 * v1.32 pkg/volume/util/util.go, IsMultiAttachAllowed.
 */
export function mayAttachTwice({ spec }: PersistentVolume): boolean {
  const modes = spec?.accessModes ?? [];
  return modes.length === 0 || modes.includes('ReadWriteMany') || modes.includes('ReadOnlyMany');
}

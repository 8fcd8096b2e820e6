import type { PersistentVolume, PersistentVolumeClaim } from 'kubernetes-types/core/v1.d.ts';
import type { StorageClass, VolumeAttachment } from 'kubernetes-types/storage/v1.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';

export type ClaimObject = Typed<PersistentVolumeClaim>;
export type VolumeObject = Typed<PersistentVolume>;
export type ClassObject = Typed<StorageClass>;
export type AttachmentObject = Typed<VolumeAttachment>;

import type { PersistentVolumeSpec, Volume } from 'kubernetes-types/core/v1.d.ts';
import { changeField, fill, fillZero } from '../fill.ts';

type Sources = Pick<PersistentVolumeSpec & Volume, 'azureDisk' | 'hostPath' | 'iscsi' | 'rbd' | 'scaleIO'>;

/**
 * Defaults the volume sources that pods and PersistentVolumes share. Source: kubernetes v1.32
 * pkg/apis/core/v1/defaults.go.
 */
export function defaultVolumeSource<T extends Sources>(volume: T): T {
  let result: Sources = changeField(volume as Sources, 'hostPath', (source) => fill(source, { type: '' }));
  result = changeField(result, 'iscsi', (source) => fillZero(source, { iscsiInterface: 'default' }));
  result = changeField(result, 'rbd', (source) =>
    fillZero(source, { pool: 'rbd', user: 'admin', keyring: '/etc/ceph/keyring' }),
  );
  result = changeField(result, 'azureDisk', (source) =>
    fill(source, { cachingMode: 'ReadWrite', kind: 'Shared', fsType: 'ext4', readOnly: false }),
  );
  return changeField(result, 'scaleIO', (source) =>
    fillZero(source, { storageMode: 'ThinProvisioned', fsType: 'xfs' }),
  ) as T;
}

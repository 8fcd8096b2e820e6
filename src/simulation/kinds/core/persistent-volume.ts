import type { PersistentVolume } from 'kubernetes-types/core/v1.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { formatTime } from '../../apimachinery/time.ts';
import { ageOf } from '../age.ts';
import { ageColumn, column, nameColumn, wideColumn } from '../columns.ts';
import { declareKind } from '../declare.ts';
import { changeField, fill, fillZero, withField } from '../fill.ts';
import { statusOnly } from '../strategies.ts';
import { accessModeText } from './access-modes.ts';
import { canonicalResources } from './resources.ts';
import { volumeWarnings } from './storage-warnings.ts';
import { defaultVolumeSource } from './volume-source-defaults.ts';
import { deferred } from '../lazy.ts';

const preparations = statusOnly<Typed<PersistentVolume>>();

/** Source: kubernetes v1.32 pkg/registry/core/persistentvolume/strategy.go; pkg/printers/internalversion/printers.go, printPersistentVolume. */
export const persistentVolumeKind = declareKind<Typed<PersistentVolume>>({
  group: '',
  version: 'v1',
  kind: 'PersistentVolume',
  resource: 'persistentvolumes',
  shortNames: ['pv'],
  categories: [],
  namespaced: false,
  subresources: ['status'],
  etcdPrefix: 'persistentvolumes',
  default: (volume) =>
    changeField(fill(volume, { status: { phase: 'Pending' } }), 'spec', (spec) =>
      changeField(
        fill(
          fillZero(defaultVolumeSource(withField(spec, 'volumeAttributesClassName', undefined)), {
            persistentVolumeReclaimPolicy: 'Retain',
          }),
          { volumeMode: 'Filesystem' },
        ),
        'capacity',
        canonicalResources,
      ),
    ),
  strategy: {
    ...preparations,
    prepareForCreate: (volume, { nowUs }) =>
      withField(volume, 'status', { phase: 'Pending', lastPhaseTransitionTime: formatTime(nowUs) }),
    prepareForStatusUpdate: (volume, old, context) =>
      datePhase(preparations.prepareForStatusUpdate!(volume, old, context), old, context.nowUs),
    validate: deferred('validatePersistentVolume'),
    validateUpdate: deferred('validateVolumeUpdate'),
    warningsOnCreate: volumeWarnings,
    warningsOnUpdate: volumeWarnings,
  },
  printer: {
    columns: [
      nameColumn,
      column('Capacity', "capacity is the description of the persistent volume's resources and capacity."),
      column('Access Modes', 'accessModes contains all ways the volume can be mounted.'),
      column(
        'Reclaim Policy',
        'persistentVolumeReclaimPolicy defines what happens to a persistent volume when released from its claim.',
      ),
      column('Status', 'phase indicates if a volume is available, bound to a claim, or released by a claim.'),
      column(
        'Claim',
        'claimRef is part of a bi-directional binding between PersistentVolume and PersistentVolumeClaim.',
      ),
      column('StorageClass', 'storageClassName is the name of StorageClass to which this persistent volume belongs.'),
      column('VolumeAttributesClass', 'Name of VolumeAttributesClass to which this persistent volume belongs.'),
      column(
        'Reason',
        'reason is a brief CamelCase string that describes any failure and is meant for machine parsing and tidy display in the CLI.',
      ),
      ageColumn,
      wideColumn(
        'VolumeMode',
        'volumeMode defines if a volume is intended to be used with a formatted filesystem or to remain in raw block state.',
      ),
    ],
    row: (volume, nowUs) => {
      const { metadata, spec, status } = volume;
      const claim = spec?.claimRef ? `${spec.claimRef.namespace}/${spec.claimRef.name}` : '';
      return [
        metadata.name ?? '',
        spec?.capacity?.storage ?? '0',
        accessModeText(spec?.accessModes),
        spec?.persistentVolumeReclaimPolicy ?? '',
        metadata.deletionTimestamp ? 'Terminating' : (status?.phase ?? ''),
        claim,
        metadata.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? spec?.storageClassName ?? '',
        spec?.volumeAttributesClassName ?? '<unset>',
        status?.reason ?? '',
        ageOf(metadata.creationTimestamp, nowUs),
        spec?.volumeMode ?? '<unset>',
      ];
    },
  },
});

/** Sets lastPhaseTransitionTime when the phase changes, unless the client set it. An unchanged phase keeps its time. */
function datePhase(
  volume: Typed<PersistentVolume>,
  old: Typed<PersistentVolume>,
  nowUs: number,
): Typed<PersistentVolume> {
  const [time, before] = [volume.status?.lastPhaseTransitionTime, old.status?.lastPhaseTransitionTime];
  const samePhase = volume.status?.phase === old.status?.phase;
  if (samePhase ? time : time && time !== before) return volume;
  return withField(volume, 'status', {
    ...volume.status,
    lastPhaseTransitionTime: samePhase ? before : formatTime(nowUs),
  });
}

/** The volume sources, in the order that kube-apiserver validates them. */
export const persistentVolumeTypes = [
  'hostPath',
  'gcePersistentDisk',
  'awsElasticBlockStore',
  'glusterfs',
  'flocker',
  'nfs',
  'rbd',
  'quobyte',
  'cephfs',
  'iscsi',
  'cinder',
  'fc',
  'flexVolume',
  'azureFile',
  'vsphereVolume',
  'photonPersistentDisk',
  'portworxVolume',
  'azureDisk',
  'scaleIO',
  'local',
  'storageos',
  'csi',
] as const;

export type PersistentVolumeType = (typeof persistentVolumeTypes)[number];

// The field order of Go's core.PersistentVolumeSource.
export const sourceFields: readonly (readonly [string, PersistentVolumeType])[] = [
  ['GCEPersistentDisk', 'gcePersistentDisk'],
  ['AWSElasticBlockStore', 'awsElasticBlockStore'],
  ['HostPath', 'hostPath'],
  ['Glusterfs', 'glusterfs'],
  ['NFS', 'nfs'],
  ['RBD', 'rbd'],
  ['Quobyte', 'quobyte'],
  ['ISCSI', 'iscsi'],
  ['FlexVolume', 'flexVolume'],
  ['Cinder', 'cinder'],
  ['CephFS', 'cephfs'],
  ['FC', 'fc'],
  ['Flocker', 'flocker'],
  ['AzureFile', 'azureFile'],
  ['VsphereVolume', 'vsphereVolume'],
  ['AzureDisk', 'azureDisk'],
  ['PhotonPersistentDisk', 'photonPersistentDisk'],
  ['PortworxVolume', 'portworxVolume'],
  ['ScaleIO', 'scaleIO'],
  ['Local', 'local'],
  ['StorageOS', 'storageos'],
  ['CSI', 'csi'],
];

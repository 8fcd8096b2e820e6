import type { Volume } from 'kubernetes-types/core/v1.d.ts';
import { forbidden, invalid, required } from '../../../apimachinery/field.ts';
import type { FieldError, Path } from '../../../apimachinery/field.ts';
import { isDNS1123Subdomain } from '../../../apimachinery/validation.ts';
import { invalidFor, requiredFields, requiredOneOf } from '../../values.ts';
import { isNegativeQuantity } from '../resources.ts';
import { validateClaimTemplate } from '../claim-template.ts';
import {
  sharedVolumeRules,
  validateCinder,
  validateCsiDriverName,
  validateIscsi,
  validateStorageOs,
} from '../volume-validation.ts';
import type { NewerVolume } from './newer-fields.ts';
import { descendingPath, downwardFile, fileMode, keysToPaths } from './validate-paths.ts';
import { validateProjected } from './validate-projected.ts';

export type VolumeType = Exclude<keyof NewerVolume, 'name'>;

/**
 * The volume sources, in the order that kube-apiserver validates them. The first one that is set is validated, and any
 * others are errors.
 */
export const volumeTypes: readonly VolumeType[] = [
  'emptyDir',
  'hostPath',
  'gitRepo',
  'gcePersistentDisk',
  'awsElasticBlockStore',
  'secret',
  'nfs',
  'iscsi',
  'glusterfs',
  'flocker',
  'persistentVolumeClaim',
  'rbd',
  'cinder',
  'cephfs',
  'quobyte',
  'downwardAPI',
  'fc',
  'flexVolume',
  'configMap',
  'azureFile',
  'vsphereVolume',
  'photonPersistentDisk',
  'portworxVolume',
  'azureDisk',
  'storageos',
  'projected',
  'scaleIO',
  'csi',
  'ephemeral',
  'image',
];

// These two misspellings are in Kubernetes' own messages.
export const forbiddenNames: Partial<Record<VolumeType, string>> = { downwardAPI: 'downwarAPI', cephfs: 'cephFS' };

type Rule<K extends VolumeType> = (source: NonNullable<NewerVolume[K]>, volumeAt: Path, volume: Volume) => FieldError[];

/** Source: kubernetes v1.32 pkg/apis/core/validation, validateVolumeSource and the sources' own. */
export const volumeRules: { readonly [K in VolumeType]: Rule<K> } = {
  ...sharedVolumeRules,
  emptyDir: ({ sizeLimit }, at) =>
    sizeLimit != null && isNegativeQuantity(sizeLimit)
      ? [forbidden(at.child('emptyDir', 'sizeLimit'), 'SizeLimit field must be a valid resource quantity')]
      : [],
  gitRepo: (source, at) => [
    ...requiredFields(source, ['repository'], at.child('gitRepo')),
    ...descendingPath(source.directory ?? '', at.child('gitRepo', 'directory')),
  ],
  secret: (source, at) => [
    ...requiredFields(source, ['secretName'], at.child('secret')),
    ...fileMode(source.defaultMode, at.child('secret', 'defaultMode')),
    ...keysToPaths(source.items, at.child('secret', 'items')),
  ],
  iscsi: (source, at, volume) => [
    ...validateIscsi(source, at.child('iscsi')),
    ...validateIscsiName(volume, at.child('name')),
  ],
  persistentVolumeClaim: (source, at) => requiredFields(source, ['claimName'], at.child('persistentVolumeClaim')),
  cinder: (source, at) => validateCinder(source, at.child('cinder'), ['name']),
  downwardAPI: (source, at) => [
    ...fileMode(source.defaultMode, at.child('downwardAPI', 'defaultMode')),
    ...(source.items ?? []).flatMap((item) => downwardFile(item, at.child('downwardAPI'))),
  ],
  configMap: (source, at) => [
    ...requiredFields(source, ['name'], at.child('configMap')),
    ...fileMode(source.defaultMode, at.child('configMap', 'defaultMode')),
    ...keysToPaths(source.items, at.child('configMap', 'items')),
  ],
  azureFile: (source, at) => requiredFields(source, ['secretName', 'shareName'], at.child('azureFile')),
  storageos: (source, at) => validateStorageOs(source, at.child('storageos'), ['name']),
  projected: (source, at) => validateProjected(source, at.child('projected')),
  csi: (source, at) => [
    ...validateCsiDriverName(source.driver, at.child('csi', 'driver')),
    ...validateCsiSecret(source.nodePublishSecretRef, at.child('csi')),
  ],
  ephemeral: (source, at) =>
    source.volumeClaimTemplate
      ? validateClaimTemplate(source.volumeClaimTemplate, at.child('ephemeral', 'volumeClaimTemplate'))
      : [required(at.child('ephemeral', 'volumeClaimTemplate'), '')],
  image: (source, at) =>
    requiredOneOf(source.pullPolicy, ['Always', 'IfNotPresent', 'Never'], at.child('image', 'pullPolicy')),
};

function validateCsiSecret(ref: { readonly name?: string } | undefined, at: Path): FieldError[] {
  if (!ref) return [];
  return ref.name
    ? invalidFor(at.child('name'), ref.name, isDNS1123Subdomain(ref.name))
    : [required(at.child('nodePublishSecretRef', 'name'), '')];
}

function validateIscsiName(volume: Volume, at: Path): FieldError[] {
  const { initiatorName, targetPortal = '' } = volume.iscsi ?? {};
  if (initiatorName == null || `${volume.name}:${targetPortal}`.length <= 64) return [];
  return [
    invalid(
      at,
      volume.name,
      'Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is specified.',
    ),
  ];
}

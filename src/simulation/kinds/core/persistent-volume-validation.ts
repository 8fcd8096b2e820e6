import type {
  CSIPersistentVolumeSource,
  PersistentVolume,
  PersistentVolumeSpec,
  SecretReference,
} from 'kubernetes-types/core/v1.d.ts';
import { forbidden, goText, invalid, notSupported, path, required } from '../../apimachinery/field.ts';
import type { FieldError, Path } from '../../apimachinery/field.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { isDNS1123Label, isDNS1123Subdomain } from '../../apimachinery/validation.ts';
import { invalidFor, oneOf, requiredFields, sortedKeys } from '../values.ts';
import { accessModeErrors } from './access-modes.ts';
import { validateNodeSelector } from './node/selector-validation.ts';
import { noBacksteps } from './pod/validate-paths.ts';
import { canonical, goResourceList, isNegativeQuantity, isPositiveQuantity, wholeUnits } from './resources.ts';
import {
  validateAzureDisk,
  validateCinder,
  validateCsiDriverName,
  validateFc,
  validateFlex,
  validateFlocker,
  validateHostPath,
  validateIscsi,
  validateNfs,
  validatePartition,
  validateQuobyte,
  validateStorageOs,
} from './volume-validation.ts';

const at = path('spec');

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

/** Source: kubernetes v1.32 pkg/apis/core/validation, ValidatePersistentVolumeSpec. */
export function validatePersistentVolume(volume: Typed<PersistentVolume>): FieldError[] {
  const spec: PersistentVolumeSpec = volume.spec ?? {};
  const policy = at.child('persistentVolumeReclaimPolicy');
  const errors = requiredFields(spec, ['accessModes'], at);
  errors.push(...accessModeErrors(spec.accessModes, at.child('accessModes')), ...validateCapacity(spec));
  if (spec.persistentVolumeReclaimPolicy)
    errors.push(...oneOf(spec.persistentVolumeReclaimPolicy, ['Delete', 'Recycle', 'Retain'], policy));
  errors.push(
    ...validateNodeAffinity(spec.nodeAffinity, at.child('nodeAffinity')),
    ...validateSource(spec, volume.metadata.name ?? ''),
  );
  if (spec.hostPath && /^\/+$/.test(spec.hostPath.path ?? '') && spec.persistentVolumeReclaimPolicy === 'Recycle') {
    errors.push(forbidden(policy, "may not be 'recycle' for a hostPath mount of '/'"));
  }
  if (spec.storageClassName)
    errors.push(
      ...invalidFor(at.child('storageClassName'), spec.storageClassName, isDNS1123Subdomain(spec.storageClassName)),
    );
  if (spec.volumeMode != null) errors.push(...oneOf(spec.volumeMode, ['Block', 'Filesystem'], at.child('volumeMode')));
  return errors;
}

function validateCapacity(spec: PersistentVolumeSpec): FieldError[] {
  const place = at.child('capacity');
  const names = sortedKeys(spec.capacity);
  const errors = names.length === 0 ? [required(place, '')] : [];
  if (names.length !== 1 || names[0] !== 'storage')
    errors.push(notSupported(place, goText(goResourceList(spec.capacity)), ['storage']));
  for (const name of names) {
    const quantity = spec.capacity?.[name] ?? '0';
    if (isNegativeQuantity(quantity))
      errors.push(invalid(place.key(name), goText(String(wholeUnits(quantity))), 'must be a valid resource quantity'));
    if (!isPositiveQuantity(quantity))
      errors.push(invalid(place.key(name), canonical(quantity), 'must be greater than zero'));
  }
  return errors;
}

function validateNodeAffinity(affinity: PersistentVolumeSpec['nodeAffinity'], place: Path): FieldError[] {
  if (!affinity) return [];
  return affinity.required
    ? validateNodeSelector(affinity.required, place.child('required'))
    : [required(place.child('required'), 'must specify required node constraints')];
}

function validateSource(spec: PersistentVolumeSpec, name: string): FieldError[] {
  const given = persistentVolumeTypes.filter((type) => spec[type] != null);
  if (given.length === 0) return [required(at, 'must specify a volume type')];
  return given.flatMap((type, index) => {
    // A flexVolume is validated even if another source is already set.
    if (index > 0 && type !== 'flexVolume')
      return [forbidden(at.child(type === 'cephfs' ? 'cephFS' : type), 'may not specify more than 1 volume type')];
    return validateType(spec, type, name);
  });
}

function validateType(spec: PersistentVolumeSpec, type: PersistentVolumeType, name: string): FieldError[] {
  const rule = rules[type] as (source: unknown, spec: PersistentVolumeSpec, name: string) => FieldError[];
  return rule(spec[type], spec, name);
}

type Rule<K extends PersistentVolumeType> = (
  source: NonNullable<PersistentVolumeSpec[K]>,
  spec: PersistentVolumeSpec,
  name: string,
) => FieldError[];

const inNamespace = ['name', 'namespace'] as const;
const tooLongForIscsi =
  'Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is specified.';

const rules: { readonly [K in PersistentVolumeType]: Rule<K> } = {
  hostPath: (source) => validateHostPath(source, at.child('hostPath')),
  gcePersistentDisk: (source) => [
    ...requiredFields(source, ['pdName'], at.child('persistentDisk')),
    ...validatePartition(source.partition, at.child('persistentDisk')),
  ],
  awsElasticBlockStore: (source) => [
    ...requiredFields(source, ['volumeID'], at.child('awsElasticBlockStore')),
    ...validatePartition(source.partition, at.child('awsElasticBlockStore')),
  ],
  glusterfs: (source) => requiredFields(source, ['endpoints', 'path'], at.child('glusterfs')),
  flocker: (source) => validateFlocker(source, at.child('flocker')),
  nfs: (source) => validateNfs(source, at.child('nfs')),
  rbd: (source) => requiredFields(source, ['monitors', 'image'], at.child('rbd')),
  quobyte: (source) => validateQuobyte(source, at.child('quobyte')),
  cephfs: (source) => requiredFields(source, ['monitors'], at.child('cephfs')),
  iscsi: (source, _spec, name) => [
    ...validateIscsi(source, at.child('iscsi'), 'must be valid format'),
    ...(source.initiatorName != null && `${name}:${source.targetPortal}`.length > 64
      ? [invalid(at.child('iscsi', 'targetportal'), source.targetPortal, tooLongForIscsi)]
      : []),
  ],
  cinder: (source) => validateCinder(source, at.child('cinder'), inNamespace),
  fc: (source) => validateFc(source, at.child('fc')),
  flexVolume: (source) => validateFlex(source, at.child('flexVolume')),
  azureFile: (source) => [
    ...requiredFields(source, ['secretName', 'shareName'], at.child('azureFile')),
    ...(source.secretNamespace === '' ? [required(at.child('azureFile', 'secretNamespace'), '')] : []),
  ],
  vsphereVolume: (source) => requiredFields(source, ['volumePath'], at.child('vsphereVolume')),
  photonPersistentDisk: (source) => requiredFields(source, ['pdID'], at.child('photonPersistentDisk')),
  portworxVolume: (source) => requiredFields(source, ['volumeID'], at.child('portworxVolume')),
  azureDisk: (source) => validateAzureDisk(source, at.child('azureDisk')),
  scaleIO: (source) => requiredFields(source, ['gateway', 'system', 'volumeName'], at.child('scaleIO')),
  local: (source, spec) => [
    ...(source.path ? noBacksteps(source.path, at.child('local', 'path')) : [required(at.child('local', 'path'), '')]),
    ...(spec.nodeAffinity ? [] : [required(at.child('nodeAffinity'), 'Local volume requires node affinity')]),
  ],
  storageos: (source) => validateStorageOs(source, at.child('storageos'), inNamespace),
  csi: (source) => validateCsi(source, at.child('csi')),
};

const secretRefs = [
  'controllerPublishSecretRef',
  'controllerExpandSecretRef',
  'nodePublishSecretRef',
  'nodeExpandSecretRef',
] as const;

function validateCsi(source: CSIPersistentVolumeSource, place: Path): FieldError[] {
  return [
    ...validateCsiDriverName(source.driver, place.child('driver')),
    ...requiredFields(source, ['volumeHandle'], place),
    ...secretRefs.flatMap((field) => (source[field] ? validateSecretRef(source[field], place.child(field)) : [])),
  ];
}

function validateSecretRef(ref: SecretReference, place: Path): FieldError[] {
  const { name, namespace } = ref;
  return [
    ...(name ? invalidFor(place.child('name'), name, isDNS1123Subdomain(name)) : [required(place.child('name'), '')]),
    ...(namespace
      ? invalidFor(place.child('namespace'), namespace, isDNS1123Label(namespace))
      : [required(place.child('namespace'), '')]),
  ];
}

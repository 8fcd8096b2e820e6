import type {
  CSIPersistentVolumeSource,
  PersistentVolume,
  PersistentVolumeSpec,
  SecretReference,
} from 'kubernetes-types/core/v1.d.ts';
import {
  forbidden,
  goText,
  invalid,
  notSupported,
  path,
  required,
  type FieldError,
  type Path,
  forbiddenChange,
} from '../../apimachinery/field.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { isDNS1123Label, isDNS1123Subdomain, immutableError } from '../../apimachinery/validation.ts';
import { invalidFor, oneOf, requiredFields, sortedKeys } from '../values.ts';
import { accessModeErrors } from './access-modes.ts';
import { validateNodeSelector } from './node/selector-validation.ts';
import { noBacksteps } from './pod/validate-paths.ts';
import { canonical, goResourceList, isNegativeQuantity, isPositiveQuantity, wholeUnits } from './resources.ts';
import {
  sharedVolumeRules,
  validateCinder,
  validateCsiDriverName,
  validateIscsi,
  validateStorageOs,
} from './volume-validation.ts';
import { type PersistentVolumeType, persistentVolumeTypes, sourceFields } from './persistent-volume.ts';
import { deepEqual } from '../../apimachinery/equality.ts';
import { withField } from '../fill.ts';
import { goDiff, goLiteral } from '../go-diff.ts';
import { goVolumeNodeAffinity } from './node/go-selector.ts';

const at = path('spec');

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
  return (rules[type] as Rule<unknown>)(spec[type]!, at, spec, name);
}

type Rule<Given> = (source: NonNullable<Given>, specAt: Path, spec: PersistentVolumeSpec, name: string) => FieldError[];

const inNamespace = ['name', 'namespace'] as const;
const tooLongForIscsi =
  'Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is specified.';

const rules: { readonly [K in PersistentVolumeType]: Rule<PersistentVolumeSpec[K]> } = {
  ...sharedVolumeRules,
  iscsi: (source, _at, _spec, name) => [
    ...validateIscsi(source, at.child('iscsi'), 'must be valid format'),
    ...(source.initiatorName != null && `${name}:${source.targetPortal}`.length > 64
      ? [invalid(at.child('iscsi', 'targetportal'), source.targetPortal, tooLongForIscsi)]
      : []),
  ],
  cinder: (source) => validateCinder(source, at.child('cinder'), inNamespace),
  azureFile: (source) => [
    ...requiredFields(source, ['secretName', 'shareName'], at.child('azureFile')),
    ...(source.secretNamespace === '' ? [required(at.child('azureFile', 'secretNamespace'), '')] : []),
  ],
  local: (source, _at, spec) => [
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

/** Source: kubernetes v1.32 pkg/apis/core/validation, ValidatePersistentVolumeUpdate. */
export function validateVolumeUpdate(volume: Typed<PersistentVolume>, old: Typed<PersistentVolume>): FieldError[] {
  const [spec, before] = [volume.spec ?? {}, old.spec ?? {}];
  if (spec === before) return [];
  const errors = validatePersistentVolume(volume);
  const [source, had] = [sourceOf(spec, before), sourceOf(before, before)];
  if (!deepEqual(source, had))
    errors.push(
      forbiddenChange(at.child('persistentvolumesource'), 'spec.persistentvolumesource is immutable after creation', {
        text: sourceDiff(had, source),
        before: ['PersistentVolumeSpec', had],
        after: ['PersistentVolumeSpec', source],
      }),
    );
  if (spec.volumeMode !== before.volumeMode) errors.push(invalid(path('volumeMode'), spec.volumeMode, immutableError));
  if (before.nodeAffinity && !deepEqual(spec.nodeAffinity, before.nodeAffinity))
    errors.push(
      invalid(
        path('nodeAffinity'),
        goText(goVolumeNodeAffinity(spec.nodeAffinity), ['VolumeNodeAffinity', spec.nodeAffinity]),
        `${immutableError}, except for updating from beta label to GA`,
      ),
    );
  return errors;
}

type Source = Pick<PersistentVolumeSpec, PersistentVolumeType>;

/** Extracts the volume source for comparison. Ignores a newly added controllerExpandSecretRef, which is allowed. */
function sourceOf(spec: PersistentVolumeSpec, before: PersistentVolumeSpec): Source {
  const given = persistentVolumeTypes.filter((type) => spec[type] != null).map((type) => [type, spec[type]] as const);
  const source = Object.fromEntries(given) as Source;
  const secretIsNew = before.csi && !before.csi.controllerExpandSecretRef;
  return secretIsNew && source.csi
    ? { ...source, csi: withField(source.csi, 'controllerExpandSecretRef', undefined as never) }
    : source;
}

function sourceDiff(before: Source, after: Source): string {
  return goDiff(
    'core.PersistentVolumeSource',
    sourceFields.map(([name, type]) => ({ name, before: before[type], after: after[type], format: goStructPointer })),
  );
}

function goStructPointer(value: unknown): string {
  return value == null ? 'nil' : `&${goLiteral(value)}`;
}

import type { PersistentVolumeClaim, PersistentVolumeClaimSpec } from 'kubernetes-types/core/v1.d.ts';
import { deepEqual } from '../../apimachinery/equality.ts';
import { forbidden, forbiddenChange, invalid, path, type FieldError } from '../../apimachinery/field.ts';
import { goStrings, quote } from '../../apimachinery/go-format.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { immutableError } from '../../apimachinery/validation.ts';
import { changeField, withField } from '../fill.ts';
import { goDiff, goLiteral, goPointer } from '../go-diff.ts';
import { validateClaimSpec } from './claim-spec.ts';
import { compareQuantities } from './resources.ts';
import { at } from './persistent-volume-claim.ts';

const onlyResize =
  'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims';
const betaClass = 'volume.beta.kubernetes.io/storage-class';

/**
 * An update may bind a claim once, and may expand it. Source: kubernetes v1.32 pkg/apis/core/validation,
 * ValidatePersistentVolumeClaimUpdate.
 */
export function validateClaimUpdate(
  claim: Typed<PersistentVolumeClaim>,
  old: Typed<PersistentVolumeClaim>,
): FieldError[] {
  const [spec, before] = [claim.spec ?? {}, old.spec ?? {}];
  if (spec === before) return [];
  const errors = validateClaimSpec(spec, at);
  const annotation = claim.metadata.annotations?.[betaClass] ?? '';
  if (annotation !== (old.metadata.annotations?.[betaClass] ?? '')) {
    errors.push(invalid(path('metadata', 'annotations', betaClass), annotation, immutableError));
  }
  const comparable = withoutAllowed(spec, before, claim.status?.phase === 'Bound');
  if (!deepEqual(comparable, before))
    errors.push(
      forbiddenChange(at, onlyResize, {
        text: claimDiff(before, comparable),
        before: ['PersistentVolumeClaimSpec', before],
        after: ['PersistentVolumeClaimSpec', comparable],
      }),
    );
  errors.push(...validateSize(spec, old));
  if (spec.volumeMode !== before.volumeMode) errors.push(invalid(path('volumeMode'), spec.volumeMode, immutableError));
  return errors;
}

/** Resets the mutable fields to their old values, so that the rest of the spec can be compared. */
function withoutAllowed(
  spec: PersistentVolumeClaimSpec,
  before: PersistentVolumeClaimSpec,
  bound: boolean,
): PersistentVolumeClaimSpec {
  let result = before.volumeName ? spec : withField(spec, 'volumeName', before.volumeName);
  if (before.storageClassName == null) result = withField(result, 'storageClassName', before.storageClassName);
  if (!bound) return result;
  const storage = before.resources?.requests?.storage;
  return changeField(result, 'resources', (resources) =>
    changeField(resources, 'requests', (requests) => withField(requests, 'storage', storage as string)),
  );
}

/** A claim may lower its storage request, but it must stay above status.capacity. */
function validateSize(spec: PersistentVolumeClaimSpec, old: Typed<PersistentVolumeClaim>): FieldError[] {
  const asked = spec.resources?.requests?.storage ?? '0';
  if (
    compareQuantities(asked, old.spec?.resources?.requests?.storage ?? '0') >= 0 ||
    compareQuantities(asked, old.status?.capacity?.storage ?? '0') > 0
  )
    return [];
  return [forbidden(at.child('resources', 'requests', 'storage'), 'field can not be less than status.capacity')];
}

function claimDiff(before: PersistentVolumeClaimSpec, after: PersistentVolumeClaimSpec): string {
  const modes = (value: unknown) =>
    `[]core.PersistentVolumeAccessMode${goStrings((value ?? []) as string[]).slice('[]string'.length)}`;
  const field = (
    name: string,
    key: keyof PersistentVolumeClaimSpec,
    format: (value: unknown) => string = goLiteral,
  ) => ({ name, before: before[key], after: after[key], format });
  return goDiff('core.PersistentVolumeClaimSpec', [
    field('AccessModes', 'accessModes', modes),
    field('Selector', 'selector'),
    field('Resources', 'resources', goResources),
    field('VolumeName', 'volumeName', (value) => goLiteral(value ?? '')),
    field('StorageClassName', 'storageClassName', goPointer),
    field('VolumeMode', 'volumeMode', goPointer),
    field('DataSource', 'dataSource'),
    field('DataSourceRef', 'dataSourceRef'),
    field('VolumeAttributesClassName', 'volumeAttributesClassName', goPointer),
  ]);
}

function goResources(value: unknown): string {
  const requests = (value as PersistentVolumeClaimSpec['resources'])?.requests ?? {};
  const entries = Object.entries(requests).map(
    ([name, amount]) =>
      `s${quote(name)}: {i: {...}, s: ${quote(amount)}, Format: ${/i$/.test(amount) ? '"BinarySI"' : '"DecimalSI"'}}`,
  );
  return `{Requests: {${entries.join(', ')}}}`;
}

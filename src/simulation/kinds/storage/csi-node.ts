import type { CSINode, CSINodeDriver } from 'kubernetes-types/storage/v1.d.ts';
import { deepEqual } from '../../apimachinery/equality.ts';
import { duplicate, invalid, path, required } from '../../apimachinery/field.ts';
import type { FieldError, Path } from '../../apimachinery/field.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { immutableError, isQualifiedName } from '../../apimachinery/validation.ts';
import { ageOf } from '../age.ts';
import { ageColumn, column, nameColumn } from '../columns.ts';
import { validateCsiDriverName } from '../core/volume-validation.ts';
import { declareKind } from '../declare.ts';
import { changeField, fill } from '../fill.ts';
import { invalidFor, nonNegative } from '../values.ts';

/** Source: kubernetes v1.32 pkg/registry/storage/csinode/strategy.go. */
export const csiNodeKind = declareKind<Typed<CSINode>>({
  group: 'storage.k8s.io',
  version: 'v1',
  kind: 'CSINode',
  resource: 'csinodes',
  shortNames: [],
  categories: [],
  namespaced: false,
  subresources: [],
  etcdPrefix: 'csinodes',
  default: (node) => changeField(node, 'spec', (spec) => fill(spec, { drivers: null as never })),
  strategy: { validate, validateUpdate },
  printer: {
    columns: [
      nameColumn,
      column('Drivers', 'Drivers indicates the number of CSI drivers registered on the node', 'integer'),
      ageColumn,
    ],
    row: (node, nowUs) => [
      node.metadata.name ?? '',
      node.spec?.drivers?.length ?? 0,
      ageOf(node.metadata.creationTimestamp, nowUs),
    ],
  },
});

const maxNodeIdLength = 256;

/** Source: kubernetes v1.32 pkg/apis/storage/validation, ValidateCSINode. */
function validate(node: Typed<CSINode>): FieldError[] {
  const drivers = node.spec?.drivers ?? [];
  return drivers.flatMap((driver, i) => {
    const at = path('spec', 'drivers').index(i);
    const repeated = drivers.findIndex((other) => other.name === driver.name) < i;
    return [
      ...validateDriver(driver, at),
      ...(repeated ? [duplicate(at.child('name'), driver.name)] : []),
      ...validateKeys(driver.topologyKeys ?? [], at),
    ];
  });
}

function validateDriver({ name, nodeID = '', allocatable }: CSINodeDriver, at: Path): FieldError[] {
  const errors = validateCsiDriverName(name, at.child('name'));
  if (nodeID === '') errors.push(required(at.child('nodeID'), ''));
  if (nodeID.length > maxNodeIdLength)
    errors.push(invalid(at.child('nodeID'), nodeID, `must be ${maxNodeIdLength} characters or less`));
  return [...errors, ...nonNegative(allocatable?.count, at.child('allocatable', 'count'))];
}

function validateKeys(keys: readonly string[], at: Path): FieldError[] {
  return keys.flatMap((key, i) => [
    ...(key === '' ? [required(at, '')] : []),
    ...(keys.indexOf(key) < i ? [duplicate(at, key)] : []),
    ...invalidFor(at, key, isQualifiedName(key)),
  ]);
}

/**
 * Driver entries can be added and removed, but not modified. Source: kubernetes v1.32 pkg/apis/storage/validation,
 * ValidateCSINodeUpdate.
 */
function validateUpdate(node: Typed<CSINode>, old: Typed<CSINode>): FieldError[] {
  const changed = (old.spec?.drivers ?? []).flatMap((before) =>
    (node.spec?.drivers ?? []).filter((driver) => driver.name === before.name && !deepEqual(driver, before)),
  );
  return [...validate(node), ...changed.map((driver) => invalid(path('spec', 'drivers'), driver, immutableError))];
}

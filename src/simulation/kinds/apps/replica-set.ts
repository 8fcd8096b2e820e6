import type { ReplicaSet, ReplicaSetStatus } from 'kubernetes-types/apps/v1.d.ts';
import { deepEqual } from '../../apimachinery/equality.ts';
import { invalid, path, required } from '../../apimachinery/field.ts';
import type { FieldError } from '../../apimachinery/field.ts';
import { selectorFromLabelSelector } from '../../apimachinery/labels.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import type { Release } from '../../versions/index.ts';
import { ageOf } from '../age.ts';
import { ageColumn, column, containerCells, containerColumns, nameColumn, wideColumn } from '../columns.ts';
import { withDefaultTemplate } from '../core/pod/defaults.ts';
import { generatedNameWarnings, podWarnings } from '../core/pod/warnings.ts';
import { declareKind } from '../declare.ts';
import { changeField, fill } from '../fill.ts';
import { goLabelSelector, selectorText } from '../label-validation.ts';
import { specAndStatus } from '../strategies.ts';
import { nonNegative } from '../values.ts';
import { selectorAndTemplateErrors } from './template-selector.ts';

/** Source: kubernetes v1.32 pkg/registry/apps/replicaset/strategy.go; pkg/printers/internalversion/printers.go, printReplicaSet. */
export const replicaSetKind = declareKind<Typed<ReplicaSet>>({
  group: 'apps',
  version: 'v1',
  kind: 'ReplicaSet',
  resource: 'replicasets',
  shortNames: ['rs'],
  categories: ['all'],
  namespaced: true,
  subresources: ['scale', 'status'],
  etcdPrefix: 'replicasets',
  default: (set, release) =>
    changeField(fill(set, { status: { replicas: 0 } }), 'spec', (spec) =>
      withDefaultTemplate(fill(spec, { replicas: 1 }), release),
    ),
  strategy: {
    ...specAndStatus(),
    prepareForCreate: (set) => ({ ...set, status: { replicas: 0 }, metadata: { ...set.metadata, generation: 1 } }),
    validate,
    warningsOnCreate: (set) => [
      ...generatedNameWarnings(set.metadata.name ?? ''),
      ...podWarnings(set.spec?.template, 'spec.template'),
    ],
    warningsOnUpdate: (set, old) => (set.spec === old.spec ? [] : podWarnings(set.spec?.template, 'spec.template')),
    validateUpdate,
    validateStatusUpdate: validateStatus,
  },
  printer: {
    columns: [
      nameColumn,
      column('Desired', 'Replicas is the number of desired replicas.', 'integer'),
      column('Current', 'Replicas is the most recently observed number of replicas.', 'integer'),
      column(
        'Ready',
        'readyReplicas is the number of pods targeted by this ReplicaSet with a Ready Condition.',
        'integer',
      ),
      ageColumn,
      ...containerColumns,
      wideColumn('Selector', 'Selector is a label query over pods that should match the replica count.'),
    ],
    row: ({ metadata, spec, status }, nowUs) => [
      metadata.name ?? '',
      spec?.replicas ?? 0,
      status?.replicas ?? 0,
      status?.readyReplicas ?? 0,
      ageOf(metadata.creationTimestamp, nowUs),
      ...containerCells(spec?.template?.spec?.containers),
      selectorText(spec?.selector),
    ],
  },
  scale: { selector: (set) => selectorFromLabelSelector(set.spec?.selector).toString() },
});

const at = path('spec');

/** Source: kubernetes v1.32 pkg/apis/apps/validation, ValidateReplicaSetSpec. */
function validate(set: Typed<ReplicaSet>, release?: Release): FieldError[] {
  const { spec } = set;
  if (!spec) return [required(at.child('selector'), ''), required(at.child('template'), '')];
  return [
    ...nonNegative(spec.replicas, at.child('replicas')),
    ...nonNegative(spec.minReadySeconds, at.child('minReadySeconds')),
    ...selectorAndTemplateErrors(spec, 'deployment', at, release),
  ];
}

function validateUpdate(set: Typed<ReplicaSet>, old: Typed<ReplicaSet>, release?: Release): FieldError[] {
  const errors = set.spec === old.spec ? [] : validate(set, release);
  if (!deepEqual(set.spec?.selector, old.spec?.selector))
    errors.push(invalid(at.child('selector'), goLabelSelector(set.spec?.selector), 'field is immutable'));
  return errors;
}

const partCounts = ['fullyLabeledReplicas', 'readyReplicas', 'availableReplicas'] as const;
const counts = ['replicas', ...partCounts, 'observedGeneration'] as const;

/** Source: kubernetes v1.32 pkg/apis/apps/validation, ValidateReplicaSetStatus. */
function validateStatus(set: Typed<ReplicaSet>): FieldError[] {
  const place = path('status');
  const status: ReplicaSetStatus = set.status ?? { replicas: 0 };
  const errors = counts.flatMap((field) => nonNegative(status[field], place.child(field)));
  for (const field of partCounts) {
    if ((status[field] ?? 0) > status.replicas)
      errors.push(invalid(place.child(field), status[field], 'cannot be greater than status.replicas'));
  }
  if ((status.availableReplicas ?? 0) > (status.readyReplicas ?? 0)) {
    errors.push(
      invalid(place.child('availableReplicas'), status.availableReplicas, 'cannot be greater than readyReplicas'),
    );
  }
  return errors;
}

import type { DaemonSet, DaemonSetSpec } from 'kubernetes-types/apps/v1.d.ts';
import { deepEqual } from '../../apimachinery/equality.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import type { Release } from '../../versions/index.ts';
import { ageOf } from '../age.ts';
import { ageColumn, column, containerCells, containerColumns, labelText, nameColumn, wideColumn } from '../columns.ts';
import { withDefaultTemplate } from '../core/pod/defaults.ts';
import { podWarnings } from '../core/pod/warnings.ts';
import { declareKind } from '../declare.ts';
import { changeField, fill, fillZero, withField } from '../fill.ts';
import { selectorText } from '../label-validation.ts';
import { specAndStatus } from '../strategies.ts';
import { deferred } from '../lazy.ts';

const emptyStatus = { currentNumberScheduled: 0, numberMisscheduled: 0, desiredNumberScheduled: 0, numberReady: 0 };
const generationAnnotation = 'deprecated.daemonset.template.generation';
const prepare = specAndStatus<Typed<DaemonSet>>();

/** Source: kubernetes v1.32 pkg/registry/apps/daemonset/strategy.go; pkg/printers/internalversion/printers.go, printDaemonSet. */
export const daemonSetKind = declareKind<Typed<DaemonSet>>({
  group: 'apps',
  version: 'v1',
  kind: 'DaemonSet',
  resource: 'daemonsets',
  shortNames: ['ds'],
  categories: ['all'],
  namespaced: true,
  subresources: ['status'],
  etcdPrefix: 'daemonsets',
  default: (set, release) =>
    changeField(fill(set, { status: emptyStatus }), 'spec', (spec) => defaultSpec(spec, release)),
  strategy: {
    ...prepare,
    prepareForCreate: (set) =>
      withTemplateGeneration({ ...set, status: emptyStatus, metadata: { ...set.metadata, generation: 1 } }, 1),
    prepareForUpdate: (set, old, context) => {
      const before = Number(old.metadata.annotations?.[generationAnnotation] ?? '0');
      const changed = !deepEqual(set.spec?.template, old.spec?.template);
      return withTemplateGeneration(prepare.prepareForUpdate(set, old, context), changed ? before + 1 : before);
    },
    validate: deferred('validateDaemonSet'),
    warningsOnCreate: (set) => podWarnings(set.spec?.template, 'spec.template'),
    warningsOnUpdate: (set, old) => (set.spec === old.spec ? [] : podWarnings(set.spec?.template, 'spec.template')),
    validateUpdate: deferred('validateDaemonSetUpdate'),
  },
  printer: {
    columns: [
      nameColumn,
      column(
        'Desired',
        'The total number of nodes that should be running the daemon pod (including nodes correctly running the daemon pod).',
        'integer',
      ),
      column(
        'Current',
        'The number of nodes that are running at least 1 daemon pod and are supposed to run the daemon pod.',
        'integer',
      ),
      column(
        'Ready',
        'numberReady is the number of nodes that should be running the daemon pod and have one or more of the daemon pod running with a Ready Condition.',
        'integer',
      ),
      column('Up-to-date', 'The total number of nodes that are running updated daemon pod', 'integer'),
      column(
        'Available',
        'The number of nodes that should be running the daemon pod and have one or more of the daemon pod running and available.',
        'integer',
      ),
      column('Node Selector', 'NodeSelector is a selector which must be true for the pod to fit on a node.'),
      ageColumn,
      ...containerColumns,
      wideColumn('Selector', 'A label query over pods that are managed by the daemon set.'),
    ],
    row: ({ metadata, spec, status }, nowUs) => [
      metadata.name ?? '',
      status?.desiredNumberScheduled ?? 0,
      status?.currentNumberScheduled ?? 0,
      status?.numberReady ?? 0,
      status?.updatedNumberScheduled ?? 0,
      status?.numberAvailable ?? 0,
      labelText(spec?.template.spec?.nodeSelector),
      ageOf(metadata.creationTimestamp, nowUs),
      ...containerCells(spec?.template.spec?.containers),
      selectorText(spec?.selector),
    ],
  },
});

// templateGeneration is a deprecated field that is now kept in an annotation.
function withTemplateGeneration(set: Typed<DaemonSet>, generation: number): Typed<DaemonSet> {
  if (set.metadata.annotations?.[generationAnnotation] === String(generation)) return set;
  const annotations = { [generationAnnotation]: '', ...set.metadata.annotations };
  annotations[generationAnnotation] = String(generation);
  return withField(set, 'metadata', { ...set.metadata, annotations });
}

/** Source: kubernetes v1.32 pkg/apis/apps/v1/defaults.go, SetDefaults_DaemonSet. */
function defaultSpec(spec: DaemonSetSpec, release?: Release): DaemonSetSpec {
  const result = changeField(
    fill(spec, { updateStrategy: {}, revisionHistoryLimit: 10 }),
    'updateStrategy',
    (strategy) => {
      const typed = fillZero(strategy, { type: 'RollingUpdate' });
      if (typed.type !== 'RollingUpdate') return typed;
      return changeField(fill(typed, { rollingUpdate: {} }), 'rollingUpdate', (rolling) =>
        fill(rolling, { maxUnavailable: 1, maxSurge: 0 }),
      );
    },
  );
  return withDefaultTemplate(result, release);
}

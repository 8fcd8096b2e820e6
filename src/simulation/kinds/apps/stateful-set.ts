import type { StatefulSet, StatefulSetSpec } from 'kubernetes-types/apps/v1.d.ts';
import type { PersistentVolumeClaim } from 'kubernetes-types/core/v1.d.ts';
import { path } from '../../apimachinery/field.ts';
import { selectorFromLabelSelector } from '../../apimachinery/labels.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import type { Release } from '../../versions/index.ts';
import { ageOf } from '../age.ts';
import { ageColumn, column, containerCells, containerColumns, nameColumn } from '../columns.ts';
import { defaultClaimSpec } from '../core/persistent-volume-claim.ts';
import { withDefaultTemplate } from '../core/pod/defaults.ts';
import { podWarnings } from '../core/pod/warnings.ts';
import { claimSpecWarnings } from '../core/storage-warnings.ts';
import { declareKind } from '../declare.ts';
import { changeField, fill, fillZero, mapSame } from '../fill.ts';
import { specAndStatus } from '../strategies.ts';
import { deferred } from '../lazy.ts';

const emptyStatus = { replicas: 0, availableReplicas: 0 };

/** Source: kubernetes v1.32 pkg/registry/apps/statefulset/strategy.go; pkg/printers/internalversion/printers.go, printStatefulSet. */
export const statefulSetKind = declareKind<Typed<StatefulSet>>({
  group: 'apps',
  version: 'v1',
  kind: 'StatefulSet',
  resource: 'statefulsets',
  shortNames: ['sts'],
  categories: ['all'],
  namespaced: true,
  subresources: ['scale', 'status'],
  etcdPrefix: 'statefulsets',
  nameRule: 'dns1123-label',
  default: (set, release) =>
    changeField(fill(set, { status: emptyStatus }), 'spec', (spec) => defaultSpec(spec, release)),
  strategy: {
    ...specAndStatus(),
    prepareForCreate: (set) => ({ ...set, status: emptyStatus, metadata: { ...set.metadata, generation: 1 } }),
    validate: deferred('validateStatefulSetCreate'),
    warningsOnCreate: warnings,
    warningsOnUpdate: (set, old) => (set.spec === old.spec ? [] : warnings(set)),
    validateUpdate: deferred('validateStatefulSetUpdate'),
    validateStatusUpdate: deferred('validateStatefulSetStatus'),
  },
  printer: {
    columns: [nameColumn, column('Ready', 'Number of the pod with ready state'), ageColumn, ...containerColumns],
    row: ({ metadata, spec, status }, nowUs) => [
      metadata.name ?? '',
      `${status?.readyReplicas ?? 0}/${spec?.replicas ?? 0}`,
      ageOf(metadata.creationTimestamp, nowUs),
      ...containerCells(spec?.template.spec?.containers),
    ],
  },
  scale: { selector: (set) => selectorFromLabelSelector(set.spec?.selector).toString() },
});

/** Source: kubernetes v1.32 pkg/apis/apps/v1/defaults.go, SetDefaults_StatefulSet. */
function defaultSpec(spec: StatefulSetSpec, release?: Release): StatefulSetSpec {
  let result = fill(fillZero(spec, { podManagementPolicy: 'OrderedReady' }), {
    replicas: 1,
    revisionHistoryLimit: 10,
    updateStrategy: {},
  });
  result = changeField(result, 'updateStrategy', (strategy) => {
    const typed = fillZero(strategy, { type: 'RollingUpdate' });
    if (typed.type !== 'RollingUpdate') return typed;
    return changeField(fill(typed, { rollingUpdate: {} }), 'rollingUpdate', (rolling) =>
      fill(rolling, { partition: 0, ...(release?.has('MaxUnavailableStatefulSet') && { maxUnavailable: 1 }) }),
    );
  });
  result = changeField(
    fill(result, { persistentVolumeClaimRetentionPolicy: {} }),
    'persistentVolumeClaimRetentionPolicy',
    (policy) => fillZero(policy, { whenDeleted: 'Retain', whenScaled: 'Retain' }),
  );
  result = changeField(result, 'volumeClaimTemplates', (claims) => mapSame(claims, defaultClaim));
  return withDefaultTemplate(result, release);
}

function defaultClaim(claim: PersistentVolumeClaim): PersistentVolumeClaim {
  const typed = fillZero(claim, { apiVersion: 'v1', kind: 'PersistentVolumeClaim' });
  const result = changeField(fill(typed, { status: { phase: 'Pending' } }), 'spec', defaultClaimSpec);
  if (result.metadata?.creationTimestamp !== undefined) return result;
  return { ...result, metadata: { creationTimestamp: null as unknown as string, ...result.metadata } };
}

/** Source: kubernetes v1.32 pkg/registry/apps/statefulset/strategy.go, WarningsOnCreate. */
function warnings(set: Typed<StatefulSet>): string[] {
  const forever =
    (set.spec?.revisionHistoryLimit ?? 0) < 0
      ? ['spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended']
      : [];
  const claims = (set.spec?.volumeClaimTemplates ?? []).flatMap((claim, i) =>
    claimSpecWarnings(claim.spec, at.child('volumeClaimTemplates').index(i).child('Spec')),
  );
  return [...podWarnings(set.spec?.template, 'spec.template'), ...claims, ...forever];
}

export const at = path('spec');

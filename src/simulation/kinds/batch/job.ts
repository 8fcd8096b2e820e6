import type { Job, JobSpec, PodFailurePolicyRule } from 'kubernetes-types/batch/v1.d.ts';
import { humanDuration, parseTime } from '../../apimachinery/time.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import type { Release } from '../../versions/index.ts';
import { ageOf } from '../age.ts';
import { ageColumn, column, containerCells, containerColumns, nameColumn, wideColumn } from '../columns.ts';
import { withDefaultTemplate } from '../core/pod/defaults.ts';
import { generatedNameWarnings } from '../core/pod/warnings.ts';
import { declareKind } from '../declare.ts';
import { changeField, fill, mapSame, withField } from '../fill.ts';
import { selectorText } from '../label-validation.ts';
import { specAndStatus } from '../strategies.ts';
import { jobSpecWarnings } from './job-warnings.ts';
import { deferred } from '../lazy.ts';

/** Source: kubernetes v1.32 pkg/registry/batch/job/strategy.go; pkg/printers/internalversion/printers.go, printJob. */
export const jobKind = declareKind<Typed<Job>>({
  group: 'batch',
  version: 'v1',
  kind: 'Job',
  resource: 'jobs',
  shortNames: [],
  categories: ['all'],
  namespaced: true,
  subresources: ['status'],
  etcdPrefix: 'jobs',
  default: (job, release) => changeField(fill(job, { status: {} }), 'spec', (spec) => defaultJobSpec(spec, release)),
  strategy: {
    ...specAndStatus(),
    prepareForCreate: (job) => selectOwnPods({ ...job, status: {}, metadata: { ...job.metadata, generation: 1 } }),
    validate: deferred('validateJob'),
    warningsOnCreate: (job) => [
      ...generatedNameWarnings(job.metadata.name ?? ''),
      ...jobSpecWarnings(job.spec, 'spec'),
    ],
    warningsOnUpdate: (job, old) => (job.spec === old.spec ? [] : jobSpecWarnings(job.spec, 'spec')),
    validateUpdate: deferred('validateJobUpdate'),
    defaultGarbageCollectionPolicy: 'background',
    selectableFields: (job) => ({ 'status.successful': String(job.status?.succeeded ?? 0) }),
  },
  printer: {
    columns: [
      nameColumn,
      column('Status', 'Status of the job.'),
      column(
        'Completions',
        'completions specifies the desired number of successfully finished pods the job should be run with.',
      ),
      column('Duration', 'Time required to complete the job.'),
      ageColumn,
      ...containerColumns,
      wideColumn('Selector', 'A label query over pods that should match the pod count.'),
    ],
    row: (job, nowUs) => [
      job.metadata.name ?? '',
      statusText(job),
      completionText(job),
      durationText(job, nowUs),
      ageOf(job.metadata.creationTimestamp, nowUs),
      ...containerCells(job.spec?.template.spec?.containers),
      selectorText(job.spec?.selector),
    ],
  },
});

/** Source: kubernetes v1.32 pkg/apis/batch/v1/defaults.go, SetDefaults_Job. */
export function defaultJobSpec(spec: JobSpec, release?: Release): JobSpec {
  const once = spec.completions == null && spec.parallelism == null ? fill(spec, { completions: 1 }) : spec;
  const replacement = spec.podFailurePolicy ? 'Failed' : 'TerminatingOrFailed';
  const result = fill(once, {
    parallelism: 1,
    backoffLimit: spec.backoffLimitPerIndex == null ? 6 : 2_147_483_647,
    completionMode: 'NonIndexed',
    suspend: false,
    manualSelector: false,
    podReplacementPolicy: replacement,
  });
  const judged = changeField(result, 'podFailurePolicy', (policy) =>
    changeField(policy, 'rules', (rules) => mapSame(rules, defaultRule)),
  );
  return withDefaultTemplate(judged, release);
}

/** An onPodConditions pattern's status defaults to True. */
const defaultRule = (rule: PodFailurePolicyRule): PodFailurePolicyRule =>
  changeField(rule, 'onPodConditions', (patterns) =>
    mapSame(patterns, (pattern) => (pattern.status ? pattern : { ...pattern, status: 'True' })),
  );

const controllerUid = 'batch.kubernetes.io/controller-uid';
const jobName = 'batch.kubernetes.io/job-name';
const LABEL_VALUE_MAX = 63;

/**
 * Generates a selector from the Job's uid, unless manualSelector is set. Values that the user set are kept for
 * validation to check. Source: kubernetes v1.32 pkg/registry/batch/job/strategy.go, generateSelector.
 */
function selectOwnPods(job: Typed<Job>): Typed<Job> {
  const { spec, metadata } = job;
  if (!spec || spec.manualSelector === true) return job;
  const [uid, name] = [metadata.uid ?? '', metadata.name ?? ''];
  const own = { [controllerUid]: uid, [jobName]: name, 'controller-uid': uid, 'job-name': name };
  const { metadata: given } = spec.template ?? {};
  const template = { ...spec.template, metadata: { ...given, labels: { ...own, ...given?.labels } } };
  // On every read, defaulting copies the template's labels to a Job that has none. A Job whose name is too long is
  // never stored, so this doesn't happen to it.
  const labelled =
    job.metadata.labels || name.length > LABEL_VALUE_MAX
      ? job
      : { ...job, metadata: { ...metadata, labels: template.metadata.labels } };
  const selector = { ...spec.selector, matchLabels: { [controllerUid]: uid, ...spec.selector?.matchLabels } };
  return withField(labelled, 'spec', { ...spec, template, selector });
}

function statusText(job: Typed<Job>): string {
  const has = (type: string) =>
    job.status?.conditions?.some((condition) => condition.type === type && condition.status === 'True') ?? false;
  if (has('Complete')) return 'Complete';
  if (has('Failed')) return 'Failed';
  if (job.metadata.deletionTimestamp) return 'Terminating';
  return ['Suspended', 'FailureTarget', 'SuccessCriteriaMet'].find(has) ?? 'Running';
}

function completionText(job: Job): string {
  const succeeded = job.status?.succeeded ?? 0;
  if (job.spec?.completions != null) return `${succeeded}/${job.spec.completions}`;
  const parallelism = job.spec?.parallelism ?? 0;
  return parallelism > 1 ? `${succeeded}/1 of ${parallelism}` : `${succeeded}/1`;
}

function durationText(job: Job, nowUs: number | undefined): string {
  const { startTime, completionTime } = job.status ?? {};
  if (!startTime) return '';
  return completionTime ? humanDuration(parseTime(completionTime) - parseTime(startTime)) : ageOf(startTime, nowUs);
}

import type { CronJob, CronJobSpec } from 'kubernetes-types/batch/v1.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { nameIsDNSSubdomain } from '../../apimachinery/object-name.ts';
import type { Release } from '../../versions/index.ts';
import { ageOf } from '../age.ts';
import { ageColumn, column, containerCells, containerColumns, nameColumn, orNone, wideColumn } from '../columns.ts';
import { withDefaultTemplate } from '../core/pod/defaults.ts';
import { generatedNameWarnings } from '../core/pod/warnings.ts';
import { declareKind } from '../declare.ts';
import { changeField, fill, fillZero } from '../fill.ts';
import { selectorText } from '../label-validation.ts';
import { specAndStatus } from '../strategies.ts';
import { jobSpecWarnings } from './job-warnings.ts';
import { deferred } from '../lazy.ts';

/** Source: kubernetes v1.32 pkg/registry/batch/cronjob/strategy.go; pkg/printers/internalversion/printers.go, printCronJob. */
export const cronJobKind = declareKind<Typed<CronJob>>({
  group: 'batch',
  version: 'v1',
  kind: 'CronJob',
  resource: 'cronjobs',
  shortNames: ['cj'],
  categories: ['all'],
  namespaced: true,
  subresources: ['status'],
  etcdPrefix: 'cronjobs',
  nameRule: nameIsDNSSubdomain,
  default: (job, release) => changeField(fill(job, { status: {} }), 'spec', (spec) => defaultSpec(spec, release)),
  strategy: {
    ...specAndStatus(),
    validate: (job, release) => [
      ...deferred('validateCronJob')(job, undefined, release),
      ...deferred('validateCronJobName')(job.metadata.name ?? ''),
    ],
    warningsOnCreate: (job) => [
      ...generatedNameWarnings(job.metadata.name ?? ''),
      ...jobSpecWarnings(job.spec?.jobTemplate?.spec, 'spec.jobTemplate.spec'),
    ],
    warningsOnUpdate: (job, old) =>
      job.spec === old.spec ? [] : jobSpecWarnings(job.spec?.jobTemplate?.spec, 'spec.jobTemplate.spec'),
    validateUpdate: (job, old, release) =>
      job.spec === old.spec ? [] : deferred('validateCronJob')(job, old.spec, release),
  },
  printer: {
    columns: [
      nameColumn,
      column('Schedule', 'The schedule in Cron format, see https://en.wikipedia.org/wiki/Cron.'),
      column('Timezone', 'The time zone name for the given schedule.'),
      column(
        'Suspend',
        'This flag tells the controller to suspend subsequent executions, it does not apply to already started executions.',
      ),
      column('Active', 'A list of pointers to currently running jobs.', 'integer'),
      column('Last Schedule', 'Information when was the last time the job was successfully scheduled.'),
      ageColumn,
      ...containerColumns,
      wideColumn('Selector', 'A label query over pods that should match the pod count.'),
    ],
    row: ({ metadata, spec, status }, nowUs) => [
      metadata.name ?? '',
      spec?.schedule ?? '',
      orNone(spec?.timeZone),
      spec?.suspend == null ? '<unset>' : spec.suspend ? 'True' : 'False',
      status?.active?.length ?? 0,
      status?.lastScheduleTime ? ageOf(status.lastScheduleTime, nowUs) : '<none>',
      ageOf(metadata.creationTimestamp, nowUs),
      ...containerCells(spec?.jobTemplate.spec?.template.spec?.containers),
      selectorText(spec?.jobTemplate.spec?.selector),
    ],
  },
});

/** Source: kubernetes v1.32 pkg/apis/batch/v1/defaults.go, SetDefaults_CronJob. */
function defaultSpec(spec: CronJobSpec, release?: Release): CronJobSpec {
  const result = fill(fillZero(spec, { concurrencyPolicy: 'Allow' }), {
    suspend: false,
    successfulJobsHistoryLimit: 3,
    failedJobsHistoryLimit: 1,
  });
  return changeField(result, 'jobTemplate', (template) => {
    const dated =
      template.metadata?.creationTimestamp === undefined
        ? { ...template, metadata: { creationTimestamp: null as unknown as string, ...template.metadata } }
        : template;
    return changeField(dated, 'spec', (job) => withDefaultTemplate(job, release));
  });
}

import type { CronJobStatus, Job } from 'kubernetes-types/batch/v1.d.ts';
import type { ObjectReference } from 'kubernetes-types/core/v1.d.ts';
import type { ScheduleReading } from '../../../../protocol/insides/readings.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import { httpTime } from '../../../apimachinery/http-time.ts';
import { isAlreadyExists, isNotFound } from '../../../apimachinery/status.ts';
import { formatTime, timeToUs, unixUs } from '../../../apimachinery/time.ts';
import { byController, CONTROLLER_INDEX, isFailure, referenceTo } from '../../../client-go/index.ts';
import type { Process } from '../../../engine/index.ts';
import type { SyncResult } from '../context.ts';
import { isNamespaceTerminating, textOf } from '../failures.ts';
import { isJobFinished, jobCondition, type JobObject } from '../job/objects.ts';
import { controllerRef } from '../pod-control.ts';
import { cronModule } from '../../../kinds/batch/lazy.ts';
import { type CronJobController, type CronJobObject, DELTA_US, MANY_MISSED, sinceUs } from './controller.ts';

const SCHEDULED_AT = 'batch.kubernetes.io/cronjob-scheduled-timestamp';

export function* syncCronJob(controller: CronJobController, key: string): Process<SyncResult> {
  const cron = controller.crons.store.get(key);
  if (!cron) return undefined;
  const own = [...controller.jobs.store.byIndex(CONTROLLER_INDEX, cron.metadata.uid!).values()];
  // Clean up first, so that no completion is reported for a Job that isn't kept.
  const deleted = yield* cleanUp(controller, cron, own);
  yield* warnOfStrangers(controller, cron, own);
  const reviewed = yield* reviewActive(controller, cron, own, deleted);
  const result =
    cron.metadata.deletionTimestamp || cron.spec!.suspend
      ? { status: reviewed }
      : yield* startIfDue(controller, key, cron, reviewed);
  if (!deepEqual(cron.status ?? {}, result.status)) {
    const reply = yield* controller.door.updateStatus({ ...cron, status: result.status });
    if (isFailure(reply) && !isNotFound(reply)) return textOf(reply);
  }
  return result.error;
}

/**
 * Warns about running Jobs that aren't in the active list even after a fresh read, so this controller didn't create
 * them. Source: syncCronJob.
 */
function* warnOfStrangers(
  controller: CronJobController,
  cron: CronJobObject,
  own: readonly JobObject[],
): Process<void> {
  const isListed = (one: CronJobObject, job: JobObject): boolean =>
    one.status?.active?.some(({ uid }) => uid === job.metadata.uid) ?? false;
  for (const job of own) {
    if (isJobFinished(job) || isListed(cron, job)) continue;
    const fresh = yield* controller.door.get(cron.metadata.namespace!, cron.metadata.name!);
    if (isFailure(fresh) || isListed(fresh, job)) continue;
    controller.recorder.event(
      cron,
      'Warning',
      'UnexpectedJob',
      `Saw a job that the controller did not create or forgot: ${job.metadata.name}`,
    );
  }
}

/** Removes finished and deleted Jobs from the active list. Source: syncCronJob. */
function* reviewActive(
  controller: CronJobController,
  cron: CronJobObject,
  own: readonly JobObject[],
  deleted: ReadonlySet<string>,
): Process<CronJobStatus> {
  const active: ObjectReference[] = [];
  for (const reference of cron.status?.active ?? []) {
    if (deleted.has(reference.uid!)) continue;
    const job = own.find((one) => one.metadata.uid === reference.uid);
    if (job ? !isJobFinished(job) : yield* isThere(controller, reference)) active.push(reference);
    else if (!job)
      controller.recorder.event(cron, 'Normal', 'MissingJob', `Active job went missing: ${reference.name}`);
    else
      controller.recorder.event(
        cron,
        'Normal',
        'SawCompletedJob',
        `Saw completed job: ${reference.name}, condition: ${jobCondition(job, 'Complete') ? 'Complete' : 'Failed'}`,
      );
  }
  const ends = own.filter((job) => jobCondition(job, 'Complete')).map(({ status }) => status?.completionTime ?? '');
  const lastSuccessfulTime = ends.reduce(
    (last, end) => (end > last ? end : last),
    cron.status?.lastSuccessfulTime ?? '',
  );
  return lean({ ...cron.status, active, ...(lastSuccessfulTime === '' ? {} : { lastSuccessfulTime }) });
}

/** Checks with the API server, because the Job may be too new for the informer's cache. */
function* isThere(controller: CronJobController, { namespace, name }: ObjectReference): Process<boolean> {
  return !isNotFound(yield* controller.jobDoor.get(namespace!, name!));
}

function* startIfDue(
  controller: CronJobController,
  key: string,
  cron: CronJobObject,
  status: CronJobStatus,
): Process<{ status: CronJobStatus; error?: string }> {
  const { timeZone } = cron.spec!;
  const { parseSchedule } = yield* cronModule.load();
  const schedule = parseSchedule(cron.spec!.schedule, timeZone);
  if (!schedule && timeZone !== undefined && parseSchedule(cron.spec!.schedule)) {
    controller.recorder.event(
      cron,
      'Warning',
      'UnknownTimeZone',
      `invalid timeZone: "${timeZone}": unknown time zone ${timeZone}`,
    );
    return { status };
  }
  if (!schedule) {
    controller.recorder.event(cron, 'Warning', 'UnparseableSchedule', `unparseable schedule: "${cron.spec!.schedule}"`);
    return { status };
  }
  const nextUs = schedule.nextUs(controller.mostRecent(cron, schedule, false).dueUs ?? sinceUs(cron));
  if (nextUs === undefined) {
    controller.recorder.event(
      cron,
      'Warning',
      'InvalidSchedule',
      `invalid schedule: ${cron.spec!.schedule} : time difference between two schedules is less than 1 second`,
    );
    return { status };
  }
  controller.queue.addAfter(key, nextUs - controller.context.nowUs + DELTA_US);
  controller.context.self.report((): ScheduleReading => {
    const dueUs = [nextUs, schedule.nextUs(nextUs)].filter((us) => us !== undefined);
    return { type: 'schedule', about: `cronjobs/${key}`, uid: cron.metadata.uid!, part: 'schedule', dueUs };
  });
  const { dueUs, missed } = controller.mostRecent(cron, schedule, true);
  if (missed > MANY_MISSED)
    controller.recorder.event(
      cron,
      'Warning',
      'TooManyMissedTimes',
      'too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew',
    );
  if (dueUs === undefined || isTooLate(controller, cron, dueUs) || timeToUs(status.lastScheduleTime) === dueUs)
    return { status };
  const active = status.active ?? [];
  if (cron.spec!.concurrencyPolicy === 'Forbid' && active.length > 0) {
    controller.recorder.event(
      cron,
      'Normal',
      'JobAlreadyActive',
      'Not starting job because prior execution is running and concurrency policy is Forbid',
    );
    controller.context.why('cronjob.skipped', `cronjobs/${key}`, { cronjob: cron.metadata.name!, reason: 'Forbid' });
    return { status };
  }
  const kept = cron.spec!.concurrencyPolicy === 'Replace' ? yield* deleteActive(controller, cron, active) : active;
  return yield* start(controller, key, cron, { ...status, active: kept }, dueUs);
}

function* start(
  controller: CronJobController,
  key: string,
  cron: CronJobObject,
  status: CronJobStatus,
  dueUs: number,
): Process<{ status: CronJobStatus; error?: string }> {
  const wanted = jobOf(cron, dueUs);
  const reply = yield* controller.jobDoor.create(wanted);
  if (isAlreadyExists(reply)) return yield* takeOver(controller, cron, wanted, status, dueUs);
  if (isFailure(reply)) {
    if (isNamespaceTerminating(reply)) return { status: lean(status) };
    controller.recorder.event(cron, 'Warning', 'FailedCreate', `Error creating job: ${textOf(reply)}`);
    return { status: lean(status), error: textOf(reply) };
  }
  controller.recorder.event(cron, 'Normal', 'SuccessfulCreate', `Created job ${reply.metadata.name}`);
  controller.context.why('cronjob.started', `cronjobs/${key}`, {
    cronjob: cron.metadata.name!,
    job: reply.metadata.name!,
  });
  controller.context.note(key, reply.metadata.name!);
  return { status: withStarted(status, reply, dueUs) };
}

/** Takes over an existing Job with this name if a previous controller created it but didn't update the status. */
function* takeOver(
  controller: CronJobController,
  cron: CronJobObject,
  { metadata }: JobObject,
  status: CronJobStatus,
  dueUs: number,
): Process<{ status: CronJobStatus; error?: string }> {
  const job = yield* controller.jobDoor.get(metadata.namespace!, metadata.name!);
  if (isFailure(job)) return { status: lean(status), error: textOf(job) };
  const isOurs =
    byController(job)[0] === cron.metadata.uid && !status.active?.some(({ uid }) => uid === job.metadata.uid);
  return { status: isOurs ? withStarted(status, job, dueUs) : lean(status) };
}

function isTooLate(controller: CronJobController, cron: CronJobObject, dueUs: number): boolean {
  const deadline = cron.spec!.startingDeadlineSeconds;
  if (deadline == null || dueUs + deadline * 1_000_000 >= controller.context.nowUs) return false;
  controller.recorder.event(
    cron,
    'Warning',
    'MissSchedule',
    `Missed scheduled time to start a job: ${httpTime(formatTime(dueUs))}`,
  );
  return true;
}

function* deleteActive(
  controller: CronJobController,
  cron: CronJobObject,
  active: NonNullable<CronJobStatus['active']>,
): Process<NonNullable<CronJobStatus['active']>> {
  for (const { namespace, name } of active) yield* deleteJob(controller, cron, namespace!, name!);
  return [];
}

function* deleteJob(
  controller: CronJobController,
  cron: CronJobObject,
  namespace: string,
  name: string,
): Process<void> {
  const reply = yield* controller.jobDoor.delete(namespace, name, { query: { propagationPolicy: 'Background' } });
  if (!isFailure(reply)) controller.recorder.event(cron, 'Normal', 'SuccessfulDelete', `Deleted job ${name}`);
  else if (!isNotFound(reply))
    controller.recorder.event(cron, 'Warning', 'FailedDelete', `Deleted job: ${textOf(reply)}`);
}

/** Deletes finished Jobs beyond the history limits and returns their UIDs. Source: cleanupFinishedJobs. */
function* cleanUp(
  controller: CronJobController,
  cron: CronJobObject,
  own: readonly JobObject[],
): Process<ReadonlySet<string>> {
  const deleted = new Set<string>();
  const limits = [
    ['Complete', cron.spec!.successfulJobsHistoryLimit ?? 3],
    ['Failed', cron.spec!.failedJobsHistoryLimit ?? 1],
  ] as const;
  for (const [type, limit] of limits) {
    const ended = own
      .filter((job) => jobCondition(job, type) && !job.metadata.deletionTimestamp)
      .sort((a, b) => startUs(a) - startUs(b) || (a.metadata.name! < b.metadata.name! ? -1 : 1));
    for (const job of ended.slice(0, Math.max(0, ended.length - limit))) {
      yield* deleteJob(controller, cron, job.metadata.namespace!, job.metadata.name!);
      deleted.add(job.metadata.uid!);
    }
  }
  return deleted;
}
const startUs = (job: JobObject): number => timeToUs(job.status?.startTime) ?? 0;

/**
 * Builds a Job that's named after its scheduled minute, so that a run can't be created twice. Source: utils.go,
 * getJobFromTemplate2.
 */
function jobOf(cron: CronJobObject, dueUs: number): JobObject {
  const template = cron.spec!.jobTemplate;
  const minutes = Math.floor(unixUs(dueUs) / 60_000_000);
  const scheduledAt = cronModule.get().zonedTime(dueUs, cron.spec!.timeZone);
  const annotations = { ...template.metadata?.annotations, [SCHEDULED_AT]: scheduledAt };
  const { namespace, name } = cron.metadata;
  const labels = template.metadata?.labels ? { labels: template.metadata.labels } : {};
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: `${name}-${minutes}`, namespace, ...labels, annotations, ownerReferences: [controllerRef(cron)] },
    spec: template.spec as Job['spec'],
  };
}

const withStarted = (status: CronJobStatus, job: JobObject, dueUs: number): CronJobStatus => ({
  ...status,
  active: [...(status.active ?? []), referenceTo(job)],
  lastScheduleTime: formatTime(dueUs),
});

function lean(status: CronJobStatus): CronJobStatus {
  const { active, ...rest } = status;
  return active && active.length > 0 ? status : rest;
}

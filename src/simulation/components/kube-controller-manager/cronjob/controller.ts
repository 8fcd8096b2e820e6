import type { CronJob, CronJobStatus, Job } from 'kubernetes-types/batch/v1.d.ts';
import type { ObjectReference } from 'kubernetes-types/core/v1.d.ts';
import type { ScheduleReading } from '../../../../protocol/insides/readings.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import { httpTime } from '../../../apimachinery/http-time.ts';
import { objectKey, type Typed } from '../../../apimachinery/meta.ts';
import { isAlreadyExists, isNotFound } from '../../../apimachinery/status.ts';
import { formatTime, timeToUs, unixUs } from '../../../apimachinery/time.ts';
import {
  byController,
  CONTROLLER_INDEX,
  type EventRecorder,
  isFailure,
  referenceTo,
  type ResourceClient,
  type SharedInformer,
  type Workqueue,
} from '../../../client-go/index.ts';
import { cronJobs, jobs } from '../../../client-go/resources.ts';
import type { Process } from '../../../engine/index.ts';
import type { ControllerContext, SyncResult } from '../context.ts';
import { isNamespaceTerminating, textOf } from '../failures.ts';
import { isJobFinished, jobCondition, type JobObject } from '../job/objects.ts';
import { controllerRef } from '../pod-control.ts';
import type { CronSchedule } from '../../../kinds/batch/cron.ts';
import { cronModule } from '../../../kinds/batch/lazy.ts';

type CronJobObject = Typed<CronJob>;

const WORKERS = 5;
/** Schedules use whole minutes. This delay ensures that the sync runs after the scheduled time. */
const DELTA_US = 100_000;
const MANY_MISSED = 100;
const SCHEDULED_AT = 'batch.kubernetes.io/cronjob-scheduled-timestamp';

/** Creates Jobs on a schedule. Source: kubernetes v1.32 pkg/controller/cronjob/cronjob_controllerv2.go. */
export class CronJobController {
  private readonly crons: SharedInformer<CronJobObject>;
  private readonly jobs: SharedInformer<JobObject>;
  private readonly queue: Workqueue;
  private readonly recorder: EventRecorder;
  private readonly door: ResourceClient<CronJobObject>;
  private readonly jobDoor: ResourceClient<JobObject>;
  private readonly context: ControllerContext;

  constructor(context: ControllerContext) {
    this.context = context;
    this.crons = context.informer(cronJobs);
    this.jobs = context.informer(jobs);
    this.jobs.addIndex(CONTROLLER_INDEX, byController);
    this.queue = context.queue('cronjob');
    this.recorder = context.recorder('cronjob-controller');
    this.door = context.client.resource(cronJobs);
    this.jobDoor = context.client.resource(jobs);
    const enqueue = (cron: CronJobObject): void => this.queue.add(objectKey(cron));
    this.crons.addHandler({
      onAdd: enqueue,
      onUpdate: (old, cron) => (hasSameSchedule(old, cron) ? enqueue(cron) : this.rescheduled(cron)),
      onDelete: enqueue,
    });
    const jobSeen = (job: JobObject): void => {
      const owner = job.metadata.ownerReferences?.find((reference) => reference.controller === true);
      if (owner?.kind === 'CronJob') this.queue.add(`${job.metadata.namespace}/${owner.name}`);
    };
    this.jobs.addHandler({ onAdd: jobSeen, onUpdate: (_old, job) => jobSeen(job), onDelete: jobSeen });
    context.work(this.queue, WORKERS, (key) => this.sync(key));
  }

  /**
   * After a schedule change, the CronJob is requeued for its next due time. Past runs aren't made up. Source:
   * updateCronJob.
   */
  private rescheduled(cron: CronJobObject): void {
    const { schedule: line, timeZone } = cron.spec!;
    const schedule = cronModule.get().parseSchedule(line, timeZone);
    const nextUs = schedule?.nextUs(this.mostRecent(cron, schedule, false).dueUs ?? sinceUs(cron));
    this.queue.addAfter(objectKey(cron), nextUs === undefined ? 0 : nextUs - this.context.nowUs + DELTA_US);
  }

  private *sync(key: string): Process<SyncResult> {
    const cron = this.crons.store.get(key);
    if (!cron) return undefined;
    const own = [...this.jobs.store.byIndex(CONTROLLER_INDEX, cron.metadata.uid!).values()];
    // Clean up first, so that no completion is reported for a Job that isn't kept.
    const deleted = yield* this.cleanUp(cron, own);
    yield* this.warnOfStrangers(cron, own);
    const reviewed = yield* this.reviewActive(cron, own, deleted);
    const result =
      cron.metadata.deletionTimestamp || cron.spec!.suspend
        ? { status: reviewed }
        : yield* this.startIfDue(key, cron, reviewed);
    if (!deepEqual(cron.status ?? {}, result.status)) {
      const reply = yield* this.door.updateStatus({ ...cron, status: result.status });
      if (isFailure(reply) && !isNotFound(reply)) return textOf(reply);
    }
    return result.error;
  }

  /**
   * Warns about running Jobs that aren't in the active list even after a fresh read, so this controller didn't create
   * them. Source: syncCronJob.
   */
  private *warnOfStrangers(cron: CronJobObject, own: readonly JobObject[]): Process<void> {
    const isListed = (one: CronJobObject, job: JobObject): boolean =>
      one.status?.active?.some(({ uid }) => uid === job.metadata.uid) ?? false;
    for (const job of own) {
      if (isJobFinished(job) || isListed(cron, job)) continue;
      const fresh = yield* this.door.get(cron.metadata.namespace!, cron.metadata.name!);
      if (isFailure(fresh) || isListed(fresh, job)) continue;
      this.recorder.event(
        cron,
        'Warning',
        'UnexpectedJob',
        `Saw a job that the controller did not create or forgot: ${job.metadata.name}`,
      );
    }
  }

  /** Removes finished and deleted Jobs from the active list. Source: syncCronJob. */
  private *reviewActive(
    cron: CronJobObject,
    own: readonly JobObject[],
    deleted: ReadonlySet<string>,
  ): Process<CronJobStatus> {
    const active: ObjectReference[] = [];
    for (const reference of cron.status?.active ?? []) {
      if (deleted.has(reference.uid!)) continue;
      const job = own.find((one) => one.metadata.uid === reference.uid);
      if (job ? !isJobFinished(job) : yield* this.isThere(reference)) active.push(reference);
      else if (!job) this.recorder.event(cron, 'Normal', 'MissingJob', `Active job went missing: ${reference.name}`);
      else
        this.recorder.event(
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
  private *isThere({ namespace, name }: ObjectReference): Process<boolean> {
    return !isNotFound(yield* this.jobDoor.get(namespace!, name!));
  }

  private *startIfDue(
    key: string,
    cron: CronJobObject,
    status: CronJobStatus,
  ): Process<{ status: CronJobStatus; error?: string }> {
    const { timeZone } = cron.spec!;
    const { parseSchedule } = yield* cronModule.load();
    const schedule = parseSchedule(cron.spec!.schedule, timeZone);
    if (!schedule && timeZone !== undefined && parseSchedule(cron.spec!.schedule)) {
      this.recorder.event(
        cron,
        'Warning',
        'UnknownTimeZone',
        `invalid timeZone: "${timeZone}": unknown time zone ${timeZone}`,
      );
      return { status };
    }
    if (!schedule) {
      this.recorder.event(cron, 'Warning', 'UnparseableSchedule', `unparseable schedule: "${cron.spec!.schedule}"`);
      return { status };
    }
    const nextUs = schedule.nextUs(this.mostRecent(cron, schedule, false).dueUs ?? sinceUs(cron));
    if (nextUs === undefined) {
      this.recorder.event(
        cron,
        'Warning',
        'InvalidSchedule',
        `invalid schedule: ${cron.spec!.schedule} : time difference between two schedules is less than 1 second`,
      );
      return { status };
    }
    this.queue.addAfter(key, nextUs - this.context.nowUs + DELTA_US);
    this.context.self.report((): ScheduleReading => {
      const dueUs = [nextUs, schedule.nextUs(nextUs)].filter((us) => us !== undefined);
      return { type: 'schedule', about: `cronjobs/${key}`, uid: cron.metadata.uid!, part: 'schedule', dueUs };
    });
    const { dueUs, missed } = this.mostRecent(cron, schedule, true);
    if (missed > MANY_MISSED)
      this.recorder.event(
        cron,
        'Warning',
        'TooManyMissedTimes',
        'too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew',
      );
    if (dueUs === undefined || this.isTooLate(cron, dueUs) || timeToUs(status.lastScheduleTime) === dueUs)
      return { status };
    const active = status.active ?? [];
    if (cron.spec!.concurrencyPolicy === 'Forbid' && active.length > 0) {
      this.recorder.event(
        cron,
        'Normal',
        'JobAlreadyActive',
        'Not starting job because prior execution is running and concurrency policy is Forbid',
      );
      this.context.why('cronjob.skipped', `cronjobs/${key}`, { cronjob: cron.metadata.name!, reason: 'Forbid' });
      return { status };
    }
    const kept = cron.spec!.concurrencyPolicy === 'Replace' ? yield* this.deleteActive(cron, active) : active;
    return yield* this.start(key, cron, { ...status, active: kept }, dueUs);
  }

  private *start(
    key: string,
    cron: CronJobObject,
    status: CronJobStatus,
    dueUs: number,
  ): Process<{ status: CronJobStatus; error?: string }> {
    const wanted = jobOf(cron, dueUs);
    const reply = yield* this.jobDoor.create(wanted);
    if (isAlreadyExists(reply)) return yield* this.takeOver(cron, wanted, status, dueUs);
    if (isFailure(reply)) {
      if (isNamespaceTerminating(reply)) return { status: lean(status) };
      this.recorder.event(cron, 'Warning', 'FailedCreate', `Error creating job: ${textOf(reply)}`);
      return { status: lean(status), error: textOf(reply) };
    }
    this.recorder.event(cron, 'Normal', 'SuccessfulCreate', `Created job ${reply.metadata.name}`);
    this.context.why('cronjob.started', `cronjobs/${key}`, { cronjob: cron.metadata.name!, job: reply.metadata.name! });
    this.context.note(key, reply.metadata.name!);
    return { status: withStarted(status, reply, dueUs) };
  }

  /** Takes over an existing Job with this name if a previous controller created it but didn't update the status. */
  private *takeOver(
    cron: CronJobObject,
    { metadata }: JobObject,
    status: CronJobStatus,
    dueUs: number,
  ): Process<{ status: CronJobStatus; error?: string }> {
    const job = yield* this.jobDoor.get(metadata.namespace!, metadata.name!);
    if (isFailure(job)) return { status: lean(status), error: textOf(job) };
    const isOurs =
      byController(job)[0] === cron.metadata.uid && !status.active?.some(({ uid }) => uid === job.metadata.uid);
    return { status: isOurs ? withStarted(status, job, dueUs) : lean(status) };
  }

  /**
   * Returns the latest scheduled time since the last run (or the CronJob's creation), and how many were missed. Source:
   * kubernetes v1.32 pkg/controller/cronjob/utils.go, mostRecentScheduleTime.
   */
  private mostRecent(
    cron: CronJobObject,
    schedule: CronSchedule | undefined,
    heedsDeadline: boolean,
  ): { readonly dueUs: number | undefined; readonly missed: number } {
    const { nowUs } = this.context;
    const deadline = heedsDeadline ? cron.spec!.startingDeadlineSeconds : undefined;
    const fromUs = deadline == null ? sinceUs(cron) : Math.max(sinceUs(cron), nowUs - deadline * 1_000_000);
    let dueUs: number | undefined;
    let missed = 0;
    for (let us = schedule?.nextUs(fromUs); us !== undefined && us <= nowUs; us = schedule!.nextUs(us)) {
      dueUs = us;
      if (++missed > MANY_MISSED * 1000) break;
    }
    return { dueUs, missed };
  }

  private isTooLate(cron: CronJobObject, dueUs: number): boolean {
    const deadline = cron.spec!.startingDeadlineSeconds;
    if (deadline == null || dueUs + deadline * 1_000_000 >= this.context.nowUs) return false;
    this.recorder.event(
      cron,
      'Warning',
      'MissSchedule',
      `Missed scheduled time to start a job: ${httpTime(formatTime(dueUs))}`,
    );
    return true;
  }

  private *deleteActive(
    cron: CronJobObject,
    active: NonNullable<CronJobStatus['active']>,
  ): Process<NonNullable<CronJobStatus['active']>> {
    for (const { namespace, name } of active) yield* this.deleteJob(cron, namespace!, name!);
    return [];
  }

  private *deleteJob(cron: CronJobObject, namespace: string, name: string): Process<void> {
    const reply = yield* this.jobDoor.delete(namespace, name, { query: { propagationPolicy: 'Background' } });
    if (!isFailure(reply)) this.recorder.event(cron, 'Normal', 'SuccessfulDelete', `Deleted job ${name}`);
    else if (!isNotFound(reply)) this.recorder.event(cron, 'Warning', 'FailedDelete', `Deleted job: ${textOf(reply)}`);
  }

  /** Deletes finished Jobs beyond the history limits and returns their UIDs. Source: cleanupFinishedJobs. */
  private *cleanUp(cron: CronJobObject, own: readonly JobObject[]): Process<ReadonlySet<string>> {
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
        yield* this.deleteJob(cron, job.metadata.namespace!, job.metadata.name!);
        deleted.add(job.metadata.uid!);
      }
    }
    return deleted;
  }
}

const hasSameSchedule = (old: CronJobObject, cron: CronJobObject): boolean =>
  old.spec!.schedule === cron.spec!.schedule && old.spec!.timeZone === cron.spec!.timeZone;
const sinceUs = ({ status, metadata }: CronJobObject): number =>
  timeToUs(status?.lastScheduleTime) ?? timeToUs(metadata.creationTimestamp)!;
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

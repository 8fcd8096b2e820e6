import type { CronJob } from 'kubernetes-types/batch/v1.d.ts';
import { objectKey, type Typed } from '../../../apimachinery/meta.ts';
import { timeToUs } from '../../../apimachinery/time.ts';
import { byController, CONTROLLER_INDEX } from '../../../client-go/index.ts';
import { cronJobs, jobs } from '../../../client-go/resources.ts';
import { type ControllerContext, Controller } from '../context.ts';
import type { JobObject } from '../job/objects.ts';
import type { CronSchedule } from '../../../kinds/batch/cron.ts';
import { cronModule } from '../../../kinds/batch/lazy.ts';
import { controllersModule } from '../lazy.ts';

export type CronJobObject = Typed<CronJob>;

const WORKERS = 5;
/** Schedules use whole minutes. This delay ensures that the sync runs after the scheduled time. */
export const DELTA_US = 100_000;
export const MANY_MISSED = 100;

/** Creates Jobs on a schedule. Source: kubernetes v1.32 pkg/controller/cronjob/cronjob_controllerv2.go. */
export class CronJobController extends Controller {
  readonly crons = this.context.informer(cronJobs);
  readonly jobs = this.context.informer(jobs);
  readonly queue = this.context.queue('cronjob');
  readonly recorder = this.context.recorder('cronjob-controller');
  readonly door = this.context.client.resource(cronJobs);
  readonly jobDoor = this.context.client.resource(jobs);

  constructor(context: ControllerContext) {
    super(context);
    this.jobs.addIndex(CONTROLLER_INDEX, byController);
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
    this.jobs.onChange(jobSeen);
    context.work(this.queue, WORKERS, (key) => controllersModule.run(({ syncCronJob }) => syncCronJob(this, key)));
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

  /**
   * Returns the latest scheduled time since the last run (or the CronJob's creation), and how many were missed. Source:
   * kubernetes v1.32 pkg/controller/cronjob/utils.go, mostRecentScheduleTime.
   */
  mostRecent(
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
}

const hasSameSchedule = (old: CronJobObject, cron: CronJobObject): boolean =>
  old.spec!.schedule === cron.spec!.schedule && old.spec!.timeZone === cron.spec!.timeZone;
export const sinceUs = ({ status, metadata }: CronJobObject): number =>
  timeToUs(status?.lastScheduleTime) ?? timeToUs(metadata.creationTimestamp)!;

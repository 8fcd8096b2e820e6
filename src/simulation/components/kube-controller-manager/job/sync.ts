import type { JobCondition, JobStatus } from 'kubernetes-types/batch/v1.d.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import { objectKey } from '../../../apimachinery/meta.ts';
import { isNotFound } from '../../../apimachinery/status.ts';
import { formatTime } from '../../../apimachinery/time.ts';
import { isFailure } from '../../../client-go/index.ts';
import { type Process, runAll } from '../../../engine/index.ts';
import { claimAll } from '../adoption.ts';
import { slowStartBatch } from '../batch.ts';
import type { SyncResult } from '../context.ts';
import { textOf } from '../failures.ts';
import type { PodObject } from '../pod-state.ts';
import { firstPending, formatIndexes } from './indexes.ts';
import { indexOf, isIndexed, isJobFinished, isTracked, jobCondition, type JobObject, TRACKING } from './objects.ts';
import { jobPod } from './pod.ts';
import { podsForRemoval } from './removal.ts';
import {
  type Backoff,
  backoffRemainingUs,
  deadlineOf,
  indexBackoffRemainingUs,
  type JobView,
  nextBackoff,
  type JobVerdict,
  verdictOn,
  viewJob,
  wantedActive,
  verdictFromConditions,
} from './verdict.ts';
import type { JobController } from './controller.ts';

const MAX_PER_SYNC = 500;

export function* syncJob(controller: JobController, key: string): Process<SyncResult> {
  const job = controller.jobs.store.get(key);
  if (!job) {
    controller.expectations.forget(key);
    controller.backoffs.delete(key);
    return undefined;
  }
  const { managedBy } = job.spec as { managedBy?: string };
  if (managedBy !== undefined && managedBy !== 'kubernetes.io/job-controller') return undefined;
  const pods = yield* claimPods(controller, job);
  if (typeof pods === 'string') return pods;
  if (isJobFinished(job)) return yield* releasePods(controller, pods.filter(isTracked));
  return yield* advance(controller, key, job, pods);
}

function* claimPods(controller: JobController, job: JobObject): Process<PodObject[] | string> {
  const owned = [...controller.pods.of(job.metadata.uid!).values()];
  const orphans = [...controller.pods.orphans(job.metadata.namespace ?? '').values()];
  const claims = { owner: job, selector: job.spec!.selector!, owners: controller.door, objects: controller.podClient };
  return yield* claimAll(claims, owned, orphans);
}

/** Syncs a Job that hasn't finished. Source: job_controller.go, syncJob. */
function* advance(
  controller: JobController,
  key: string,
  job: JobObject,
  pods: readonly PodObject[],
): Process<SyncResult> {
  const { nowUs } = controller.context;
  const view = viewJob(job, pods);
  const backoff = nextBackoff(controller.backoffs.get(key) ?? { failures: 0, lastUs: 0 }, view, nowUs);
  const timed = { ...job, status: { ...job.status, startTime: startTimeOf(controller, job) } };
  const verdict = verdictFromConditions(job) ?? verdictOn(timed, view, nowUs);
  const satisfied = controller.expectations.satisfied(key);
  let change: Change = { delta: 0 };
  if (verdict) change = yield* deleteActive(controller, job, view.active, verdict.type === 'Complete');
  else if (satisfied && !job.metadata.deletionTimestamp) change = yield* manage(controller, key, timed, view, backoff);
  const deadlineUs = deadlineOf(timed);
  if (!verdict && deadlineUs !== undefined) controller.queue.addAfter(key, Math.max(0, deadlineUs - nowUs));
  const error = yield* track(controller, key, timed, view, verdict, change.delta);
  if (error === undefined) controller.backoffs.set(key, backoff);
  return error ?? change.error;
}

/** A resumed Job gets a new start time, which also resets its deadline. */
function startTimeOf(controller: JobController, job: JobObject): string | undefined {
  if (job.spec!.suspend) return job.status?.startTime;
  const isResumed = jobCondition(job, 'Suspended') !== undefined;
  return (isResumed ? undefined : job.status?.startTime) ?? formatTime(controller.context.nowUs);
}

/** Source: job_controller.go, manageJob. */
function* manage(
  controller: JobController,
  key: string,
  job: JobObject,
  view: JobView,
  backoff: Backoff,
): Process<Change> {
  const wanted = wantedActive(job, view);
  const active = view.active.length;
  const surplus = podsForRemoval(job, view.active, active - wanted);
  if (surplus.length > 0) return yield* deleteActive(controller, job, surplus.slice(0, MAX_PER_SYNC), true);
  const occupied = job.spec!.podReplacementPolicy === 'Failed' ? active + view.terminating : active;
  const missing = Math.min(wanted - occupied, MAX_PER_SYNC);
  if (missing <= 0 || job.spec!.suspend) return { delta: 0 };
  if (view.failedIndexes) return yield* createForIndexes(controller, key, job, view, missing);
  const waitUs = backoffRemainingUs(backoff, controller.context.nowUs);
  if (waitUs > 0) {
    controller.queue.addAfter(key, waitUs);
    controller.context.why('job.backoff', `jobs/${key}`, {
      job: job.metadata.name!,
      failures: backoff.failures,
      seconds: Math.ceil(waitUs / 1_000_000),
    });
    return { delta: 0 };
  }
  return yield* createPods(controller, key, job, view, missing);
}

function* createPods(
  controller: JobController,
  key: string,
  job: JobObject,
  view: JobView,
  missing: number,
): Process<Change> {
  const taken = new Set(view.active.map(indexOf));
  const indexes = isIndexed(job)
    ? firstPending(job.spec!.completions ?? 0, view.succeededIndexes, taken, missing)
    : undefined;
  return yield* createAll(controller, key, job, view, indexes ?? Array<undefined>(missing).fill(undefined));
}

/**
 * Each index has its own backoff, so a waiting index doesn't block the others. Source:
 * getPodCreationInfoForIndependentIndexes.
 */
function* createForIndexes(
  controller: JobController,
  key: string,
  job: JobObject,
  view: JobView,
  missing: number,
): Process<Change> {
  const { nowUs } = controller.context;
  const taken = new Set([...view.active.map(indexOf), ...view.failedIndexes!]);
  const pending = firstPending(job.spec!.completions ?? 0, view.succeededIndexes, taken, missing);
  const waits = new Map(pending.map((index) => [index, indexBackoffRemainingUs(view.replaceable.get(index), nowUs)]));
  const soonestUs = Math.min(...[...waits.values()].filter((waitUs) => waitUs > 0));
  if (soonestUs !== Infinity) controller.queue.addAfter(key, soonestUs);
  return yield* createAll(
    controller,
    key,
    job,
    view,
    pending.filter((index) => waits.get(index) === 0),
  );
}

function* createAll(
  controller: JobController,
  key: string,
  job: JobObject,
  view: JobView,
  indexes: (number | undefined)[],
): Process<Change> {
  const count = indexes.length;
  if (count === 0) return { delta: 0 };
  controller.expectations.expectCreations(key, count);
  const result = yield* slowStartBatch(controller.context.self, count, () =>
    createPod(controller, job, view, indexes.shift()),
  );
  controller.expectations.creationObserved(key, count - result.successes);
  controller.context.note(key, `+${result.successes}`);
  return { delta: result.successes, error: result.error };
}

function* createPod(
  controller: JobController,
  job: JobObject,
  view: JobView,
  index: number | undefined,
): Process<string | undefined> {
  const created = yield* controller.podControl.create(
    jobPod(job, index, index === undefined ? undefined : view.replaceable.get(index)),
    job,
  );
  if (created.pod)
    controller.context.why('job.created-pod', `pods/${objectKey(created.pod)}`, {
      pod: created.pod.metadata.name!,
      job: job.metadata.name!,
      ...(index === undefined ? {} : { index }),
    });
  return created.terminating ? undefined : created.error;
}

/**
 * Deletes active pods. Excess pods aren't failures, so their finalizer is removed first (`letGo`). A failed Job's
 * remaining pods are counted. Source: deleteJobPods, deleteActivePods.
 */
function* deleteActive(
  controller: JobController,
  job: JobObject,
  pods: readonly PodObject[],
  letGo: boolean,
): Process<Change> {
  if (pods.length === 0) return { delta: 0 };
  const results = yield* runAll(
    controller.context.self,
    pods.map((pod) => deletePod(controller, job, pod, letGo)),
  );
  const error = results.find((one) => one !== undefined);
  return { delta: -results.filter((one) => one === undefined).length, error };
}

function* deletePod(
  controller: JobController,
  job: JobObject,
  pod: PodObject,
  letGo: boolean,
): Process<string | undefined> {
  const refused = yield* releasePods(
    controller,
    [pod].filter((one) => letGo && isTracked(one)),
  );
  if (refused !== undefined) return refused;
  return (yield* controller.podControl.delete(pod, job)).error;
}

/** Removes the tracking finalizer from pods that have been counted. */
export function* releasePods(controller: JobController, pods: readonly PodObject[]): Process<string | undefined> {
  if (pods.length === 0) return undefined;
  const errors = yield* runAll(
    controller.context.self,
    pods.map((pod) => releaseOne(controller, pod)),
  );
  return errors.find((error) => error !== undefined);
}

function* releaseOne(controller: JobController, pod: PodObject): Process<string | undefined> {
  const patch = { metadata: { '$deleteFromPrimitiveList/finalizers': [TRACKING] } };
  const reply = yield* controller.podClient.patch(
    pod.metadata.namespace!,
    pod.metadata.name!,
    'application/strategic-merge-patch+json',
    patch,
  );
  return isFailure(reply) && !isNotFound(reply) ? textOf(reply) : undefined;
}

/**
 * Counts terminated pods exactly once: it adds their UIDs to the status, removes their finalizers, and then turns the
 * UIDs into counts. Source: job_controller.go, trackJobStatusAndRemoveFinalizers.
 */
function* track(
  controller: JobController,
  key: string,
  job: JobObject,
  view: JobView,
  verdict: JobVerdict | undefined,
  delta: number,
): Process<string | undefined> {
  const before = job.status ?? {};
  const uids = (pods: readonly PodObject[]): string[] => pods.map((pod) => pod.metadata.uid!);
  const waiting = before.uncountedTerminatedPods ?? {};
  const succeeded = [...(waiting.succeeded ?? []), ...(isIndexed(job) ? [] : uids(view.newSucceeded))];
  // An index's last failed pod is counted only after its replacement is created.
  const kept = new Set(verdict || job.metadata.deletionTimestamp ? [] : view.replaceable.values());
  const abandoned = verdict?.type === 'Failed' ? view.unfinished : [];
  const ended = [...view.newFailed.filter((pod) => !kept.has(pod)), ...abandoned];
  const failed = [...(waiting.failed ?? []), ...uids(ended.filter((pod) => !view.ignored.has(pod)))];
  const active = Math.max(0, view.active.length + delta);
  const counts = {
    active,
    ready: Math.min(view.ready, active),
    terminating: view.terminating + (delta < 0 ? -delta : 0),
    ...(isIndexed(job) && view.succeededIndexes.size > 0
      ? { completedIndexes: formatIndexes(view.succeededIndexes), succeeded: view.succeededIndexes.size }
      : {}),
    ...(view.failedIndexes && view.failedIndexes.size > 0 ? { failedIndexes: formatIndexes(view.failedIndexes) } : {}),
  };
  const uncounted = { ...(failed.length > 0 ? { failed } : {}), ...(succeeded.length > 0 ? { succeeded } : {}) };
  let current: JobObject | string = {
    ...job,
    status: withConditions(
      controller,
      job,
      lean({ ...before, ...counts, uncountedTerminatedPods: uncounted }),
      verdict,
    ),
  };
  if (failed.length + succeeded.length + ended.length > 0 || view.newSucceeded.length > 0) {
    current = yield* write(controller, job, current);
    if (typeof current === 'string') return current;
    const refused = yield* releasePods(controller, [...view.newSucceeded, ...ended]);
    if (refused !== undefined) return refused;
  }
  const counted = lean({
    ...current.status,
    uncountedTerminatedPods: {},
    succeeded: (current.status!.succeeded ?? 0) + succeeded.length,
    failed: (current.status!.failed ?? 0) + failed.length,
  });
  const finished = finish(controller, counted, verdict, active + counts.terminating);
  const written = yield* write(controller, current, { ...current, status: finished });
  if (typeof written === 'string') return written;
  if (verdict && isJobFinished(written)) tellFinished(controller, key, written, verdict);
  return undefined;
}

function* write(controller: JobController, before: JobObject, job: JobObject): Process<JobObject | string> {
  const cached = controller.jobs.store.get(objectKey(job));
  const known = before.metadata.resourceVersion === cached?.metadata.resourceVersion ? cached : before;
  if (deepEqual(known?.status, job.status)) return job;
  const reply = yield* controller.door.updateStatus(job);
  return isFailure(reply) ? textOf(reply) : reply;
}

/**
 * Sets the interim condition first, and the final one once no pods remain. It also updates the Suspended condition.
 */
function withConditions(
  controller: JobController,
  job: JobObject,
  status: JobStatus,
  verdict: JobVerdict | undefined,
): JobStatus {
  if (verdict)
    return addCondition(
      status,
      conditionOf(controller, verdict.type === 'Complete' ? 'SuccessCriteriaMet' : 'FailureTarget', verdict),
    );
  const suspended = status.conditions?.find((condition) => condition.type === 'Suspended');
  if (job.spec!.suspend && suspended?.status !== 'True') {
    controller.recorder.event(job, 'Normal', 'Suspended', 'Job suspended');
    return addCondition(
      status,
      conditionOf(controller, 'Suspended', { reason: 'JobSuspended', message: 'Job suspended' }),
    );
  }
  if (!job.spec!.suspend && suspended?.status === 'True') {
    controller.recorder.event(job, 'Normal', 'Resumed', 'Job resumed');
    return addCondition(status, {
      ...conditionOf(controller, 'Suspended', { reason: 'JobResumed', message: 'Job resumed' }),
      status: 'False',
    });
  }
  return status;
}

function finish(
  controller: JobController,
  status: JobStatus,
  verdict: JobVerdict | undefined,
  pods: number,
): JobStatus {
  if (!verdict || pods > 0) return status;
  const done = addCondition(status, conditionOf(controller, verdict.type, verdict));
  return verdict.type === 'Complete' ? { ...done, completionTime: formatTime(controller.context.nowUs) } : done;
}

function conditionOf(
  controller: JobController,
  type: string,
  { reason, message }: { reason: string; message: string },
): JobCondition {
  const now = formatTime(controller.context.nowUs);
  return { type, status: 'True', lastProbeTime: now, lastTransitionTime: now, reason, message };
}

function tellFinished(controller: JobController, key: string, job: JobObject, verdict: JobVerdict): void {
  if (verdict.type === 'Complete') controller.recorder.event(job, 'Normal', 'Completed', 'Job completed');
  else controller.recorder.event(job, 'Warning', verdict.reason, verdict.message);
  controller.context.why('job.finished', `jobs/${key}`, {
    job: job.metadata.name!,
    result: verdict.type,
    reason: verdict.reason,
  });
  controller.backoffs.delete(key);
}

interface Change {
  /** The pods created minus the pods deleted. */
  readonly delta: number;
  readonly error?: string;
}

function addCondition(status: JobStatus, condition: JobCondition): JobStatus {
  const old = status.conditions?.find((one) => one.type === condition.type);
  if (old && old.status === condition.status) return status;
  return { ...status, conditions: [...(status.conditions ?? []).filter((one) => one !== old), condition] };
}

const KEPT = new Set(['ready', 'terminating']);
const lean = (status: JobStatus): JobStatus =>
  Object.fromEntries(
    Object.entries(status).filter(([key, value]) => value !== undefined && (value !== 0 || KEPT.has(key))),
  );

import { timeToUs } from '../../../apimachinery/time.ts';
import { isPodActive, isPodReady, isPodTerminating, type PodObject } from '../pod-state.ts';
import { earlierFailures, failedIndexesOf, waitingForReplacement } from './failed-indexes.ts';
import { judgeFailure } from './failure-policy.ts';
import { parseIndexes } from './indexes.ts';
import {
  finishedUs,
  hasLimitPerIndex,
  indexOf,
  isIndexed,
  isPodFailed,
  isTracked,
  type JobObject,
  restartsOf,
  jobCondition,
} from './objects.ts';
import { successByPolicy } from './success-policy.ts';

/** A summary of a Job's pods. */
export interface JobView {
  readonly active: readonly PodObject[];
  readonly ready: number;
  readonly terminating: number;
  /** Terminated pods that the status doesn't count yet. */
  readonly newSucceeded: readonly PodObject[];
  readonly newFailed: readonly PodObject[];
  /** Tracked pods that have neither succeeded nor failed. */
  readonly unfinished: readonly PodObject[];
  /** The failed pods that the pod failure policy ignores. */
  readonly ignored: ReadonlySet<PodObject>;
  /** Totals that include the new pods but not those ignored by the policy. */
  readonly succeeded: number;
  readonly failed: number;
  readonly succeededIndexes: ReadonlySet<number>;
  /** The permanently failed indexes. Undefined without backoffLimitPerIndex. */
  readonly failedIndexes: ReadonlySet<number> | undefined;
  /** With backoffLimitPerIndex, the failed pod of each index that's awaiting a replacement. */
  readonly replaceable: ReadonlyMap<number, PodObject>;
  readonly failedByPolicy: string | undefined;
}

/** A Job's outcome. */
export interface JobVerdict {
  readonly type: 'Complete' | 'Failed';
  readonly reason: string;
  readonly message: string;
}

/** Source: kubernetes v1.32 pkg/controller/job/job_controller.go, syncJob and getNewFinishedPods. */
export function viewJob(job: JobObject, pods: readonly PodObject[]): JobView {
  const uncounted = new Set([
    ...(job.status?.uncountedTerminatedPods?.succeeded ?? []),
    ...(job.status?.uncountedTerminatedPods?.failed ?? []),
  ]);
  const fresh = pods.filter((pod) => isTracked(pod) && !uncounted.has(pod.metadata.uid!));
  const newSucceeded = fresh.filter((pod) => pod.status?.phase === 'Succeeded');
  const newFailed = fresh.filter((pod) => isPodFailed(pod, job));
  const verdicts = newFailed.map((pod) => judgeFailure(job, pod));
  const active = pods.filter(isPodActive);
  const completions = job.spec?.completions ?? 0;
  const succeededIndexes = isIndexed(job) ? parseIndexes(job.status?.completedIndexes, completions) : new Set<number>();
  if (isIndexed(job))
    for (const pod of newSucceeded)
      if (indexOf(pod) >= 0 && indexOf(pod) < completions) succeededIndexes.add(indexOf(pod));
  const failedIndexes = hasLimitPerIndex(job) ? failedIndexesOf(job, fresh) : undefined;
  const counted = (job.status?.succeeded ?? 0) + (job.status?.uncountedTerminatedPods?.succeeded?.length ?? 0);
  return {
    active,
    ready: active.filter(isPodReady).length,
    terminating: pods.filter(
      (pod) => isPodTerminating(pod) && pod.status?.phase !== 'Succeeded' && pod.status?.phase !== 'Failed',
    ).length,
    newSucceeded,
    newFailed,
    unfinished: fresh.filter((pod) => pod.status?.phase !== 'Succeeded' && !isPodFailed(pod, job)),
    ignored: new Set(newFailed.filter((_, index) => verdicts[index].action === 'Ignore')),
    succeeded: isIndexed(job) ? succeededIndexes.size : counted + newSucceeded.length,
    failed:
      (job.status?.failed ?? 0) +
      (job.status?.uncountedTerminatedPods?.failed?.length ?? 0) +
      verdicts.filter((one) => one.action !== 'Ignore').length,
    succeededIndexes,
    failedIndexes,
    replaceable: failedIndexes
      ? waitingForReplacement(job, fresh, active, (index) => succeededIndexes.has(index) || failedIndexes.has(index))
      : NOTHING,
    failedByPolicy: verdicts.find((one) => one.action === 'FailJob')?.message,
  };
}

const NOTHING: ReadonlyMap<number, PodObject> = new Map();

/** Returns the Job's outcome, or undefined if it isn't finished. Failure takes precedence. */
export function verdictOn(job: JobObject, view: JobView, nowUs: number): JobVerdict | undefined {
  return (
    failureOf(job, view, nowUs) ??
    indexFailureOf(job, view) ??
    policySuccessOf(job, view) ??
    (isDone(job, view)
      ? { type: 'Complete', reason: 'CompletionsReached', message: 'Reached expected number of succeeded pods' }
      : undefined)
  );
}

function failureOf(job: JobObject, view: JobView, nowUs: number): JobVerdict | undefined {
  const type = 'Failed' as const;
  const limit = job.spec?.backoffLimit ?? 6;
  if (view.failedByPolicy !== undefined) return { type, reason: 'PodFailurePolicy', message: view.failedByPolicy };
  if (view.failed > limit || restartsBeyond(job, view, limit))
    return { type, reason: 'BackoffLimitExceeded', message: 'Job has reached the specified backoff limit' };
  const deadlineUs = deadlineOf(job);
  return deadlineUs !== undefined && nowUs >= deadlineUs
    ? { type, reason: 'DeadlineExceeded', message: 'Job was active longer than specified deadline' }
    : undefined;
}

/** Source: job_controller.go, syncJob. */
function indexFailureOf(job: JobObject, { failedIndexes, succeededIndexes }: JobView): JobVerdict | undefined {
  if (failedIndexes === undefined || failedIndexes.size === 0) return undefined;
  const most = job.spec?.maxFailedIndexes;
  if (most != null && failedIndexes.size > most)
    return {
      type: 'Failed',
      reason: 'MaxFailedIndexesExceeded',
      message: 'Job has exceeded the specified maximal number of failed indexes',
    };
  const ended = failedIndexes.size + succeededIndexes.size;
  return ended >= (job.spec?.completions ?? 0)
    ? { type: 'Failed', reason: 'FailedIndexes', message: 'Job has failed indexes' }
    : undefined;
}

function policySuccessOf(job: JobObject, view: JobView): JobVerdict | undefined {
  const message = successByPolicy(job, view.succeededIndexes);
  return message === undefined ? undefined : { type: 'Complete', reason: 'SuccessPolicy', message };
}

/** With restartPolicy OnFailure the restarts count. Source: pastBackoffLimitOnFailure. */
function restartsBeyond(job: JobObject, view: JobView, limit: number): boolean {
  if (job.spec?.template.spec?.restartPolicy !== 'OnFailure') return false;
  const restarts = view.active.reduce((sum, pod) => sum + restartsOf(pod), 0);
  return limit === 0 ? restarts > 0 : restarts >= limit;
}

/** Returns when the Job's active deadline expires. A suspended Job has no deadline. */
export function deadlineOf(job: JobObject): number | undefined {
  const startedUs = timeToUs(job.status?.startTime);
  if (job.spec?.activeDeadlineSeconds == null || startedUs === undefined || job.spec.suspend) return undefined;
  return startedUs + job.spec.activeDeadlineSeconds * 1_000_000;
}

function isDone(job: JobObject, view: JobView): boolean {
  if (job.spec?.completions == null) return view.succeeded > 0 && view.active.length === 0;
  return view.succeeded >= job.spec.completions;
}

/** Returns how many pods should be active. Source: job_controller.go, manageJob. */
export function wantedActive(job: JobObject, view: JobView): number {
  const parallelism = job.spec?.parallelism ?? 1;
  if (job.spec?.suspend) return 0;
  if (job.spec?.completions == null) return view.succeeded > 0 ? view.active.length : parallelism;
  return Math.max(0, Math.min(job.spec.completions - view.succeeded - (view.failedIndexes?.size ?? 0), parallelism));
}

/**
 * The number of consecutive failures and the time of the last one. Replacements wait 10 s, 20 s, 40 s and so on, up to
 * 10 min. Source: backoff_utils.go.
 */
export interface Backoff {
  readonly failures: number;
  readonly lastUs: number;
}

export function nextBackoff(before: Backoff, view: JobView, nowUs: number): Backoff {
  let { failures, lastUs } = before;
  const ended = [
    ...view.newSucceeded.map((pod) => ({ pod, ok: true })),
    ...view.newFailed.map((pod) => ({ pod, ok: false })),
  ];
  const timed = ended
    .map(({ pod, ok }) => ({ us: finishedUs(pod, nowUs), ok }))
    .sort((a, b) => a.us - b.us || Number(a.ok) - Number(b.ok));
  for (const { us, ok } of timed) {
    failures = ok ? 0 : failures + 1;
    if (!ok) lastUs = us;
  }
  return { failures, lastUs };
}

/** With backoffLimitPerIndex, each index has its own backoff. Source: backoff_utils.go, getRemainingTimePerIndex. */
export function indexBackoffRemainingUs(replaced: PodObject | undefined, nowUs: number): number {
  return replaced === undefined
    ? 0
    : backoffRemainingUs({ failures: earlierFailures(replaced) + 1, lastUs: finishedUs(replaced, nowUs) }, nowUs);
}

export function backoffRemainingUs({ failures, lastUs }: Backoff, nowUs: number): number {
  if (failures === 0) return 0;
  const delayUs = failures > 7 ? 600_000_000 : Math.min(10_000_000 * (1 << (failures - 1)), 600_000_000);
  return Math.max(0, lastUs + delayUs - nowUs);
}

/** Returns the outcome already recorded in the conditions, which is final. */
export function verdictFromConditions(job: JobObject): JobVerdict | undefined {
  const [failure, success] = [jobCondition(job, 'FailureTarget'), jobCondition(job, 'SuccessCriteriaMet')];
  if (failure) return { type: 'Failed', reason: failure.reason ?? '', message: failure.message ?? '' };
  return success && { type: 'Complete', reason: success.reason ?? '', message: success.message ?? '' };
}

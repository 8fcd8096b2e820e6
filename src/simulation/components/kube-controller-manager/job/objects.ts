import type { Job, JobCondition } from 'kubernetes-types/batch/v1.d.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { timeToUs } from '../../../apimachinery/time.ts';
import { isPodTerminating, type PodObject } from '../pod-state.ts';

export type JobObject = Typed<Job>;

export const TRACKING = 'batch.kubernetes.io/job-tracking';
export const INDEX = 'batch.kubernetes.io/job-completion-index';

export const FAILURE_COUNT = 'batch.kubernetes.io/job-index-failure-count';
export const IGNORED_FAILURE_COUNT = 'batch.kubernetes.io/job-index-ignored-failure-count';

export const isIndexed = (job: JobObject): boolean => job.spec?.completionMode === 'Indexed';
export const hasLimitPerIndex = (job: JobObject): boolean => isIndexed(job) && job.spec?.backoffLimitPerIndex != null;
export const isTracked = (pod: PodObject): boolean => pod.metadata.finalizers?.includes(TRACKING) ?? false;

export function jobCondition(job: JobObject, type: string): JobCondition | undefined {
  return job.status?.conditions?.find((condition) => condition.type === type && condition.status === 'True');
}

export const isJobFinished = (job: JobObject): boolean =>
  jobCondition(job, 'Complete') !== undefined || jobCondition(job, 'Failed') !== undefined;

export function indexOf(pod: PodObject): number {
  const text = pod.metadata.annotations?.[INDEX];
  return text === undefined || !/^\d+$/.test(text) ? -1 : Number(text);
}

/**
 * A terminating pod counts as failed, unless the Job's podReplacementPolicy is Failed. Source: kubernetes v1.32
 * pkg/controller/job/job_controller.go, isPodFailed.
 */
export function isPodFailed(pod: PodObject, job: JobObject): boolean {
  const phase = pod.status?.phase;
  if (phase === 'Failed') return true;
  return job.spec?.podReplacementPolicy !== 'Failed' && isPodTerminating(pod) && phase !== 'Succeeded';
}

/**
 * Returns when a pod's last container exited. Falls back to when the pod became unready, was deleted, or was created.
 * Source: kubernetes v1.32 pkg/controller/job/backoff_utils.go, getFinishedTime.
 */
export function finishedUs(pod: PodObject, nowUs: number): number {
  const unready = pod.status?.conditions?.find(({ type, status }) => type === 'Ready' && status === 'False');
  return (
    lastEndUs(pod) ??
    timeToUs(unready?.lastTransitionTime) ??
    deletedUs(pod) ??
    timeToUs(pod.metadata.creationTimestamp) ??
    nowUs
  );
}

function lastEndUs(pod: PodObject): number | undefined {
  let latest: number | undefined;
  for (const status of pod.status?.containerStatuses ?? []) {
    const us = timeToUs(status.state?.terminated?.finishedAt);
    if (us === undefined) return undefined;
    if (latest === undefined || us > latest) latest = us;
  }
  return latest;
}

/** Returns when deletion was requested. deletionTimestamp is the end of the grace period, so subtract that. */
function deletedUs({ metadata }: PodObject): number | undefined {
  const untilUs = timeToUs(metadata.deletionTimestamp);
  return untilUs === undefined ? undefined : untilUs - (metadata.deletionGracePeriodSeconds ?? 0) * 1_000_000;
}

export function restartsOf(pod: PodObject): number {
  let restarts = 0;
  for (const status of [...(pod.status?.initContainerStatuses ?? []), ...(pod.status?.containerStatuses ?? [])])
    restarts += status.restartCount ?? 0;
  return restarts;
}

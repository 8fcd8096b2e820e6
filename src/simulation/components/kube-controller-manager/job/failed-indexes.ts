import type { PodObject } from '../pod-state.ts';
import { judgeFailure } from './failure-policy.ts';
import { parseIndexes } from './indexes.ts';
import { FAILURE_COUNT, IGNORED_FAILURE_COUNT, indexOf, isPodFailed, isTracked, type JobObject } from './objects.ts';

/** Returns the count in an annotation, or 0 if it's missing. */
const countOf = (pod: PodObject, annotation: string): number =>
  Number(pod.metadata.annotations?.[annotation] ?? 0) || 0;

/** Returns how often the pod's index failed before this pod, including failures that the policy ignores. */
export const earlierFailures = (pod: PodObject): number =>
  countOf(pod, FAILURE_COUNT) + countOf(pod, IGNORED_FAILURE_COUNT);

/**
 * Returns the permanently failed indexes: those that exceeded backoffLimitPerIndex or matched a FailIndex rule. Source:
 * kubernetes v1.32 pkg/controller/job/indexed_job_utils.go, calculateFailedIndexes and isIndexFailed.
 */
export function failedIndexesOf(job: JobObject, pods: readonly PodObject[]): Set<number> {
  const completions = job.spec?.completions ?? 0;
  const failed = parseIndexes(job.status?.failedIndexes, completions);
  for (const pod of pods) {
    const index = indexOf(pod);
    if (index < 0 || index >= completions || !isTracked(pod) || !isPodFailed(pod, job)) continue;
    const { action } = judgeFailure(job, pod);
    if (
      action === 'FailIndex' ||
      (action !== 'Ignore' && countOf(pod, FAILURE_COUNT) >= job.spec!.backoffLimitPerIndex!)
    )
      failed.add(index);
  }
  return failed;
}

/**
 * Returns the failed pod of each index that's awaiting a replacement. Such a pod keeps its finalizer, because its
 * annotations hold the index's failure count. Source: indexed_job_utils.go, getPodsWithDelayedDeletionPerIndex.
 */
export function waitingForReplacement(
  job: JobObject,
  pods: readonly PodObject[],
  active: readonly PodObject[],
  ended: (index: number) => boolean,
): Map<number, PodObject> {
  const busy = new Set(active.map(indexOf));
  const waiting = new Map<number, PodObject>();
  for (const pod of pods) {
    const index = indexOf(pod);
    if (index < 0 || busy.has(index) || ended(index) || !isTracked(pod) || !isPodFailed(pod, job)) continue;
    const known = waiting.get(index);
    if (known === undefined || earlierFailures(known) < earlierFailures(pod)) waiting.set(index, pod);
  }
  return waiting;
}

/**
 * Returns the failure-count annotations for the pod that replaces this one. Source: indexed_job_utils.go,
 * getNewIndexFailureCounts.
 */
export function nextCounts(job: JobObject, replaced: PodObject | undefined): Record<string, string> {
  if (replaced === undefined) return { [FAILURE_COUNT]: '0' };
  const isIgnored = judgeFailure(job, replaced).action === 'Ignore';
  const ignored = countOf(replaced, IGNORED_FAILURE_COUNT) + (isIgnored ? 1 : 0);
  return {
    [FAILURE_COUNT]: String(countOf(replaced, FAILURE_COUNT) + (isIgnored ? 0 : 1)),
    ...(ignored > 0 ? { [IGNORED_FAILURE_COUNT]: String(ignored) } : {}),
  };
}

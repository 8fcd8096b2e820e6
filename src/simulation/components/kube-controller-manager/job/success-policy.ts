import { parseIndexes } from './indexes.ts';
import type { JobObject } from './objects.ts';

/**
 * Returns the message for the first rule that's met, or undefined. A rule without indexes counts any index. Source:
 * kubernetes v1.32 pkg/controller/job/success_policy.go, matchSuccessPolicy.
 */
export function successByPolicy(job: JobObject, succeeded: ReadonlySet<number>): string | undefined {
  const met = (job.spec?.successPolicy?.rules ?? []).findIndex(({ succeededIndexes, succeededCount }) => {
    if (succeededIndexes == null) return succeededCount != null && succeeded.size >= succeededCount;
    const wanted = parseIndexes(succeededIndexes, job.spec?.completions ?? 0);
    const reached = [...wanted].filter((index) => succeeded.has(index)).length;
    return reached >= (succeededCount ?? wanted.size);
  });
  return met < 0 ? undefined : `Matched rules at index ${met}`;
}

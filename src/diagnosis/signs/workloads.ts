import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import { memoized } from '../../protocol/collections.ts';
import { parseTime } from '../../protocol/time.ts';
import { whyNotReady } from '../../read-cluster/not-ready.ts';
import type { ObjectRecord } from '../../protocol/index.ts';
import { ownerKeyOf, workloadKeyOf } from '../../read-cluster/owners.ts';
import { isActive } from '../../read-cluster/pods.ts';
import { countsOf, podsOf } from '../../read-cluster/workloads.ts';
import { conditionOf, createdUs, isTerminating, isTrue, keyOf, nameIn, objectsOf } from '../../read-cluster/objects.ts';
import { pastOf } from './containers.ts';
import { recordingOf } from '../../world/recording.ts';
import { type Moment, namesOf, type Signs, warningsAt } from './signs.ts';

/** A Job needs a pod until it has a condition, such as Complete or Suspended. */
const desiredOf = (record: ObjectRecord): number =>
  record.resource === 'jobs' ? Number(!record.object.status?.conditions?.length) : countsOf(record).desired;

/** The workloads that have too few pods because the API server refused to create them. */
export const refusedWorkloads = memoized((moment: Moment): Signs[] => {
  const { world } = moment;
  return ['replicasets', 'replicationcontrollers', 'statefulsets', 'daemonsets', 'jobs']
    .flatMap((resource) => objectsOf(world, resource))
    .flatMap((record) => {
      const { uid = '' } = record.object.metadata;
      const refusals =
        warningsAt(moment)
          .get(uid)
          ?.filter(({ reason }) => reason === 'FailedCreate') ?? [];
      // A ReplicaSet's condition outlasts its events, and ends with the failure.
      const detail =
        record.resource === 'replicasets' ? conditionOf(record, 'ReplicaFailure')?.message : refusals[0]?.message;
      if (!detail) return [];
      if (podsOf(world, record).filter(isActive).length >= desiredOf(record)) return [];
      const key = workloadKeyOf(world, record);
      const values = { ...namesOf(record), kind: record.resource.slice(0, -1), app: nameIn(key) };
      return { symptom: 'noPods', key, group: key, sinceUs: refusals.at(-1)?.atUs ?? 0, detail, values };
    });
});

/** How a Job's container last ended, with or without an error. The Job controller may have deleted its pod since. */
function lastExitOf(moment: Moment, job: string, hasFailed: boolean) {
  for (const { versions } of recordingOf(moment.world).lives(job, moment.atUs).toReversed())
    for (const { record: pod } of versions.toReversed()) {
      const containers = pod && !isTerminating(pod) ? whyNotReady(pod.object as Pod).containers : [];
      const ended = containers.findLast(({ exit }) => exit && (exit.exitCode !== 0) === hasFailed);
      if (ended) return { container: ended.status.name, exit: ended.exit, ...pastOf(moment, pod!, ended) };
    }
  return undefined;
}

/** What is recorded about a Job that has ended. */
export function jobSigns(moment: Moment, job: ObjectRecord): Signs {
  const [key, { backoffLimit, activeDeadlineSeconds }] = [keyOf(job), job.object.spec];
  const { reason, message, lastTransitionTime } = conditionOf(job, 'Failed') ?? {};
  const { container, exit, ...past } = lastExitOf(moment, key, isTrue(job, 'Failed')) ?? {};
  const ending = { container, code: exit?.exitCode, ended: exit?.reason };
  return {
    ...past,
    symptom: 'jobFailed',
    key,
    group: ownerKeyOf(job) ?? key,
    sinceUs: parseTime(lastTransitionTime),
    detail: exit ? exit.message : message,
    values: { ...namesOf(job), ...ending, reason, backoffLimit, activeDeadlineSeconds },
  };
}

export const hasEnded = (job: ObjectRecord): boolean => isTrue(job, 'Complete') || isTrue(job, 'Failed');

/** Each Job without a CronJob, and of each CronJob the last Job that has ended, or else its last. */
export function latestJobs(jobs: readonly ObjectRecord[]): ObjectRecord[] {
  const sorted = jobs.toSorted((a, b) => Number(hasEnded(a)) - Number(hasEnded(b)) || createdUs(a) - createdUs(b));
  return [...new Map(sorted.map((job) => [ownerKeyOf(job) ?? keyOf(job), job])).values()];
}

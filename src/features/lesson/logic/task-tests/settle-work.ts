import type { ObjectRecord } from '../../../../protocol/index.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { settle } from '../../../../session/settle.ts';
import type { LessonCluster } from '../lesson-cluster.ts';

const LIMIT_US = 180 * SECOND_US;
/** If nothing new starts for this long, the rest is stuck. It's longer than a pod's default grace period. */
const STUCK_US = 45 * SECOND_US;

/** The statuses of a pod that may become Ready without help. */
const STARTING = /^(ContainerCreating|PodInitializing|Init:\d+\/\d+|Running)$/;

function isRollingOut({ resource, object: { metadata, spec, status = {} } }: ObjectRecord): boolean {
  if (!['deployments', 'statefulsets', 'daemonsets'].includes(resource)) return false;
  if (spec.paused || spec.updateStrategy?.type === 'OnDelete') return false;
  if (status.observedGeneration !== metadata.generation) return true;
  if (resource === 'daemonsets') return (status.updatedNumberScheduled ?? 0) < status.desiredNumberScheduled;
  const updated = (status.updatedReplicas ?? 0) + (spec.updateStrategy?.rollingUpdate?.partition ?? 0);
  return updated < Math.max(spec.replicas, status.replicas ?? 0);
}

function isUnfinished(record: ObjectRecord): boolean {
  const { pod, object } = record;
  if (object.metadata.deletionTimestamp) return true;
  return pod ? pod.ready < pod.total && STARTING.test(pod.status) : isRollingOut(record);
}

/** An ID for each rollout, starting pod and deletion. */
const unfinished = ({ tables }: LessonCluster): string[] =>
  [...tables.objects.values()]
    .filter(isUnfinished)
    .map(({ object: { metadata } }) => `${metadata.uid} ${metadata.deletionTimestamp}`);

/**
 * Runs a cluster until the changes that are under way have ended or are stuck, for at most three virtual minutes. A
 * verdict then doesn't depend on how soon it was asked for. No time passes in a cluster that is at rest.
 */
export function settleWork(cluster: LessonCluster): void {
  const seen = new Set(unfinished(cluster));
  if (seen.size === 0) return;
  let [startedUs, busyUs] = [cluster.nowUs, cluster.nowUs];
  settle(cluster, {
    stepUs: SECOND_US,
    limitUs: LIMIT_US,
    quietUs: 0,
    lastChangeUs() {
      const current = unfinished(cluster);
      if (current.length > 0) busyUs = cluster.nowUs;
      if (current.some((id) => !seen.has(id))) startedUs = cluster.nowUs;
      for (const id of current) seen.add(id);
      return startedUs;
    },
    // One more step lets endpoints and routing rules follow the last pod.
    isWaiting: (unchangedUs) => unchangedUs < STUCK_US && cluster.nowUs - busyUs <= SECOND_US,
  });
}

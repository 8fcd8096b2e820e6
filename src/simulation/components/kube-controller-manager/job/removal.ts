import { timeToUs } from '../../../apimachinery/time.ts';
import { isPodReady, podCondition, type PodObject } from '../pod-state.ts';
import { indexOf, isIndexed, type JobObject, restartsOf } from './objects.ts';

/**
 * Picks the active pods to delete: all those with an invalid or duplicate index, then the least advanced ones until
 * there are `atLeast`. Source: kubernetes v1.32 pkg/controller/job/job_controller.go, activePodsForRemoval;
 * indexed_job_utils.go, appendDuplicatedIndexPodsForRemoval.
 */
export function podsForRemoval(job: JobObject, active: readonly PodObject[], atLeast: number): PodObject[] {
  const sorted = [...active].sort(byProgress);
  const surplus = isIndexed(job) ? withoutOwnIndex(sorted, job.spec!.completions ?? 0) : new Set<PodObject>();
  const others = sorted.filter((pod) => !surplus.has(pod));
  return [...surplus, ...others.slice(0, Math.max(0, atLeast - surplus.size))];
}

/** Among pods with the same index, the most advanced one is kept. */
function withoutOwnIndex(sorted: readonly PodObject[], completions: number): Set<PodObject> {
  const last = new Map(sorted.map((pod) => [indexOf(pod), pod]));
  return new Set(
    sorted.filter((pod) => indexOf(pod) < 0 || indexOf(pod) >= completions || last.get(indexOf(pod)) !== pod),
  );
}

const PHASES = ['Pending', 'Unknown', 'Running'];

/** Sorts pods in deletion order. Source: kubernetes v1.32 pkg/controller/controller_utils.go, ActivePods. */
function byProgress(a: PodObject, b: PodObject): number {
  return (
    Number(Boolean(a.spec?.nodeName)) - Number(Boolean(b.spec?.nodeName)) ||
    PHASES.indexOf(a.status?.phase ?? '') - PHASES.indexOf(b.status?.phase ?? '') ||
    Number(isPodReady(a)) - Number(isPodReady(b)) ||
    readySinceUs(b) - readySinceUs(a) ||
    restartsOf(b) - restartsOf(a) ||
    createdUs(b) - createdUs(a) ||
    (a.metadata.name! < b.metadata.name! ? -1 : 1)
  );
}

const readySinceUs = (pod: PodObject): number =>
  isPodReady(pod) ? (timeToUs(podCondition(pod, 'Ready')?.lastTransitionTime) ?? 0) : 0;
const createdUs = (pod: PodObject): number => timeToUs(pod.metadata.creationTimestamp) ?? 0;

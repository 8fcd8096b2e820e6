import { controllerOf, objectKey } from '../../../apimachinery/meta.ts';
import type { SharedInformer } from '../../../client-go/index.ts';
import type { Process } from '../../../engine/index.ts';
import type { ControllerContext } from '../context.ts';
import type { ControlledPods } from '../controlled-pods.ts';
import type { PodObject } from '../pod-state.ts';
import { isJobFinished, isTracked, type JobObject } from './objects.ts';

/**
 * Removes the tracking finalizer from pods whose Job is deleted or finished, because nothing else would. `release`
 * removes the finalizer and returns any error. Source: kubernetes v1.32 pkg/controller/job/job_controller.go,
 * syncOrphanPod.
 */
export function releaseOrphans(
  context: ControllerContext,
  jobs: SharedInformer<JobObject>,
  pods: ControlledPods,
  release: (pods: readonly PodObject[]) => Process<string | undefined>,
): void {
  const queue = context.queue('job_orphan_pod');

  function isOrphan(pod: PodObject): boolean {
    const owner = controllerOf(pod);
    if (owner === undefined) return true;
    if (owner.kind !== 'Job' || !owner.apiVersion.startsWith('batch/')) return false;
    const job = jobs.store.get(`${pod.metadata.namespace}/${owner.name}`);
    return job?.metadata.uid !== owner.uid || isJobFinished(job);
  }

  // A pod that isn't being deleted may reach the cache before its Job does.
  const seen = (pod: PodObject): void => {
    if (isTracked(pod) && (pod.metadata.deletionTimestamp || controllerOf(pod) === undefined) && isOrphan(pod))
      queue.add(objectKey(pod));
  };
  pods.informer.addHandler({ onWrite: seen });
  jobs.addHandler({
    onDelete: (job) => {
      for (const [key, pod] of pods.of(job.metadata.uid!)) if (isTracked(pod)) queue.add(key);
    },
  });

  context.work(queue, 1, function* (key) {
    const pod = pods.informer.store.get(key);
    return pod && isTracked(pod) && isOrphan(pod) ? yield* release([pod]) : undefined;
  });
}

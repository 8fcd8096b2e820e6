// From a workload down to its pods. owners.ts goes up, from a pod to its workload.
import type { ObjectRecord } from '../protocol/index.ts';
import type { KubeObject } from '../simulation/apimachinery/meta.ts';
import { type AnyObject, isReady, objectOf, objectsOf } from './objects.ts';
import { referencedKey } from './owners.ts';
import type { World } from '../world/world.ts';

/** Lists the objects whose controller has an owner's UID. A `World` and the diagnosis's `Cluster` do. */
interface ObjectsByOwner<T extends AnyObject> {
  childrenOf(owner: T): readonly T[];
}

/** A pod, or a workload's pod template in the workload's namespace. */
export type PodLike = Pick<KubeObject, 'metadata'> & { readonly spec?: KubeObject['spec'] };

/**
 * All pods that a workload controls, directly or through ReplicaSets or Jobs, in the order of `childrenOf`. A pod is
 * its own only pod. Filter with `isActive` to leave out those that have finished or are terminating.
 */
export function podsOf<T extends AnyObject>(cluster: ObjectsByOwner<T>, workload: T): T[] {
  const { kind } = objectOf(workload);
  if (kind === 'Pod') return [workload];
  const creators = kind === 'Deployment' || kind === 'CronJob' ? cluster.childrenOf(workload) : [];
  return [workload, ...creators]
    .flatMap((one) => cluster.childrenOf(one))
    .filter((one) => objectOf(one).kind === 'Pod');
}

/** The template of a workload's pods. A pod is its own template. */
export function templateOf({ object }: ObjectRecord): PodLike {
  const { metadata, spec } = (object.spec?.jobTemplate ?? object).spec?.template ?? object;
  return { metadata: { ...metadata, namespace: object.metadata.namespace ?? '' }, spec };
}

/** The numbers that `kubectl get` prints under READY, or for a Job under COMPLETIONS. */
export function countsOf(record: ObjectRecord): { readonly desired: number; readonly ready: number } {
  const { spec = {}, status = {} } = record.object as Partial<Record<string, Record<string, number | undefined>>>;
  switch (record.resource) {
    case 'daemonsets':
      return { desired: status['desiredNumberScheduled'] ?? 0, ready: status['numberReady'] ?? 0 };
    case 'jobs':
      return { desired: spec['completions'] ?? 1, ready: status['succeeded'] ?? 0 };
    case 'pods':
      return { desired: 1, ready: isReady(record) || record.object.status?.phase === 'Succeeded' ? 1 : 0 };
    default:
      return { desired: spec['replicas'] ?? 1, ready: status['readyReplicas'] ?? 0 };
  }
}

/** The key of the workload that a HorizontalPodAutoscaler scales. */
export const scaledBy = (hpa: ObjectRecord): string => referencedKey(hpa, hpa.object.spec.scaleTargetRef);

/** The HorizontalPodAutoscalers that scale the workload with this key, ordered by key. */
export const autoscalersOf = (world: World, workload: string): ObjectRecord[] =>
  objectsOf(world, 'horizontalpodautoscalers').filter((one) => scaledBy(one) === workload);

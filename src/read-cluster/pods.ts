// Where a pod runs, and whether it still counts.
import type { Amounts, ObjectRecord } from '../protocol/index.ts';
import { type AnyObject, isTerminating, objectOf } from './objects.ts';
import { controllerOf } from './owners.ts';
import type { World } from '../world/world.ts';

/** Returns the node that a pod is bound to, or '' if it isn't scheduled yet. */
export const nodeNameOf = (pod: ObjectRecord): string => (pod.object['spec']?.nodeName as string | undefined) ?? '';

/** The pods that are bound to a node, ordered by key. */
export const podsOn = (world: World, node: string): ObjectRecord[] =>
  world.podsByNode.keys(node).map((key) => world.object(key)!);

/** Whether a pod has succeeded or failed. The scheduler no longer counts its requests. */
export const hasFinished = (pod: AnyObject): boolean => ['Succeeded', 'Failed'].includes(objectOf(pod).status?.phase);

/** Whether a pod counts as a replica: it has neither finished nor been deleted. */
export const isActive = (pod: AnyObject): boolean => !isTerminating(pod) && !hasFinished(pod);

/** Whether a pod is the API's mirror of a static pod. */
export const isStaticPod = (record: ObjectRecord): boolean => controllerOf(record)?.kind === 'Node';

/** DaemonSet pods and static pods belong to their node, so nothing replaces them elsewhere. */
export function isNodeBound(pod: AnyObject): boolean {
  const kind = controllerOf(pod)?.kind;
  return kind === 'DaemonSet' || kind === 'Node';
}

/** Whether this is a user's pod, meaning one outside kube-system. */
export const isOwnPod = ({ resource, object }: ObjectRecord): boolean =>
  resource === 'pods' && object.metadata.namespace !== 'kube-system';

export const isRunning = ({ object }: ObjectRecord): boolean => object['status']?.phase === 'Running';

/** The total resource requests of these pods, excluding those that succeeded or failed. */
export function requestsOf(pods: readonly (ObjectRecord | undefined)[]): Amounts {
  let [cpuMillicores, memoryBytes] = [0, 0];
  for (const record of pods) {
    if (!record?.pod || hasFinished(record)) continue;
    cpuMillicores += record.pod.requests.cpuMillicores;
    memoryBytes += record.pod.requests.memoryBytes;
  }
  return { cpuMillicores, memoryBytes };
}

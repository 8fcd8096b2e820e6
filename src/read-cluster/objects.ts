import type { Amounts, Condition, ObjectRecord } from '../protocol/index.ts';

export { type Condition, conditionOf, isReady, nodeNameOf } from '../protocol/index.ts';

/** Resource, namespace ('' when it has none) and name of an object key such as `pods/default/web`. */
export interface ObjectName {
  readonly resource: string;
  readonly namespace: string;
  readonly name: string;
}

export function splitObjectKey(key: string): ObjectName {
  const [resource = '', second = '', third] = key.split('/');
  return third === undefined ? { resource, namespace: '', name: second } : { resource, namespace: second, name: third };
}

/** The key of an object that is in a namespace. */
export const keyOf = ({ resource, object: { metadata } }: ObjectRecord): string =>
  `${resource}/${metadata.namespace}/${metadata.name}`;

/** A node's active problem conditions, such as MemoryPressure. */
export const pressuresOf = ({ object }: ObjectRecord): readonly string[] =>
  ((object['status']?.conditions ?? []) as readonly Condition[])
    .filter(({ type, status }) => type !== 'Ready' && status === 'True')
    .map(({ type }) => type);

/** Whether this is a user's pod, meaning one outside kube-system. */
export const isOwnPod = ({ resource, object }: ObjectRecord): boolean =>
  resource === 'pods' && object.metadata.namespace !== 'kube-system';

export const isRunning = ({ object }: ObjectRecord): boolean => object['status']?.phase === 'Running';

/** The total resource requests of these pods, excluding those that succeeded or failed. */
export function requestsOf(pods: readonly (ObjectRecord | undefined)[]): Amounts {
  let [cpuMillicores, memoryBytes] = [0, 0];
  for (const record of pods) {
    const phase: unknown = record?.object['status']?.phase;
    if (!record?.pod || phase === 'Succeeded' || phase === 'Failed') continue;
    cpuMillicores += record.pod.requests.cpuMillicores;
    memoryBytes += record.pod.requests.memoryBytes;
  }
  return { cpuMillicores, memoryBytes };
}

/** The owner that manages an object, if there is one. */
export function controllerOf(
  record: ObjectRecord,
): { readonly kind: string; readonly name: string; readonly uid: string } | undefined {
  return record.object.metadata.ownerReferences?.find((reference) => reference.controller === true);
}

export const controllerUid = (record: ObjectRecord): string | undefined => controllerOf(record)?.uid;

/** Whether the pod was deleted or has terminated. */
export const isLost = ({ object }: ObjectRecord): boolean =>
  object.metadata.deletionTimestamp !== undefined || ['Failed', 'Succeeded'].includes(object['status']?.phase);

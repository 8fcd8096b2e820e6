// Keys, lists, metadata and conditions, for objects of any kind.
import type { ObjectRecord } from '../protocol/index.ts';
import type { KubeObject } from '../simulation/apimachinery/meta.ts';
import { parseTime } from '../protocol/time.ts';
import type { World } from '../world/world.ts';

/** An API object, bare as in a headless cluster or a manifest, or in its record as on the page. */
export type AnyObject = KubeObject | ObjectRecord;

export const objectOf = (one: AnyObject): KubeObject => ('metadata' in one ? one : one.object);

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

export const keyOf = ({ resource, object: { metadata } }: ObjectRecord): string =>
  metadata.namespace ? `${resource}/${metadata.namespace}/${metadata.name}` : `${resource}/${metadata.name}`;

/** The last part of a key or of `namespace/name`. */
export const nameIn = (key = ''): string => key.slice(key.lastIndexOf('/') + 1);

/** All objects of a resource such as `pods`, ordered by key. */
export const objectsOf = (world: World, resource: string): ObjectRecord[] =>
  world.byResource.keys(resource).map((key) => world.object(key)!);

/** The objects of a resource that the namespace filter shows. */
export const shownOf = (world: World, resource: string): ObjectRecord[] =>
  world.byResource.keys(resource).flatMap((key) => (world.filter.shows(key) ? world.object(key)! : []));

export const createdUs = ({ object }: ObjectRecord): number => parseTime(object.metadata.creationTimestamp);

export const isInKubeSystem = ({ object }: ObjectRecord): boolean => object.metadata.namespace === 'kube-system';

export const isTerminating = (one: AnyObject): boolean => !!objectOf(one).metadata.deletionTimestamp;

/** The UID by which events refer to an object. For a mirror pod, it's that of the static pod. */
export const eventUidOf = ({ object: { metadata } }: ObjectRecord): string =>
  metadata.annotations?.['kubernetes.io/config.mirror'] ?? metadata.uid!;

/** A condition in an object's status, such as `Ready`. */
export interface Condition {
  readonly type: string;
  readonly status: string;
  readonly lastTransitionTime?: string;
  readonly reason?: string;
  readonly message?: string;
}

export const conditionOf = (one: AnyObject, type: string): Condition | undefined =>
  objectOf(one).status?.conditions?.find((condition: Condition) => condition.type === type);

export const isTrue = (one: AnyObject, condition: string): boolean => conditionOf(one, condition)?.status === 'True';

export const isReady = (one: AnyObject): boolean => isTrue(one, 'Ready');

/** `kubectl apply` stores the file that it sent in this annotation. */
export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

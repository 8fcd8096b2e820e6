// From an object up to its owners. workloads.ts goes down, from a workload to its pods.
import type { ObjectRecord } from '../protocol/index.ts';
import type { OwnerReference } from '../simulation/apimachinery/meta.ts';
import { type AnyObject, keyOf, objectOf } from './objects.ts';
import type { World } from '../world/world.ts';

/** Finds an object by a key such as `pods/default/web`. A `World` and a `HeadlessCluster` do. */
interface ObjectsByKey<T extends AnyObject> {
  object(key: string): T | undefined;
}

/** A controller that an object names. `object` is undefined if the cluster has nothing at `key`. */
export interface Owner<T = ObjectRecord> extends Pick<OwnerReference, 'apiVersion' | 'kind' | 'name'> {
  readonly key: string;
  readonly object: T | undefined;
}

const WORKLOAD_KIND = /^(Deployment|ReplicaSet|StatefulSet|DaemonSet|Job|CronJob)$/;

/** The reference to the owner that manages an object, if there is one. */
export const controllerOf = (one: AnyObject): OwnerReference | undefined =>
  objectOf(one).metadata.ownerReferences?.find(({ controller }) => controller === true);

/** The key of the workload that `from` refers to, in the same namespace. */
export const referencedKey = (from: AnyObject, { kind, name }: Pick<OwnerReference, 'kind' | 'name'>): string =>
  `${kind.toLowerCase()}s/${objectOf(from).metadata.namespace}/${name}`;

/** The key of an object's controller, if that is a built-in workload. The controller may no longer exist. */
export function ownerKeyOf(one: AnyObject): string | undefined {
  const owner = controllerOf(one);
  return owner && WORKLOAD_KIND.test(owner.kind) ? referencedKey(one, owner) : undefined;
}

/**
 * An object's controller, that one's controller, and so on. The chain ends with the first owner that doesn't exist.
 * Owners are found by name, so a terminating pod still leads to a Deployment that was deleted and created again.
 */
export function ownersOf<T extends AnyObject>(cluster: ObjectsByKey<T>, child: T): Owner<T>[] {
  const owners: Owner<T>[] = [];
  let next = controllerOf(child);
  while (next) {
    const key = referencedKey(child, next);
    // Users can write ownerReferences that form a cycle.
    if (owners.some((owner) => owner.key === key)) break;
    const object = cluster.object(key);
    owners.push({ apiVersion: next.apiVersion, kind: next.kind, name: next.name, key, object });
    next = object && controllerOf(object);
  }
  return owners;
}

/** An object's key, and then the keys of the existing built-in workloads above it: pod, ReplicaSet, Deployment. */
export function lineageOf(world: World, record: ObjectRecord): string[] {
  const keys = [keyOf(record)];
  for (const { key, kind, object } of ownersOf(world, record)) {
    if (!object || !WORKLOAD_KIND.test(kind)) break;
    keys.push(key);
  }
  return keys;
}

/** The key of the workload that an object belongs to, such as a Deployment or a CronJob. A bare pod is its own. */
export const workloadKeyOf = (world: World, record: ObjectRecord): string => lineageOf(world, record).at(-1)!;

/** A key to group pods by. Unlike `workloadKeyOf`, the key may be that of a custom resource or of a deleted owner. */
export function topOwnerKeyOf(world: World, pod: ObjectRecord): string {
  const [parent, grandparent] = ownersOf(world, pod);
  return (grandparent ?? parent)?.key ?? keyOf(pod);
}

/** The owner whose template a pod follows: a Deployment instead of its ReplicaSet, but a Job and not its CronJob. */
export function templateOwnerOf(world: World, pod: ObjectRecord): Owner | undefined {
  const [parent, grandparent] = ownersOf(world, pod);
  return parent?.kind === 'ReplicaSet' ? (grandparent ?? parent) : parent;
}

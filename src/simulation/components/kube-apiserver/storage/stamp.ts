import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { KeyValue } from '../../../contracts/etcd.ts';

/**
 * Stamps the commit revision into an object before it's shared. Pass it to etcd as `seal`, so that etcd's history, the
 * watch cache and all informers can share one object. String values from other clients are left unchanged.
 */
export function sealObject(value: unknown, revision: number): unknown {
  if (typeof value === 'string') return value;
  const { metadata } = value as { metadata: { resourceVersion?: string } };
  metadata.resourceVersion = String(revision);
  return value;
}

/**
 * Like `sealObject` for several etcd members, which each commit the same object at the same revision. The object may
 * already be shared when the second member commits it, so it's stamped only once.
 */
export function sealOnce(value: unknown, revision: number): unknown {
  return typeof value === 'string' || revisionOf(value as KubeObject) === revision
    ? value
    : sealObject(value, revision);
}

/** The object of a key value, with its resourceVersion. */
export function objectOf(kv: KeyValue): KubeObject {
  const object = kv.value as KubeObject;
  return revisionOf(object) === kv.modRevision ? object : withResourceVersion(object, kv.modRevision);
}

/** The same object at another revision. */
export function withResourceVersion(object: KubeObject, revision: number): KubeObject {
  return { ...object, metadata: { ...object.metadata, resourceVersion: String(revision) } };
}

/** Returns an object's revision, or NaN if it has none. */
export const revisionOf = (object: KubeObject): number => Number(object.metadata.resourceVersion);

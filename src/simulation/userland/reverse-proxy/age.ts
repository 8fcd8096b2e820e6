import { type KubeObject, objectKey } from '../../apimachinery/meta.ts';

const compare = (one: string, other: string): number => (one < other ? -1 : one > other ? 1 : 0);

/** Sorts oldest first, then by namespace and name. Ingress and Gateway controllers resolve conflicts in this order. */
export const byAge = (a: Pick<KubeObject, 'metadata'>, b: Pick<KubeObject, 'metadata'>): number =>
  compare(String(a.metadata.creationTimestamp), String(b.metadata.creationTimestamp)) ||
  compare(objectKey(a), objectKey(b));

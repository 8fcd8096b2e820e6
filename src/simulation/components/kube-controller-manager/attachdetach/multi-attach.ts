import { compareStrings } from '../../../apimachinery/equality.ts';
import type { Release } from '../../../versions/index.ts';
import type { PodObject } from '../pod-state.ts';

/**
 * Builds the event message for a pod whose volume is attached to another node. Source: kubernetes v1.32
 * pkg/controller/volume/attachdetach/reconciler/reconciler.go, reportMultiAttachError.
 */
export function multiAttachMessage(
  volume: string,
  pod: PodObject,
  others: readonly PodObject[],
  release: Release,
): string {
  const [title, rest] = release.has('WaitingForDetachEvent')
    ? ['Waiting for detach', ', waiting on detach before it can be attached to another node']
    : ['Multi-Attach error', " and can't be attached to another"];
  const why = others.length > 0 ? users(pod.metadata.namespace!, others) : `exclusively attached to one node${rest}`;
  return `${title} for volume "${volume}" Volume is already ${why}`;
}

function users(namespace: string, others: readonly PodObject[]): string {
  const names = others
    .filter(({ metadata }) => metadata.namespace === namespace)
    .map(({ metadata }) => metadata.name!)
    .sort(compareStrings);
  const foreign = others.length - names.length;
  if (names.length === 0) return `used by ${foreign} pod(s) in different namespaces`;
  return `used by pod(s) ${names.join(', ')}${foreign > 0 ? ` and ${foreign} pod(s) in different namespaces` : ''}`;
}

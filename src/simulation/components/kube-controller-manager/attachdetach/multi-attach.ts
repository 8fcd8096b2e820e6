import { compareStrings } from '../../../apimachinery/equality.ts';
import type { PodObject } from '../pod-state.ts';

/**
 * Builds the event message for a pod whose volume is attached to another node. Source: kubernetes v1.32
 * pkg/controller/volume/attachdetach/reconciler/reconciler.go, reportMultiAttachError.
 */
export function multiAttachMessage(volume: string, { metadata }: PodObject, others: readonly PodObject[]): string {
  return `Multi-Attach error for volume "${volume}" ${detail(metadata.namespace!, others)}`;
}

function detail(namespace: string, others: readonly PodObject[]): string {
  if (others.length === 0) return "Volume is already exclusively attached to one node and can't be attached to another";
  const names = others
    .filter(({ metadata }) => metadata.namespace === namespace)
    .map(({ metadata }) => metadata.name!)
    .sort(compareStrings);
  const foreign = others.length - names.length;
  if (names.length === 0) return `Volume is already used by ${foreign} pod(s) in different namespaces`;
  return `Volume is already used by pod(s) ${names.join(', ')}${foreign > 0 ? ` and ${foreign} pod(s) in different namespaces` : ''}`;
}

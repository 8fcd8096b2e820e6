import { isReady } from '../../../read-cluster/objects.ts';
import { hasFinished } from '../../../read-cluster/pods.ts';
import { isKind } from '../../../simulation/cluster/commands/import-objects.ts';
import type { Found } from './read.ts';

/**
 * Whether an object records state that only a copy of its cluster can keep: a Node's status, a system pod, or a pod that
 * wasn't Ready. A `uid` or a `status` alone only shows that a manifest was exported, and kubectl applies those too.
 */
export function isDumped({ object }: Found): boolean {
  if (!isKind(object, 'Pod') || !object.status?.phase) return isKind(object, 'Node') && Boolean(object.status);
  return object.metadata.namespace === 'kube-system' || !(isReady(object) || hasFinished(object));
}

import { isReady } from '../../../read-cluster/objects.ts';
import { hasFinished } from '../../../read-cluster/pods.ts';
import { isKind } from '../../../simulation/cluster/commands/import-objects.ts';
import type { Found } from './read.ts';
import type { ImportFile, ImportSummary } from './types.ts';

/**
 * Whether an object records state that only a copy of its cluster can keep: a Node's status, a system pod, or a pod that
 * wasn't Ready. A `uid` or a `status` alone only shows that a manifest was exported, and kubectl applies those too.
 */
export function isDumped({ object }: Found): boolean {
  if (!isKind(object, 'Pod') || !object.status?.phase) return isKind(object, 'Node') && Boolean(object.status);
  return object.metadata.namespace === 'kube-system' || !(isReady(object) || hasFinished(object));
}

/** The files that were written by hand, if they have a workload and come with a dump, whose copy would repair them. */
export function manifestsBesideDump(files: readonly ImportFile[], { written }: ImportSummary): readonly ImportFile[] {
  const own = written ? [] : files.filter(({ text }) => !/\buid"?:|\bkind"?: *"?Node\b/.test(text));
  return own.length < files.length && own.some(({ text }) => text.includes('containers')) ? own : [];
}

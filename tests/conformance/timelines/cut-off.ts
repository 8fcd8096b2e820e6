import type { TimelineCase } from './case.ts';

/**
 * Whether the cluster was still changing when the recording ended: pods were starting or terminating on live nodes, or
 * a recovered node still had a taint.
 */
export function isCutOff({ events, setup }: TimelineCase): boolean {
  // Without a readiness probe a pod is ready as soon as it runs.
  const isProbed = setup.objects.some(({ spec }) => JSON.stringify(spec ?? {}).includes('"readinessProbe"'));
  const ends = new Set(isProbed ? ['Ready=True'] : ['Ready=True', 'phase=Running']);
  const nodeOf = new Map(setup.pods.map(({ name, node }) => [name, node ?? '']));
  const dead = new Set<string>();
  const tainted = new Set<string>();
  const unfinished = new Set<string>();
  for (const { kind, name, what } of events) {
    if (kind === 'Node') {
      if (what.startsWith('Ready=Unknown')) dead.add(name);
      else if (what.startsWith('Ready=True') || what.startsWith('added') || what === 'deleted') dead.delete(name);
      if (/^taint added \S*(unreachable|not-ready)/.test(what)) tainted.add(name + what.slice('taint added'.length));
      else if (what.startsWith('taint removed')) tainted.delete(name + what.slice('taint removed'.length));
    }
    if (kind !== 'Pod') continue;
    if (what.startsWith('scheduled to ')) nodeOf.set(name, what.slice('scheduled to '.length));
    if (what.startsWith('created') || what.startsWith('deletionTimestamp')) unfinished.add(name);
    else if (ends.has(what) || what.startsWith('removed')) unfinished.delete(name);
  }
  const isAlive = (node: string): boolean => !dead.has(node);
  return (
    [...unfinished].some((pod) => isAlive(nodeOf.get(pod) ?? '')) ||
    [...tainted].some((taint) => isAlive(taint.slice(0, taint.indexOf(' '))))
  );
}

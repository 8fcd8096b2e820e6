import type { TimelineCase, TimelineEvent } from './case.ts';
import { replicasOf } from './replica.ts';

/**
 * Compares the final spread of each workload's pods over the nodes, ignoring which node has which count. The counts
 * must match if the workload has a spreading rule. Otherwise the scheduler only prefers emptier nodes, so the skew
 * may differ by one.
 */
export function spreadDifferences(
  one: TimelineCase,
  theirs: readonly TimelineEvent[],
  ours: readonly TimelineEvent[],
): string[] {
  const [a, b] = [spreads(one, theirs), spreads(one, ours)];
  return [...new Set([...a.keys(), ...b.keys()])].flatMap((workload) => {
    const [recorded, made] = [a.get(workload) ?? 'none', b.get(workload) ?? 'none'];
    if (sum(recorded) !== sum(made)) return [];
    const isSame = hasRule(one, workload) ? recorded === made : Math.abs(skew(recorded) - skew(made)) <= 1;
    return isSame ? [] : [`pods of ${workload} per node in the end: recorded ${recorded}, ours ${made}`];
  });
}

const numbers = (perNode: string): number[] => (perNode === 'none' ? [] : perNode.split(' ').map(Number));
const sum = (perNode: string): number => numbers(perNode).reduce((a, b) => a + b, 0);
const skew = (perNode: string): number => Math.max(0, ...numbers(perNode)) - Math.min(...numbers(perNode), Infinity);

function hasRule(one: TimelineCase, workload: string): boolean {
  const object = one.setup.objects.find(({ kind, metadata }) => metadata.name === workload && kind !== 'Service');
  const { topologySpreadConstraints, affinity } = object?.spec?.template?.spec ?? {};
  return (
    object?.kind === 'DaemonSet' || topologySpreadConstraints !== undefined || affinity?.podAntiAffinity !== undefined
  );
}

function spreads(one: TimelineCase, events: readonly TimelineEvent[]): Map<string, string> {
  const places = new Map<string, string>(
    one.setup.pods.flatMap(({ name, node }) => (node === null ? [] : [[name, node]])),
  );
  for (const { kind, name, what } of events) {
    if (kind !== 'Pod' || !/^(scheduled|removed|deletionTimestamp)/.test(what)) continue;
    if (what.startsWith('scheduled')) places.set(name, what.slice('scheduled to '.length));
    else places.delete(name);
  }
  const counts = new Map<string, Map<string, number>>();
  for (const [pod, node] of places) {
    const workload = (replicasOf(pod) ?? pod).replace(/-pod$|-\d+( \(.*\))?$/, '');
    const perNode = counts.get(workload) ?? new Map<string, number>();
    counts.set(workload, perNode.set(node, (perNode.get(node) ?? 0) + 1));
  }
  return new Map(
    [...counts].map(([workload, perNode]) => [workload, [...perNode.values()].sort((x, y) => x - y).join(' ')]),
  );
}

import type { AutoscalerVerdict } from '../../../protocol/insides/cluster-autoscaler.ts';
import { type Budget, isLate, obstacle, toMove } from './obstacles.ts';
import { isKept, type NodeObject, utilisationOf } from './nodes.ts';
import type { Snapshot } from './options.ts';

/** --scale-down-utilization-threshold, in percent. */
const THRESHOLD = 50;

/** The scale-down assessment of one node in the group. */
export interface ScaleDownVerdict {
  /** The higher of the node's requested CPU and memory, as a whole percentage. */
  readonly utilisation: number;
  readonly state: AutoscalerVerdict;
  /** The `namespace/name` of the pod that blocks removal, or '' if there is none. */
  readonly pod: string;
}

/**
 * Finds unneeded nodes: those under 50% utilization whose pods would all fit elsewhere at the same time. The simulated
 * placements stay in the snapshot. Source: kubernetes autoscaler v1.32
 * cluster-autoscaler/core/scaledown/planner/planner.go, categorizeNodes; eligibility/eligibility.go; FAQ.md, "How does
 * scale-down work?"
 */
export function judgeNodes(
  snapshot: Snapshot,
  /** The nodes in the group, with the best candidates for removal first. */
  group: readonly NodeObject[],
  /** All nodes that currently accept pods. */
  open: readonly string[],
  budgets: readonly Budget[],
  nowUs: number,
): ReadonlyMap<string, ScaleDownVerdict> {
  const begin = group.map((node) => judge(snapshot, node, budgets, nowUs));
  const verdicts = new Map(group.map(({ metadata }, i) => [metadata.name!, begin[i]]));
  const goes = (name: string): boolean => verdicts.get(name)?.state === 'Unneeded';
  // Prefer moving pods to nodes that aren't candidates for removal.
  const places = [...open.filter((name) => !goes(name)), ...open.filter(goes)];
  const gone = new Set<string>();
  for (const [name, verdict] of verdicts) {
    if (verdict.state !== 'Unneeded') continue;
    const before = snapshot.mark;
    const others = places.filter((other) => other !== name && !gone.has(other));
    const pods = toMove(snapshot.podsOn(name), nowUs);
    if (pods.every((pod) => snapshot.place(pod, others).node !== undefined)) gone.add(name);
    else {
      snapshot.reset(before);
      verdicts.set(name, { ...verdict, state: 'NoPlaceToMovePods' });
    }
  }
  return verdicts;
}

/** Checks the reasons to keep a node that don't depend on other nodes. */
function judge(snapshot: Snapshot, node: NodeObject, budgets: readonly Budget[], nowUs: number): ScaleDownVerdict {
  const all = snapshot.podsOn(node.metadata.name!).filter((pod) => !isLate(pod, nowUs));
  const pods = toMove(all, nowUs);
  const share = utilisationOf(node, all);
  const verdict = { utilisation: Math.round(share), pod: '' };
  if (isKept(node)) return { ...verdict, state: 'ScaleDownDisabledAnnotation' };
  if (share >= THRESHOLD) return { ...verdict, state: 'NotUnderutilized' };
  for (const pod of pods) {
    const state = obstacle(pod, budgets);
    if (state !== undefined) return { ...verdict, state, pod: `${pod.metadata.namespace}/${pod.metadata.name}` };
  }
  return { ...verdict, state: 'Unneeded' };
}

import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { podRequests } from '../../kinds/core/pod/requests.ts';
import { belongsToNode } from './obstacles.ts';
import { type NodeObject, nodeLike } from './nodes.ts';
import type { Snapshot } from './options.ts';

type PodObject = Typed<Pod>;

/** Pods below this priority don't trigger a scale-up. Source: --expendable-pods-priority-cutoff. */
const LOWEST_PRIORITY = -10;

/** Reasons that block scale-up regardless of the pods. */
export const BACKED_OFF = 'in backoff after failed scale-up';
export const AT_MOST = 'max node group size reached';

/** Whether the scheduler found no node for the pod, and a new one may help. */
export const isWaiting = ({ metadata, spec, status }: PodObject): boolean =>
  !spec?.nodeName &&
  !metadata.deletionTimestamp &&
  // A pod with a nominated node is waiting for preempted pods to terminate.
  !status?.nominatedNodeName &&
  (spec?.priority ?? 0) >= LOWEST_PRIORITY &&
  status?.conditions?.some(({ type, reason }) => type === 'PodScheduled' && reason === 'Unschedulable') === true;

interface ScaleUpQuestion {
  readonly pods: readonly PodObject[];
  /** Nodes that currently accept pods. */
  readonly open: readonly string[];
  /** Nodes that were requested and aren't Ready yet. */
  readonly coming: readonly string[];
  /** The template for a new node, or undefined if there is no node to base it on. */
  readonly example: NodeObject | undefined;
  /** How many nodes can be added before the group reaches its maximum size. */
  readonly room: number;
  /** True if the provider recently rejected a scale-up. */
  readonly isBackedOff: boolean;
}

export interface ScaleUpPlan {
  readonly add: number;
  /** The pods that the new nodes are for. */
  readonly helped: readonly PodObject[];
  /** The pods that still don't fit anywhere, each with the reason. */
  readonly refused: readonly { readonly pod: PodObject; readonly reason: string }[];
}

/**
 * Calculates how many nodes the pending pods need beyond the existing and upcoming ones. The simulated placements stay
 * in the snapshot. Source: kubernetes autoscaler v1.32 cluster-autoscaler/core/scaleup/orchestrator/orchestrator.go,
 * ScaleUp; estimator/binpacking_estimator.go.
 */
export function planScaleUp(snapshot: Snapshot, question: ScaleUpQuestion): ScaleUpPlan {
  const { pods, coming, example, room, isBackedOff } = question;
  const add = (name: string): void => {
    const daemons = snapshot.podsOn(example!.metadata.name!).filter(belongsToNode);
    const own = daemons.map((pod) => ({ ...pod, metadata: { ...pod.metadata, uid: `${pod.metadata.uid}/${name}` } }));
    snapshot.addNode(nodeLike(example!, name), own);
  };
  if (example) coming.forEach(add);
  const open = example ? [...question.open, ...coming] : question.open;
  const left = pods.filter((pod) => snapshot.place(pod, open).node === undefined);
  const refuseAll = (reason: string): ScaleUpPlan => ({
    add: 0,
    helped: [],
    refused: left.map((pod) => ({ pod, reason })),
  });
  if (!example) return refuseAll('not ready for scale-up');
  if (isBackedOff) return refuseAll(BACKED_OFF);
  if (room <= 0) return refuseAll(AT_MOST);
  return pack(snapshot, left, room, add);
}

/** Packs pods from largest to smallest, each onto the first new node that fits. */
function pack(snapshot: Snapshot, pods: readonly PodObject[], room: number, add: (name: string) => void): ScaleUpPlan {
  const made: string[] = [];
  const helped: PodObject[] = [];
  const refused: { pod: PodObject; reason: string }[] = [];
  for (const pod of [...pods].sort((a, b) => sizeOf(b) - sizeOf(a))) {
    if (snapshot.place(pod, made).node !== undefined) {
      helped.push(pod);
      continue;
    }
    const before = snapshot.mark;
    const name = `template-node-${made.length}`;
    add(name);
    const { node, reasons } = snapshot.place(pod, [name]);
    if (node !== undefined && made.length < room) {
      made.push(name);
      helped.push(pod);
      continue;
    }
    snapshot.reset(before);
    // A pod that's blocked only by the group's maximum size gets that reason later, once the group is full.
    if (node === undefined) refused.push({ pod, reason: reasons.join(', ') });
  }
  return { add: made.length, helped, refused };
}

const MIB = 1_048_576;
const sizeOf = ({ spec }: PodObject): number => {
  const { milliCpu, memoryBytes } = podRequests(spec!);
  return milliCpu + memoryBytes / MIB;
};

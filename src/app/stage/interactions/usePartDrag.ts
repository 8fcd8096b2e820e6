import { useCallback, useState } from 'react';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import type { Target } from '../../state/index.ts';
import { processName } from '../../kit/failures/stopped.ts';
import { isExternalEtcd } from '../layout/control-plane.ts';
import { placeOf } from '../layout/route.ts';
import { deleteObject, fault, processSwitch } from '../../kit/gestures/actions.ts';
import { startDrag, type DragStart, type Spot } from '../../kit/gestures/drag.ts';
import { droppedPod } from '../../kit/gestures/dropped-pod.ts';
import { played } from '../played-cards.ts';
import { targetAt } from '../../kit/gestures/targets.ts';

/**
 * What releasing a part would do. `stay` (a process), `stayOn` (a machine) and `keep` (a pod) do nothing. `move` and
 * `bind` are a pod over another node, which deletes a scheduled pod and leaves a Pending one alone. While the user is
 * the scheduler, a Pending pod has `assign` over a node, and `aim` anywhere else.
 */
type Outcome =
  'stay' | 'stop' | 'start' | 'stayOn' | 'powerOff' | 'keep' | 'delete' | 'move' | 'bind' | 'aim' | 'assign';

/** A pod or a process in the user's hand. */
export interface DraggedPart {
  readonly name: string;
  readonly element: HTMLElement;
  /** Where the element was when the drag started. */
  readonly home: DOMRect;
  readonly from: Spot;
  readonly at: Spot;
  readonly outcome: Outcome;
}

export type TakePart = (from: DragStart, target: Target, element: HTMLElement) => void;

/** A process that is dropped farther than this from its place is stopped. In screen pixels. */
const STOP_DISTANCE = 56;

const isInside = (rect: DOMRect, { clientX: x, clientY: y }: Spot): boolean =>
  x >= rect.left && x <= rect.right && y >= rect.top && y <= rect.bottom;

const nodeAt = (graph: Element | null, at: Spot): Element | undefined =>
  [...(graph?.querySelectorAll('.node-card') ?? [])].find((node) => isInside(node.getBoundingClientRect(), at));

function podOutcome(element: HTMLElement, graph: Element | null): (at: Spot) => Outcome {
  const home = element.closest('.node-card, .pending, .fleet-cell') ?? element;
  return (at) => {
    if (played.getState().bind && home.matches('.pending')) return nodeAt(graph, at) ? 'assign' : 'aim';
    if (isInside(home.getBoundingClientRect(), at)) return 'keep';
    if (!nodeAt(graph, at)) return 'delete';
    return home.matches('.pending') ? 'bind' : 'move';
  };
}

function processOutcome(target: Target, from: Spot): (at: Spot) => Outcome {
  if (processSwitch(target) === 'start') return () => 'start';
  const [near, far]: [Outcome, Outcome] = isExternalEtcd(target.key) ? ['stayOn', 'powerOff'] : ['stay', 'stop'];
  return (at) => (Math.hypot(at.clientX - from.clientX, at.clientY - from.clientY) > STOP_DISTANCE ? far : near);
}

function release({ key }: Target, outcome: Outcome, node: Element | undefined): void {
  if (outcome === 'assign') played.getState().bind?.(key, splitObjectKey(targetAt(node!)!.target.key).name);
  if (outcome === 'stop' || outcome === 'start') fault(outcome, key);
  if (outcome === 'powerOff') fault('power-off', placeOf(key).machine);
  if (outcome !== 'delete' && outcome !== 'move') return;
  droppedPod.setState(outcome === 'move' ? splitObjectKey(key).name : '', true);
  deleteObject(key);
}

/**
 * Dragging a pod out of its node deletes it. Dragging a process away stops it, or starts it if it was stopped. Dragging
 * an external etcd member away powers its machine off.
 */
export function usePartDrag(): { readonly part: DraggedPart | null; readonly takePart: TakePart } {
  const [part, setPart] = useState<DraggedPart | null>(null);
  const takePart: TakePart = useCallback((from, target, element) => {
    const isPod = target.kind === 'object';
    const name = isPod ? splitObjectKey(target.key).name : processName(target.key);
    const graph = element.closest('.stage__graph');
    const outcomeAt = isPod ? podOutcome(element, graph) : processOutcome(target, from);
    const home = element.getBoundingClientRect();
    startDrag(from, {
      move: (at) => setPart({ name, element, home, from, at, outcome: outcomeAt(at) }),
      drop: () => setPart(null),
      release: (at) => release(target, outcomeAt(at), nodeAt(graph, at)),
    });
  }, []);
  return { part, takePart };
}

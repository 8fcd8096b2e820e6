import { useState, type PointerEvent } from 'react';
import { mayChange, refersTo, store, type Target } from '../../state/index.ts';
import { usePullHint } from '../nodes/PullHint.tsx';
import { machineOf, processSwitch } from '../../kit/gestures/actions.ts';
import { isOwnButton, targetAt } from '../../kit/gestures/targets.ts';
import type { TakeNodes } from './useDraggedNodes.ts';
import type { TakePart } from './usePartDrag.ts';

interface Hands {
  /** Undefined if nodes can't be dragged. */
  readonly takeNodes: TakeNodes | undefined;
  readonly takePart: TakePart;
  /** Whether a swipe scrolls the stage. */
  readonly scrolls: boolean;
}

const HANDLES = '.grip, .node-card--row .node-card__header, .stage__graph--played .pending';
/** How far the pointer may slip on a button and still press it, in screen pixels. */
const BUTTON_SLACK = 16;

const isPod = ({ key }: Target): boolean => key.startsWith('pods/');
const isSingledOut = ({ key }: Target): boolean =>
  store().selection.getState().selected?.key === key ||
  store()
    .highlight.getState()
    .shown.some((name) => refersTo(name, key));

function isInScrollingList(element: Element): boolean {
  const list = element.closest('.nowheel');
  return list !== null && list.scrollHeight > list.clientHeight + 1;
}

/**
 * Decides what a drag takes. A mouse takes the pod or process under it, and anywhere else on a node that node. A finger
 * is too wide to aim, so it takes the node unless the part is selected or highlighted. A node that the guide asks for
 * always comes whole. Where a swipe scrolls, a finger needs a handle or a short hold.
 */
export function useGrab({ takeNodes, takePart, scrolls }: Hands) {
  const [fingers, setFingers] = useState(() => matchMedia('(pointer: coarse)').matches);
  const hint = usePullHint();
  const onPointerDown = (event: PointerEvent): void => {
    const { clientX, clientY, pointerType, timeStamp } = event;
    const [at, isFinger] = [event.target as Element, pointerType === 'touch'];
    if (event.button !== 0 || event.shiftKey || (isFinger && !event.isPrimary) || at.closest('input, select')) return;
    const node = targetAt(at.closest('.react-flow__node-worker, .react-flow__node-machine, .control-plane__header'));
    const machine = takeNodes && node && machineOf(node.target);
    const found = targetAt(at.closest('.control-plane__actor, .daemon, .pod'));
    const part = found && (isPod(found.target) || processSwitch(found.target)) ? found : undefined;
    const isAsked = machine === hint.getState();
    const isAimed = part !== undefined && (!isFinger || isSingledOut(part.target));
    const isEmbedded = store().options.embedded === true;
    const mayScroll = scrolls || isEmbedded || isInScrollingList(at);
    const atOnce =
      !mayScroll || isAsked || at.closest(HANDLES) !== null || (isAimed && node !== undefined && !isEmbedded);
    const from = { clientX, clientY, pointerType, timeStamp, atOnce, ...(isOwnButton(at) && { slack: BUTTON_SLACK }) };
    if (machine !== undefined && (isAsked || !isAimed)) takeNodes!(from, [machine]);
    else if (part && mayChange(part.target.key)) takePart(from, part.target, part.element);
  };
  const onPointerDownCapture = ({ pointerType }: PointerEvent): void => setFingers(pointerType === 'touch');
  return { fingers, handlers: { onPointerDown, onPointerDownCapture } };
}

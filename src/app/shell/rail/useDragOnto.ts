import { useCallback, useRef, useState, type PointerEvent as ReactPointerEvent } from 'react';
import type { Target } from '../../state/index.ts';
import { startDrag, type Spot } from '../../kit/gestures/drag.ts';
import { targetAt } from '../../kit/gestures/targets.ts';

/** Describes what dropping at a position would do. `act` performs it. */
export interface Judgement {
  readonly fits: boolean;
  readonly says: string;
  /** The drop target to outline. */
  readonly element?: Element;
  readonly act: () => void;
}

/** An item being dragged from the rail. */
export interface Dragged {
  readonly x: number;
  readonly y: number;
  readonly name: string;
  readonly judgement: Judgement | null;
}

/** A draggable rail item. `judge` returns null where dropping would cancel the drag. */
export interface Thing {
  readonly name: string;
  readonly judge: (at: Element) => Judgement | null;
}

const CLICK_MS = 50;

/** Returns all stage targets at an element, innermost first. */
export function targetsAt(at: Element): readonly { readonly target: Target; readonly element: Element }[] {
  const found: { readonly target: Target; readonly element: Element }[] = [];
  for (let next = targetAt(at); next; next = targetAt(next.element.parentElement)) found.push(next);
  const wire = at.closest('[data-wire]');
  const place = wire?.getAttribute('data-wire') ?? '';
  if (wire && place !== '')
    found.push({
      element: wire,
      target: place.includes('/') ? { kind: 'actor', key: place } : { kind: 'object', key: `nodes/${place}` },
    });
  return found;
}

/** Drags an item from the rail onto the stage by mouse, pen or touch. Escape or dropping elsewhere cancels. */
export function useDragOnto() {
  const [draggedItem, setDraggedItem] = useState<Dragged | null>(null);
  /** Used to ignore the click that fires on the source element when a drag ends. */
  const dragged = useRef(false);
  const grab = useCallback((event: ReactPointerEvent<HTMLElement>, thing: Thing) => {
    if (event.button !== 0) return;
    dragged.current = false;
    // Release the implicit pointer capture of a touch, so that events reach other elements.
    if (event.currentTarget.hasPointerCapture(event.pointerId))
      event.currentTarget.releasePointerCapture(event.pointerId);
    startDrag(event, {
      move: (at) => setDraggedItem({ x: at.clientX, y: at.clientY, name: thing.name, judgement: judgeAt(thing, at) }),
      drop: () => setDraggedItem(null),
      release: (at) => {
        dragged.current = true;
        // The click fires immediately, or never if the item was dropped elsewhere.
        setTimeout(() => (dragged.current = false), CLICK_MS);
        judgeAt(thing, at)?.act();
      },
    });
  }, []);
  const wasDragged = useCallback((): boolean => dragged.current, []);
  return { draggedItem, grab, wasDragged };
}

function judgeAt(thing: Thing, { clientX: x, clientY: y }: Spot): Judgement | null {
  const at = document.elementFromPoint(x, y);
  return at?.closest('.stage__graph') ? thing.judge(at) : null;
}

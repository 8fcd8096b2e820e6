import { useCallback, useState } from 'react';
import { strikeAll } from '../../kit/gestures/actions.ts';
import { startDrag, type DragStart, type Spot } from '../../kit/gestures/drag.ts';

/** The nodes being dragged. `over` is true over the tray, where dropping them powers them off. */
export interface DraggedNodes {
  readonly names: readonly string[];
  readonly x: number;
  readonly y: number;
  readonly over: boolean;
}

export type TakeNodes = (from: DragStart, names: readonly string[]) => void;

/** A drop within this many pixels of the tray counts as inside it. */
const REACH = 24;

/** Tracks nodes that are dragged, and powers them off if they are dropped on the tray. */
export function useDraggedNodes(tray: { readonly current: HTMLElement | null }): {
  readonly draggedItem: DraggedNodes | null;
  readonly take: TakeNodes;
} {
  const [draggedItem, setDraggedItem] = useState<DraggedNodes | null>(null);
  const take = useCallback(
    (from: DragStart, names: readonly string[]) =>
      startDrag(from, {
        move: (at) => setDraggedItem({ names, x: at.clientX, y: at.clientY, over: isOver(tray.current, at) }),
        drop: () => setDraggedItem(null),
        release: (at) => void (isOver(tray.current, at) && strikeAll('power-off', names)),
      }),
    [tray],
  );
  return { draggedItem, take };
}

/** Whether a pointer position is over the tray. */
export function isOver(tray: HTMLElement | null, { clientX: x, clientY: y }: Spot): boolean {
  const rect = tray?.getBoundingClientRect();
  return rect !== undefined && x >= rect.left - REACH && x <= rect.right + REACH && y >= rect.top - REACH;
}

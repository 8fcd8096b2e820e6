import { useMemo, useState, type PointerEvent } from 'react';
import { isPowered, machineOf } from './actions.ts';
import { targetAt } from './targets.ts';
import type { TakeNodes } from './useDraggedNodes.ts';

/**
 * Tracks whether the user is using touch, which is updated on each `pointerdown`. A touch drag pans the view, so the
 * user must hold a node briefly to drag it.
 */
export function useTouch(take: TakeNodes) {
  const [fingers, setFingers] = useState(() => matchMedia('(pointer: coarse)').matches);
  const handlers = useMemo(
    () => ({
      onPointerDownCapture: ({ pointerType }: PointerEvent) => setFingers(pointerType === 'touch'),
      onPointerDown: (event: PointerEvent) => {
        const found = event.pointerType === 'touch' && event.isPrimary ? targetAt(event.target) : undefined;
        const machine = found && machineOf(found.target);
        if (machine === undefined || !isPowered(machine)) return;
        // The drag handle and a row's name need no hold. Elsewhere, a touch that moves right away pans the view.
        const atOnce = (event.target as Element).closest('.pull-hint, .node-card--row .node-card__header') !== null;
        const { clientX, clientY, pointerType, timeStamp } = event;
        take({ clientX, clientY, pointerType, timeStamp, atOnce }, [machine]);
      },
    }),
    [take],
  );
  return { fingers, handlers };
}

import { useEffect, type RefObject } from 'react';
import { startDrag } from '../../../kit/gestures/drag.ts';
import { isOwnButton, targetAt } from '../../../kit/gestures/targets.ts';
import { isPickable, letGo, picked, togglePicked } from '../../../kit/gestures/picked.ts';

/**
 * Shift+click, Shift+Enter and Shift+Space toggle an item, and Shift+drag draws a selection rectangle. A large cluster
 * has its own handlers.
 */
export function usePicking(anchor: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const stage = anchor.current?.closest<HTMLElement>('.stage__graph');
    if (!stage) return undefined;
    const applies = (event: MouseEvent | KeyboardEvent): boolean =>
      event.shiftKey && !stage.classList.contains('stage__graph--fleet');
    const press = (event: MouseEvent): void => {
      if (!applies(event) || event.button !== 0) return;
      // Otherwise React Flow would drag a node or pan the view.
      event.stopPropagation();
      event.preventDefault();
      draw(stage, event);
    };
    const click = (event: MouseEvent): void => {
      if (isOwnButton(event.target)) return;
      // Touch has no Shift key, so a tap extends a selection that already exists.
      const touches = 'pointerType' in event && event.pointerType === 'touch' && picked.getState().keys.length > 0;
      if (!applies(event) && !touches) return;
      event.stopPropagation();
      const found = touches ? targetAt(event.target) : undefined;
      if (found) togglePicked(found.target.key);
    };
    const key = (event: KeyboardEvent): void => {
      if (event.key === 'Escape' && picked.getState().keys.length > 0) return letGo();
      if (!applies(event) || (event.key !== 'Enter' && event.key !== ' ')) return;
      event.stopPropagation();
      event.preventDefault();
      const found = targetAt(event.target);
      if (found) togglePicked(found.target.key);
    };
    stage.addEventListener('mousedown', press, true);
    stage.addEventListener('click', click, true);
    stage.addEventListener('keydown', key, true);
    return () => {
      stage.removeEventListener('mousedown', press, true);
      stage.removeEventListener('click', click, true);
      stage.removeEventListener('keydown', key, true);
      letGo();
    };
  }, [anchor]);
}

function draw(stage: HTMLElement, from: MouseEvent): void {
  const before = picked.getState().keys;
  // A rectangle that starts inside a node selects pods. One that starts outside selects nodes.
  const kind = targetAt(from.target)?.target.key.startsWith('nodes/') === true ? 'pods/' : 'nodes/';
  startDrag(from, {
    move: ({ clientX, clientY }) => {
      const frame = {
        x: Math.min(from.clientX, clientX),
        y: Math.min(from.clientY, clientY),
        width: Math.abs(clientX - from.clientX),
        height: Math.abs(clientY - from.clientY),
      };
      picked.setState({ frame, keys: [...new Set([...before, ...within(stage, frame, kind)])] });
    },
    drop: () => picked.setState({ frame: null }),
    tap: () => {
      const found = targetAt(from.target);
      if (found) togglePicked(found.target.key);
    },
  });
}

function within(
  stage: HTMLElement,
  { x, y, width, height }: { x: number; y: number; width: number; height: number },
  kind: string,
): string[] {
  return [...stage.querySelectorAll<HTMLElement>('[data-target]')].flatMap((element) => {
    const key = element.dataset['target']!.split(' ')[1]!;
    if (!isPickable(key) || !key.startsWith(kind)) return [];
    const { left, top, right, bottom } = element.getBoundingClientRect();
    return left < x + width && right > x && top < y + height && bottom > y ? [key] : [];
  });
}

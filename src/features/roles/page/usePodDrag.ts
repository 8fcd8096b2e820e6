import { useState, type ComponentProps, type PointerEvent } from 'react';

interface Drag {
  readonly uid: string;
  /** Where the pointer went down, and where the tile was then. */
  readonly from: { readonly x: number; readonly y: number; readonly box: DOMRect };
  readonly x: number;
  readonly y: number;
  readonly over?: string | undefined;
}

const nodeAt = ({ clientX, clientY }: PointerEvent): string | undefined =>
  document
    .elementsFromPoint(clientX, clientY)
    .map((element) => element.getAttribute('data-node'))
    .find(Boolean) ?? undefined;

/** Drags a pod's tile by mouse or touch. Letting go anywhere but on a node, or Escape, puts it back. */
export function usePodDrag(onPick: (uid: string) => void, onDrop: (node: string) => void) {
  const [drag, setDrag] = useState<Drag>();
  const propsOf = (uid: string): ComponentProps<'button'> => ({
    // A fixed tile can leave its card's scrolling list.
    style:
      drag?.uid === uid && (drag.x !== 0 || drag.y !== 0)
        ? {
            position: 'fixed',
            zIndex: 5,
            left: drag.from.box.x + drag.x,
            top: drag.from.box.y + drag.y,
            rotate: '4deg',
          }
        : {},
    onClick: () => onPick(uid),
    onPointerDown({ currentTarget, pointerId, button, clientX: x, clientY: y }) {
      if (button !== 0) return;
      currentTarget.setPointerCapture(pointerId);
      onPick(uid);
      setDrag({ uid, from: { x, y, box: currentTarget.getBoundingClientRect() }, x: 0, y: 0 });
    },
    onPointerMove(event) {
      if (drag?.uid === uid)
        setDrag({ ...drag, x: event.clientX - drag.from.x, y: event.clientY - drag.from.y, over: nodeAt(event) });
    },
    onPointerUp(event) {
      const node = drag?.uid === uid && nodeAt(event);
      setDrag(undefined);
      if (node) onDrop(node);
    },
    onPointerCancel: () => setDrag(undefined),
    onKeyDown: ({ key }) => key === 'Escape' && setDrag(undefined),
  });
  return { over: drag?.over, propsOf };
}

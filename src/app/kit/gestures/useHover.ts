import { useEffect, useMemo, type PointerEvent } from 'react';
import { useAppStore } from '../../state/index.ts';

interface HoverHandlers {
  readonly onPointerEnter: (event: PointerEvent) => void;
  readonly onPointerLeave: () => void;
}

/** Handlers that highlight an object everywhere on the stage while the mouse is over an element. */
export function useHover(key: string): HoverHandlers {
  const { highlight } = useAppStore();
  const handlers = useMemo(
    () => ({
      onPointerEnter: ({ pointerType }: PointerEvent) => {
        if (pointerType !== 'touch') highlight.setState({ hovered: key });
      },
      onPointerLeave: () => {
        if (highlight.getState().hovered === key) highlight.setState({ hovered: null });
      },
    }),
    [highlight, key],
  );
  useEffect(() => handlers.onPointerLeave, [handlers]);
  return handlers;
}

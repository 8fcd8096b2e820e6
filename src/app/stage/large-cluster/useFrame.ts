import { useReactFlow } from '@xyflow/react';
import { useCallback, type PointerEvent as ReactPointerEvent } from 'react';
import { startDrag } from '../../kit/gestures/drag.ts';
import type { Ground } from './scene.ts';
import type { LargeClusterViewStore } from './view.ts';

const toggled = (picked: ReadonlySet<string>, name: string | undefined): ReadonlySet<string> =>
  name === undefined ? picked : new Set([...picked, name].filter((other) => other !== name || !picked.has(name)));

/** Shift+drag draws a rectangle that selects the nodes inside it. */
export function useFrame(ground: Ground, view: LargeClusterViewStore): (event: ReactPointerEvent<HTMLElement>) => void {
  const { screenToFlowPosition } = useReactFlow();
  return useCallback(
    (event) => {
      if (!event.shiftKey || event.button !== 0) return;
      const from = screenToFlowPosition({ x: event.clientX, y: event.clientY });
      startDrag(event, {
        move: ({ clientX, clientY }) => {
          const to = screenToFlowPosition({ x: clientX, y: clientY });
          const frame = {
            x: Math.min(from.x, to.x),
            y: Math.min(from.y, to.y),
            width: Math.abs(to.x - from.x),
            height: Math.abs(to.y - from.y),
          };
          view.setState({ frame, picked: new Set(ground.nodesIn(frame)) });
        },
        drop: () => view.setState({ frame: null }),
        tap: () => view.setState(({ picked, hovered }) => ({ picked: toggled(picked, hovered?.node) })),
      });
    },
    [ground, view, screenToFlowPosition],
  );
}

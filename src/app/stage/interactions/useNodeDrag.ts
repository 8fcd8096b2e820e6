import type { Node, OnNodeDrag, XYPosition } from '@xyflow/react';
import { useCallback, useEffect, useMemo, useRef, useState, type MouseEvent } from 'react';
import { store, voidsStorm } from '../../state/index.ts';
import { bindKeys } from '../../ui/index.ts';
import { fault, isPowered } from './actions.ts';
import type { Spot } from './drag.ts';
import { isOver } from './useDraggedNodes.ts';

/** A node that is dropped farther than this from its place is powered off. In stage pixels. */
const POWER_OFF_DISTANCE = 120;

interface Drag {
  readonly id: string;
  readonly position: XYPosition;
  readonly overTray: boolean;
}

/**
 * Dragging a node away, or into the tray, powers it off. Dropping a node that is off outside the tray powers it on.
 * Escape cancels the drag.
 */
export function useNodeDrag(graph: Node[]) {
  const tray = useRef<HTMLElement>(null);
  const [drag, setDrag] = useState<Drag>();
  const dragging = drag !== undefined;
  // React Flow reports the rest of a canceled drag too.
  const isCanceled = useRef(false);
  useEffect(() => {
    if (!dragging) return undefined;
    const cancel = (): void => {
      isCanceled.current = true;
      setDrag(undefined);
    };
    return bindKeys('overlay', { Escape: cancel });
  }, [dragging]);
  const move: OnNodeDrag = useCallback((event, { id, position }) => {
    if (!isCanceled.current) setDrag({ id, position, overTray: isOver(tray.current, spotOf(event)) });
  }, []);
  const start: OnNodeDrag = useCallback(
    (...args) => {
      isCanceled.current = false;
      move(...args);
    },
    [move],
  );
  const stop: OnNodeDrag = useCallback(
    (event, { id, position, data }) => {
      if (isCanceled.current) return;
      const inTray = isOver(tray.current, spotOf(event));
      setDrag(undefined);
      const home = graph.find((node) => node.id === id)?.position ?? position;
      const machine = String(data['name']);
      const pulled = inTray || Math.hypot(position.x - home.x, position.y - home.y) > POWER_OFF_DISTANCE;
      const canPowerOn = !isPowered(machine) && !voidsStorm('restore')(store().playback.getState());
      if (pulled && isPowered(machine)) fault('power-off', machine);
      else if (!inTray && canPowerOn) fault('power-on', machine);
    },
    [graph],
  );
  const nodes = useMemo(
    () =>
      drag
        ? graph.map((node) => (node.id === drag.id ? { ...node, position: drag.position, dragging: true } : node))
        : graph,
    [graph, drag],
  );
  return { tray, nodes, dragging, over: drag?.overTray === true, start, move, stop };
}

/** The pointer position of a mouse or touch event. */
const spotOf = (event: globalThis.MouseEvent | TouchEvent | MouseEvent): Spot =>
  'changedTouches' in event ? event.changedTouches[0]! : event;

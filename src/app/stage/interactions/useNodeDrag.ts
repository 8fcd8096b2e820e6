import { useStoreApi, type Node, type OnNodeDrag, type XYPosition } from '@xyflow/react';
import { useCallback, useEffect, useMemo, useRef, useState, type MouseEvent } from 'react';
import { store, voidsStorm } from '../../state/index.ts';
import { bindKeys } from '../../ui/index.ts';
import type { Rect } from '../layout/geometry.ts';
import { inSight, withHeldNode } from '../layout/held-node.ts';
import { Routes } from '../layout/route.ts';
import { fault, isPowered } from './actions.ts';
import type { Spot } from './drag.ts';
import { isOver } from './useDraggedNodes.ts';

/** A node that is dropped farther than this from its place is powered off. In stage pixels. */
const POWER_OFF_DISTANCE = 120;
/** How much of the tray stays visible under a card, in screen pixels. */
const TRAY_RIM = 8;

interface Drag {
  readonly id: string;
  readonly position: XYPosition;
  readonly overTray: boolean;
  /** The part of the graph that is on the screen. */
  readonly sight: Rect;
}

const isFar = (position: XYPosition, home: XYPosition): boolean =>
  Math.hypot(position.x - home.x, position.y - home.y) > POWER_OFF_DISTANCE;

/** The graph nodes that draw something between cards. */
const FOLLOWERS = new Set(['wires', 'requests']);

/** The graph and the routes of its messages, with the dragged card in the user's hand. */
function withDrag(graph: Node[], routes: Routes, drag: Drag | undefined): { nodes: Node[]; routes: Routes } {
  const card = graph.find(({ id }) => id === drag?.id);
  if (!drag || !card) return { nodes: graph, routes };
  const home = { ...card.position, width: card.width!, height: card.height! };
  const position = inSight(drag.position, home, drag.sight);
  const id = card.type === 'worker' ? String(card.data['name']) : card.id;
  const isPulled = isPowered(String(card.data['name'])) && (drag.overTray || isFar(drag.position, home));
  const layout = withHeldNode(routes.layout, { id, home, position, isPulled });
  const nodes = graph.map((node) => {
    if (node === card) return { ...node, position, dragging: true };
    return FOLLOWERS.has(node.id) ? { ...node, data: { ...node.data, layout } } : node;
  });
  return { nodes, routes: new Routes(layout) };
}

/**
 * Dragging a node away, or into the tray, powers it off. Dropping a node that is off outside the tray powers it on.
 * Escape cancels the drag.
 */
export function useNodeDrag(graph: Node[], routes: Routes) {
  const flow = useStoreApi();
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
  const move: OnNodeDrag = useCallback(
    (event, { id, position }) => {
      const { width, height, transform } = flow.getState();
      const [x, y, zoom] = transform;
      const sight = { x: -x / zoom, y: -y / zoom, width: width / zoom, height: (height - TRAY_RIM) / zoom };
      if (!isCanceled.current) setDrag({ id, position, sight, overTray: isOver(tray.current, spotOf(event)) });
    },
    [flow],
  );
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
      const pulled = inTray || isFar(position, home);
      const canPowerOn = !isPowered(machine) && !voidsStorm('restore')(store().playback.getState());
      if (pulled && isPowered(machine)) fault('power-off', machine);
      else if (!inTray && canPowerOn) fault('power-on', machine);
    },
    [graph],
  );
  const shown = useMemo(() => withDrag(graph, routes, drag), [graph, routes, drag]);
  return { ...shown, tray, dragging, over: drag?.overTray === true, start, move, stop };
}

/** The pointer position of a mouse or touch event. */
const spotOf = (event: globalThis.MouseEvent | TouchEvent | MouseEvent): Spot =>
  'changedTouches' in event ? event.changedTouches[0]! : event;

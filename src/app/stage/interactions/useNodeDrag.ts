import { useReactFlow, useStoreApi, type Node, type XYPosition } from '@xyflow/react';
import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { store, voidsStorm } from '../../state/index.ts';
import { bindKeys } from '../../ui/index.ts';
import type { Rect } from '../layout/geometry.ts';
import { inSight, withHeldNode } from '../layout/held-node.ts';
import { Routes } from '../layout/route.ts';
import { fault, isPowered } from './actions.ts';
import { startDrag, type Spot } from './drag.ts';
import { isOver, type TakeNodes } from './useDraggedNodes.ts';

/** A node that is dropped farther than this from its place is powered off. In screen pixels. */
const POWER_OFF_DISTANCE = 120;
/** The same over the tray. That opens under a phone's last row, which a slip of the finger must not power off. */
const TRAY_DISTANCE = 24;
/** How much of the tray stays visible under a card, in screen pixels. */
const TRAY_RIM = 8;
/** Above the other cards and the tray. */
const HELD_LAYER = 5;

interface Drag {
  readonly id: string;
  readonly position: XYPosition;
  readonly overTray: boolean;
  /** The part of the graph that is on the screen. */
  readonly sight: Rect;
  readonly zoom: number;
}

type OnNodeDrag = (event: Spot | TouchEvent, node: Node) => void;

const isPulledOut = (position: XYPosition, home: XYPosition, overTray: boolean, zoom: number): boolean =>
  zoom * Math.hypot(position.x - home.x, position.y - home.y) > (overTray ? TRAY_DISTANCE : POWER_OFF_DISTANCE);

/** The graph nodes that draw something between cards. */
const FOLLOWERS = new Set(['wires', 'requests']);

/** The graph and the routes of its messages, with the dragged card in the user's hand. */
function withDrag(graph: Node[], routes: Routes, drag: Drag | undefined): { nodes: Node[]; routes: Routes } {
  const card = graph.find(({ id }) => id === drag?.id);
  if (!drag || !card) return { nodes: graph, routes };
  const home = { ...card.position, width: card.width!, height: card.height! };
  // A row is as wide as the stage, so it can only follow sideways by leaving it.
  const position = {
    ...inSight(drag.position, home, drag.sight),
    ...(card.data['isRow'] === true && { x: drag.position.x }),
  };
  const id = card.type === 'worker' ? String(card.data['name']) : card.id;
  const isPulled = isPowered(String(card.data['name'])) && isPulledOut(drag.position, home, drag.overTray, drag.zoom);
  const layout = withHeldNode(routes.layout, { id, home, position, isPulled });
  const nodes = graph.map((node) => {
    if (node === card) return { ...node, position, dragging: true, zIndex: HELD_LAYER };
    return FOLLOWERS.has(node.id) ? { ...node, data: { ...node.data, layout } } : node;
  });
  return { nodes, routes: new Routes(layout) };
}

/** A card is in the tray if the pointer is, or if it has been moved down and its bottom edge is. */
function useTray(graph: Node[]) {
  const tray = useRef<HTMLElement>(null);
  const { flowToScreenPosition } = useReactFlow();
  const isInTray = useCallback(
    (event: Spot | TouchEvent, id: string, { x, y }: XYPosition): boolean => {
      const { width = 0, height = 0, position: home } = graph.find((node) => node.id === id) ?? {};
      const edge = flowToScreenPosition({ x: x + width / 2, y: y + height });
      const isLowered = y - (home?.y ?? y) > 2 * TRAY_DISTANCE;
      return (
        isOver(tray.current, spotOf(event)) || (isLowered && isOver(tray.current, { clientX: edge.x, clientY: edge.y }))
      );
    },
    [graph, flowToScreenPosition],
  );
  return { tray, isInTray };
}

/**
 * Dragging a node away, or into the tray, powers it off. Dropping a node that is off outside the tray powers it on.
 * Escape cancels the drag.
 */
export function useNodeDrag(graph: Node[], routes: Routes) {
  const flow = useStoreApi();
  const { tray, isInTray } = useTray(graph);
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
      if (!isCanceled.current) setDrag({ id, position, sight, zoom, overTray: isInTray(event, id, position) });
    },
    [flow, isInTray],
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
      const inTray = isInTray(event, id, position);
      setDrag(undefined);
      const home = graph.find((node) => node.id === id)?.position ?? position;
      const machine = String(data['name']);
      const pulled = isPulledOut(position, home, inTray, flow.getState().transform[2]);
      const canPowerOn = !isPowered(machine) && !voidsStorm('restore')(store().playback.getState());
      if (pulled && isPowered(machine)) fault('power-off', machine);
      else if (!inTray && canPowerOn) fault('power-on', machine);
    },
    [graph, flow, isInTray],
  );
  // React Flow pans on touch, so a finger's drag is tracked here.
  const take: TakeNodes = (from, [name]) => {
    const card = graph.find(({ type, data }) => type !== 'outside' && data['name'] === name);
    if (!card) return;
    const moved = (at: Spot): Node => movedBy(card, from, at, flow.getState().transform[2]);
    startDrag(from, {
      move: (at) => start(at, moved(at)),
      drop: () => setDrag(undefined),
      release: (at) => stop(at, moved(at)),
    });
  };
  const shown = useMemo(() => withDrag(graph, routes, drag), [graph, routes, drag]);
  return { ...shown, tray, dragging, over: drag?.overTray === true, start, move, stop, take };
}

const movedBy = (card: Node, from: Spot, to: Spot, zoom: number): Node => ({
  ...card,
  position: {
    x: card.position.x + (to.clientX - from.clientX) / zoom,
    y: card.position.y + (to.clientY - from.clientY) / zoom,
  },
});

/** The pointer position of a mouse or touch event. */
const spotOf = (event: Spot | TouchEvent): Spot => ('changedTouches' in event ? event.changedTouches[0]! : event);

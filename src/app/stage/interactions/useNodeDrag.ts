import { useReactFlow, useReactFlowStoreApi, type Node, type XYPosition } from '@xyflow/react';
import { useCallback, useMemo, useRef, useState } from 'react';
import { store, voidsStorm } from '../../state/index.ts';
import type { Rect } from '../../kit/look/geometry.ts';
import { holdsControlPlane, inSight, withHeldNode, type HeldNode } from '../layout/held-node.ts';
import { Routes } from '../layout/route.ts';
import { fault, isPowered } from '../../kit/gestures/actions.ts';
import { startDrag, type Spot } from '../../kit/gestures/drag.ts';
import type { TrayOffer } from './Tray.tsx';
import { isOver, type TakeNodes } from './useDraggedNodes.ts';

/** A node that is dropped farther than this from its place is powered off. In screen pixels. */
const POWER_OFF_DISTANCE = 120;
/** The same for a phone's row, which is lower than a card. */
const ROW_DISTANCE = 80;
/** The same over the tray. That opens under a phone's last row, which a slip of the finger must not power off. */
const TRAY_DISTANCE = 24;
/** How much of the tray stays visible under a card, in screen pixels. */
const TRAY_RIM = 8;
/** The same under a card that is too wide to have the tray's hint beside it. */
const TRAY_HINT_HEIGHT = 30;
/** Above the other cards and the tray. */
const HELD_LAYER = 5;

interface Drag {
  readonly id: string;
  readonly position: XYPosition;
  readonly isOff: boolean;
  readonly overTray: boolean;
  /** The part of the graph that is on the screen. */
  readonly sight: Rect;
  readonly zoom: number;
}

function isPulledOut({ position: home, data }: Node, { position, overTray, zoom }: Drag): boolean {
  const least = overTray ? TRAY_DISTANCE : data['isRow'] === true ? ROW_DISTANCE : POWER_OFF_DISTANCE;
  return zoom * Math.hypot(position.x - home.x, position.y - home.y) > least;
}

/** The graph nodes that draw something between cards. */
const FOLLOWERS = new Set(['subject', 'wires', 'requests']);
/** The graph nodes that draw the control plane. */
const CONTROL_PLANE = new Set(['frame', 'pending']);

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
  const id = card.type === 'machine' ? card.id : String(card.data['name']);
  const isPulled = !drag.isOff && isPulledOut(card, drag);
  const layout = withHeldNode(routes.layout, { id, home, position, isPulled });
  const nodes = graph.map((node) => {
    if (node === card) return { ...node, position, data: { ...node.data, isHeld: true }, zIndex: HELD_LAYER };
    if (CONTROL_PLANE.has(node.id) && holdsControlPlane(layout, id)) {
      const [x, y] = [node.position.x + position.x - home.x, node.position.y + position.y - home.y];
      return { ...node, position: { x, y }, zIndex: HELD_LAYER };
    }
    return FOLLOWERS.has(node.id) ? { ...node, data: { ...node.data, layout } } : node;
  });
  return { nodes, routes: new Routes(layout) };
}

/** A card is in the tray if the pointer is, or if it has been moved down and its bottom edge is. */
function useTray(graph: Node[]) {
  const tray = useRef<HTMLElement>(null);
  const { flowToScreenPosition } = useReactFlow();
  const isInTray = useCallback(
    (at: Spot, id: string, { x, y }: XYPosition): boolean => {
      const { width = 0, height = 0, position: home } = graph.find((node) => node.id === id) ?? {};
      const edge = flowToScreenPosition({ x: x + width / 2, y: y + height });
      const isLowered = y - (home?.y ?? y) > 2 * TRAY_DISTANCE;
      return isOver(tray.current, at) || (isLowered && isOver(tray.current, { clientX: edge.x, clientY: edge.y }));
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
  const flow = useReactFlowStoreApi().viewportStore;
  const { tray, isInTray } = useTray(graph);
  const [drag, setDrag] = useState<Drag>();
  const take: TakeNodes = (from, [name = '']) => {
    const card = graph.findLast(({ type, data }) => type !== 'outside' && data['name'] === name);
    const isOff = !isPowered(name);
    if (!card || (isOff && voidsStorm('restore')(store().playback.getState()))) return;
    const dragTo = (at: Spot): Drag => {
      const { width, height, transform } = flow.getState();
      const [x, y, zoom] = transform;
      const rim = card.width! * zoom < width / 2 ? TRAY_RIM : TRAY_HINT_HEIGHT;
      const sight = { x: -x / zoom, y: -y / zoom, width: width / zoom, height: (height - rim) / zoom };
      // On a phone, a swipe up is an attempt to scroll.
      const isSwipe = card.data['isRow'] === true && !isOff && at.clientY < from.clientY;
      const position = movedBy(
        card.position,
        from,
        isSwipe ? { clientX: at.clientX, clientY: from.clientY } : at,
        zoom,
      );
      return { id: card.id, position, sight, zoom, isOff, overTray: isInTray(at, card.id, position) };
    };
    const release = (at: Spot): void => {
      const last = dragTo(at);
      if (isOff ? !last.overTray : isPulledOut(card, last)) fault(isOff ? 'power-on' : 'power-off', name);
    };
    startDrag(from, { move: (at) => setDrag(dragTo(at)), drop: () => setDrag(undefined), release });
  };
  const shown = useMemo(() => withDrag(graph, routes, drag), [graph, routes, drag]);
  return { ...shown, tray, take, offer: drag && offerOf(drag, shown.routes.layout.held) };
}

function offerOf({ isOff, overTray }: Drag, held: HeldNode | undefined): TrayOffer {
  const hint = isOff ? (overTray ? 'staysOff' : 'powersOn') : held?.isPulled ? 'powersOff' : 'node';
  return { hint, over: overTray, held };
}

const movedBy = ({ x, y }: XYPosition, from: Spot, to: Spot, zoom: number): XYPosition => ({
  x: x + (to.clientX - from.clientX) / zoom,
  y: y + (to.clientY - from.clientY) / zoom,
});

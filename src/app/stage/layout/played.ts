// The control plane while the user does a component's job. That card gets the room for its actions.
import {
  layoutControlPlane,
  ROW_GAP,
  wireUp,
  WIRE_LANE,
  type CardId,
  type ControlPlane,
  type ControlPlaneInput,
} from './control-plane.ts';
import { bottomOf, clamp, rightOf, splitColumns, type Rect } from '../../kit/look/geometry.ts';

/** How many nodes and ReplicaSets each played card lists. */
export type PlayedCards = Readonly<Partial<Record<CardId, { readonly nodes: number; readonly sets: number }>>>;

const [SCHEDULER, CONTROLLERS] = ['kube-scheduler', 'kube-controller-manager'];
/** The heights of a played card's name, of a row of actions, and of the scheduler's queue. */
export const PLAYED = { head: 28, row: 24, queue: 40 };
/** From this width, the cards are side by side. */
const WIDE = 750;
/** What the nodes and the rest of the control plane need beside the cards. */
const REST_HEIGHT = 170;

/** The height of a card whose actions are cells, with three nodes or two ReplicaSets in a row. */
const cellsHeight = ({ nodes = 0, sets = 0 } = {}): number =>
  Math.min(150, 24 + 44 * Math.ceil(nodes / 3) + 28 * Math.ceil(sets / 2));

/** `height` is what the control plane shares with the nodes. Components that have no role are left out. */
export function layoutPlayed(
  input: ControlPlaneInput,
  played: PlayedCards,
  width: number,
  height: number,
): ControlPlane {
  const [scheduler, controllers] = [played[SCHEDULER], played[CONTROLLERS]];
  const wanted =
    PLAYED.head +
    Math.max(
      3 * PLAYED.row,
      scheduler ? PLAYED.queue + scheduler.nodes * PLAYED.row : 0,
      controllers ? (controllers.nodes + controllers.sets) * PLAYED.row : 0,
    );
  const isWide = width >= WIDE;
  const hasRoom = height - wanted >= 2 * REST_HEIGHT - 50;
  const top = controllers
    ? hasRoom
      ? wanted
      : cellsHeight(controllers)
    : 28 + 34 * Math.min(3, Math.ceil(scheduler!.nodes / 3));
  const lower = scheduler && controllers ? 62 : 46;
  const total = isWide ? clamp(height - REST_HEIGHT, 96, Math.min(wanted, 180)) : top + ROW_GAP + lower;
  const plane = layoutControlPlane({ ...input, components: [], detailed: false }, width, total, !isWide);
  const area = plane.cards.get('etcd')!;
  const [cards, cardWires] = [new Map(plane.cards), new Map(plane.cardWires)];
  const place = (id: CardId, rect: Rect, x?: number): void => {
    // The order is the keyboard's.
    cards.delete(id);
    cards.set(id, rect);
    cardWires.set(id, wireUp(plane.bar, rect, x));
  };
  if (isWide) {
    const weights = scheduler && controllers ? [29, 47, 24] : scheduler ? [36, 29, 35] : [21, 49, 30];
    splitColumns(area, weights, WIRE_LANE).forEach((rect, at) => place([SCHEDULER, CONTROLLERS, 'etcd'][at]!, rect));
  } else {
    const row = { ...area, y: bottomOf(area) - lower, height: lower };
    const [other, etcd] = splitColumns(row, scheduler && controllers ? [64, 36] : [9, 11], WIRE_LANE) as [Rect, Rect];
    place(controllers ? CONTROLLERS : SCHEDULER, { ...area, height: top }, rightOf(other) + WIRE_LANE / 2);
    place(controllers ? SCHEDULER : CONTROLLERS, other);
    place('etcd', etcd);
  }
  return { ...plane, cards, cardWires };
}

/** Whether a played scheduler's card has its queue under its name, and not beside it. */
export const hasQueueRow = ({ width, height }: Pick<Rect, 'width' | 'height'>): boolean => height >= 110 && width < 420;

export const playedQueue = (card: Rect): Rect =>
  hasQueueRow(card)
    ? { x: card.x + 6, y: card.y + PLAYED.head - 3, width: card.width - 99, height: PLAYED.queue - 2 }
    : { x: card.x + 66, y: card.y + 2, width: Math.max(58, card.width - 182), height: 24 };

// Where the components are: the API server's clients above its bar, and up to two nodes under it.
import { bottomOf, clamp, equal, splitColumns, sum } from '../../kit/look/geometry.ts';
import type { Rect, Room } from '../drawing/model.ts';
import { HEADER_HEIGHT } from '../drawing/parts.ts';

export interface NodePlan {
  readonly name: string;
  readonly frame: Rect;
  readonly kubelet: Rect;
  readonly runtime: Rect;
  readonly pod: Rect;
}

/** An arrow's words are beside its number if the diagram is `wide`, under it if `tall`, and otherwise left out. */
export type Shape = 'wide' | 'tall' | 'small';

export interface Plan {
  readonly shape: Shape;
  readonly kubectl: Rect;
  readonly controllers: Rect;
  readonly scheduler: Rect;
  readonly etcd: Rect;
  readonly server: Rect;
  readonly nodes: readonly NodePlan[];
}

/** Leaves room for the outline of an answer. */
const MARGIN = 6;

/** The least heights from top to bottom, the cards' shares of the width and their gap, and a node's measures. */
const SIZES = {
  wide: {
    least: { cards: 92, above: 62, bar: 32, below: 50, node: 130 },
    shares: [9, 12, 17, 25],
    gap: 14,
    node: [10, 64, 32],
  },
  tall: {
    least: { cards: 92, above: 92, bar: 32, below: 72, node: 136 },
    shares: [9, 11, 18, 28],
    gap: 6,
    node: [6, 40, 32],
  },
  small: {
    least: { cards: 76, above: 28, bar: 20, below: 24, node: 84 },
    shares: [10, 13, 13, 31],
    gap: 8,
    node: [4, 32, 24],
  },
} as const;

/** The kubelet is on the right, so that its arrows pass beside the node's name. */
function nodePlan(name: string, frame: Rect, shape: Shape): NodePlan {
  const [pad, link, height] = SIZES[shape].node;
  const inner = { x: frame.x + pad, y: frame.y + HEADER_HEIGHT, width: frame.width - 2 * pad, height };
  const [runtime, kubelet] = splitColumns(inner, shape === 'wide' ? [1, 1] : [4, 3], link) as [Rect, Rect];
  const y = bottomOf(runtime) + (shape === 'small' ? pad : 14);
  const pod = { x: inner.x, y, width: Math.min(inner.width, 170), height: bottomOf(frame) - pad - y };
  return { name, frame, kubelet, runtime, pod };
}

export function planOf(room: Room, nodes: readonly string[], shape: Shape): Plan {
  const { least, shares, gap } = SIZES[shape];
  const isSmall = shape === 'small';
  const spare = clamp(room.height - MARGIN - 2 - sum(Object.values(least)), 0, isSmall ? 120 : 80);
  const across = { x: MARGIN, width: room.width - 2 * MARGIN };
  const row = { ...across, y: MARGIN, height: least.cards + spare * 0.2 };
  const columns = splitColumns(row, shares, gap);
  const height = shape === 'wide' ? 44 : 54;
  const [kubectl, controllers, scheduler] = columns.map((column) => ({ ...column, y: bottomOf(row) - height, height }));
  const server = { ...across, y: bottomOf(row) + least.above + spare * 0.3, height: least.bar };
  const band = { ...across, y: bottomOf(server) + least.below + spare * 0.25, height: least.node + spare * 0.2 };
  const frames = splitColumns(band, equal(nodes.length), shape === 'wide' ? 16 : 6);
  return {
    shape,
    kubectl: kubectl!,
    controllers: controllers!,
    scheduler: scheduler!,
    etcd: columns[3]!,
    server,
    nodes: nodes.map((name, at) => nodePlan(name, frames[at]!, shape)),
  };
}

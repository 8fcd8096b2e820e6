// The wires inside a node. A trunk runs down between two columns of pods, with a branch to each endpoint's socket.
import type { Point } from '../../kit/look/geometry.ts';
import { nodeRegions, type CardShape } from '../layout/node-card.ts';
import { hasBranches, placeAt, type Grid, type Slots } from './slots.ts';

/** The way out of a node's card, relative to the corner of its pod field. */
export interface LineExit {
  /** The card's bottom edge. */
  readonly depth: number;
  /** A row's right edge, through which its wires leave. */
  readonly edge: number | undefined;
}

export function exitOf(card: CardShape): LineExit {
  const { pods } = nodeRegions(card);
  // The card's border is 1 px wide.
  return { depth: card.height - pods.y - 1, edge: card.isRow ? card.width - pods.x - 2 : undefined };
}

export interface PodLine {
  readonly socket: Point;
  /** From the socket to the card's edge. Only the point on that edge, if the pod is too small for a branch. */
  readonly points: readonly Point[];
}

/** Nothing is between a row's edge and a pod that is this close to it, in pixels. */
const NEAR_EDGE = 16;

/** A Service's wire to the pod in `slot`. A disk's wire is `aside`, so that both fit in one gap. */
export function podLine(grid: Grid, slot: number, { depth, edge }: LineExit, aside = false): PodLine {
  const { columns, width, height, gutter, field, size } = grid;
  const { x, y } = placeAt(grid, slot);
  const offset = aside ? Math.min(4, gutter / 4) : 0;
  const middle = Math.round(depth / 2) + 4 * offset;
  if (!hasBranches(grid))
    return {
      socket: { x: x + (size === 'dot' ? width / 2 : width), y: y + height / 2 },
      points: [edge === undefined ? { x: Math.round(field.width / 2) + 4 * offset, y: depth } : { x: edge, y: middle }],
    };
  const column = slot % columns;
  const isOnRight = edge !== undefined || columns === 1 || (column % 2 === 0 && column < columns - 1);
  const socket = { x: isOnRight ? x + width : x, y: y + Math.round(height / 2) };
  if (edge !== undefined && edge - socket.x < NEAR_EDGE) return { socket, points: [socket, { ...socket, x: edge }] };
  const trunk = socket.x + (columns === 1 ? 6 + 2 * offset : (isOnRight ? 1 : -1) * (gutter / 2 - offset));
  // In a row, it passes under the other pods and the status.
  const under = depth - (!aside ? 3 : depth - grid.rows * (height + grid.gap) > 8 ? 8 : 0.5);
  const out = edge === undefined ? [{ x: trunk, y: depth }] : [trunk, edge].map((at) => ({ x: at, y: under }));
  return { socket, points: [socket, { x: trunk, y: socket.y }, ...out] };
}

/** A disk's wire leaves the bottom of its pod, unless another pod is in the way. */
export function diskLine(grid: Grid, slot: number, exit: LineExit, slots: Slots): PodLine {
  const { x, y } = placeAt(grid, slot);
  const isFree = ![...slots.values()].some((other) => other > slot && (other - slot) % grid.columns === 0);
  if (!isFree || exit.edge !== undefined) return podLine(grid, slot, exit, true);
  const socket = { x: x + grid.width - Math.min(grid.width / 2, 14), y: y + grid.height };
  return { socket, points: [socket, { ...socket, y: exit.depth }] };
}

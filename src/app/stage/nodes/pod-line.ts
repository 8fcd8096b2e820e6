import type { Point } from '../layout/geometry.ts';
import { nodeRegions, type CardShape } from '../layout/node-card.ts';
import { lineStart, placeAt, type Grid } from './slots.ts';

/** The way out of a node's card, relative to the corner of its pod field. */
export interface LineExit {
  /** The card's bottom edge. */
  readonly depth: number;
  /** Whether lines leave through the right edge instead. */
  readonly isRow: boolean;
  /** The x coordinates at which lines can pass the text under the pods. */
  readonly lanes: readonly number[];
  /** The range of x coordinates that this text takes. */
  readonly text: readonly [from: number, to: number];
}

export function exitOf(card: CardShape, [from, to]: LineExit['text']): LineExit {
  const { pods, lanes } = nodeRegions(card);
  // The card's border is 1 px wide.
  return {
    isRow: card.isRow === true,
    depth: card.height - pods.y - 1,
    lanes: lanes.map((x) => x - pods.x),
    text: [from - pods.x, to - pods.x],
  };
}

/** How far under the pods a line turns, if there is room, and the distances between two Services' lines. */
const [DROP, PITCH, SIDE_BY_SIDE] = [7, 2, 12];
/** The distance that a line keeps from text, and from the corners of a pod. */
const CLEARANCE = 10;

interface Pods {
  readonly grid: Grid;
  readonly taken: readonly number[];
  /** The height of the pod field. */
  readonly height: number;
}

/** The lines of one Service inside a node. All run toward the card's edge. */
export interface ServiceLines {
  /** The part that all of its endpoints share, from under the pods. Empty in a row, which has no room for it. */
  readonly shared: readonly Point[];
  /** The line that gets the arrowhead. It starts at an endpoint, if one has no other pod below it. */
  readonly arrow: readonly Point[];
  /** The whole line of each endpoint, in the order of their slots. */
  readonly own: readonly (readonly Point[])[];
}

/** Where a Service's line enters: under one of its endpoints, or else beside the text that is in the way. */
function entryX({ grid, taken }: Pods, slots: readonly number[], exit: LineExit, lane: number): number {
  const [from, to] = exit.text;
  const lowest = slots.filter((slot) => !lineStart(grid, slot, taken).isBeside);
  const column = Math.min(...(lowest.length > 0 ? lowest : slots).map((slot) => slot % grid.columns));
  // An arrow under another pod would seem to mean that one, so it points between two columns instead.
  const middle =
    lowest.length > 0 || grid.columns === 1
      ? Math.round(placeAt(grid, column).x + grid.width / 2)
      : placeAt(grid, Math.max(1, column)).x - grid.gutter / 2;
  const offset = lane * SIDE_BY_SIDE;
  const isClear = (x: number): boolean =>
    x >= 0 && x <= grid.field.width && (x <= from - CLEARANCE || x >= to + CLEARANCE);
  return (
    [middle - offset, middle + offset, from - CLEARANCE - offset].find(isClear) ?? exit.lanes[lane % exit.lanes.length]!
  );
}

/** From the corner of a row's pods to the middle of its right edge, under anything that is beside them. */
function rowEnding(corner: Point, { depth, lanes: [edge = 0] }: LineExit): Point[] {
  const [side, middle] = [edge - 2, Math.round(depth / 2)];
  const detour = corner.x < side ? [corner.x, side].map((x) => ({ x, y: depth - 2 })) : [];
  return [corner, ...detour, { x: side, y: middle }, { x: edge, y: middle }];
}

/** The lines to the endpoints in `slots`. `service` counts the Services that have a line to this node, from 0. */
export function serviceLines(pods: Pods, slots: readonly number[], exit: LineExit, service: number): ServiceLines {
  const { grid, taken, height } = pods;
  const { isRow } = exit;
  const lane = service % 3;
  const under = placeAt(grid, Math.max(...taken)).y + grid.height;
  const turn = isRow ? height + 1 : under + Math.max(1, Math.min(DROP, Math.ceil((height - under) / 2)) - lane * PITCH);
  const entry = isRow ? grid.field.width + 2 : entryX(pods, slots, exit, lane);
  const ending = isRow ? rowEnding({ x: entry, y: turn }, exit) : [turn, exit.depth].map((y) => ({ x: entry, y }));
  const own = slots.map((slot) => {
    const { x, y, isBeside } = lineStart(grid, slot, taken);
    if (isBeside) return [{ x: x - grid.gutter / 2, y }, { x, y }, { x, y: turn }, ...ending];
    const down = Math.abs(entry - x) <= grid.width / 2 - CLEARANCE ? entry : x;
    return [{ x: down, y }, { x: down, y: turn }, ...ending];
  });
  const [nearest = ending] = own
    .filter((_, at) => !lineStart(grid, slots[at]!, taken).isBeside)
    .sort(([a], [b]) => Math.abs(a!.x - entry) - Math.abs(b!.x - entry));
  return isRow ? { shared: [], arrow: [], own } : { shared: ending, arrow: nearest, own };
}

import { clamp, type Point } from '../layout/geometry.ts';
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

/** How far under the pods a line turns, if there is room, and the distance between two Services' lines. */
const [DROP, PITCH] = [12, 3];
/** The distance that a line keeps from text, and from the corners of its pod. */
const CLEARANCE = 10;

/** The line from the pod in `slot` to the card's bottom edge. It runs straight down, or around text in its Service's lane. */
export function podLine(
  { grid, taken, height }: { readonly grid: Grid; readonly taken: readonly number[]; readonly height: number },
  slot: number,
  { depth, lanes, isRow, text: [from, to] }: LineExit,
  service: number,
): Point[] {
  const { x, y, isBeside } = lineStart(grid, slot, taken);
  const lane = service % lanes.length;
  if (isRow)
    return [
      { x, y },
      { x, y: height + 1 },
      { x: grid.field.width + 2, y: height + 1 },
      { x: grid.field.width + 2, y: depth - 2 },
      { x: lanes[0]!, y: depth - 2 },
      { x: lanes[0]!, y: Math.round(depth / 2) },
    ];
  const start = isBeside ? [{ x: x - grid.gutter / 2, y }] : [];
  const reach = isBeside ? 0 : Math.max(0, grid.width / 2 - CLEARANCE);
  const clear = [x, from - CLEARANCE, to + CLEARANCE]
    .map((at) => clamp(at, x - reach, x + reach))
    .find((at) => at < from - 2 || at > to + 2);
  if (clear !== undefined) return [...start, { x: clear, y }, { x: clear, y: depth }];
  const under = placeAt(grid, Math.max(...taken)).y + grid.height;
  const turn = under + Math.max(1, Math.min(DROP, Math.ceil((height - under) / 2)) - lane * PITCH);
  return [...start, { x, y }, { x, y: turn }, { x: lanes[lane]!, y: turn }, { x: lanes[lane]!, y: depth }];
}

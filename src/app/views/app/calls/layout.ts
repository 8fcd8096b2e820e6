// Fits linked cards into a room. It computes from left to right, and swaps the axes for top to bottom.
import { BoundedCache, getOrInsert } from '../../../../protocol/collections.ts';
import { clamp, flip, sum, type Point, type Rect, type Size } from '../../../kit/look/geometry.ts';
import { arrange, isLane, LANE, settle, withLanes, type Arrangement } from './arrange.ts';
import type { Link } from './model.ts';
import { ranksOf } from './ranks.ts';
import { route, type Bundle, type Span } from './route.ts';
import { grow } from './spread.ts';

export interface Layout {
  readonly boxes: ReadonlyMap<string, Rect>;
  /** By edge ID, from the caller to the callee. */
  readonly paths: ReadonlyMap<string, readonly Point[]>;
  readonly height: number;
}

/** A card's size with its whole name, and the width that it takes if there is room. */
export type SizeOf = (key: string) => Size & { readonly roomyWidth: number };

export const CARD_GAP = 10;
const [COLUMN_GAP, MAX_COLUMN_GAP, MAX_ROW_GAP] = [52, 130, 64];
/** In a gap: the room before the first track, between two tracks, and for an arrowhead. */
const [STUB, TRACK, ARROW] = [8, 6, 11];

const MAX_CACHED = 300;
const cache = new BoundedCache<string, unknown>(MAX_CACHED);

/** Remembers a result by its inputs. Every redraw lays the graph out in several sizes, and the inputs seldom change. */
const cached = <T>(inputs: unknown, compute: () => T): T => getOrInsert(cache, JSON.stringify(inputs), compute) as T;

const ordered = (one: Arrangement): Arrangement => cached([one.ranks, [...one.stops.keys()]], () => arrange(one));

const columnWidths = ({ ranks }: Arrangement, widthOf: (key: string) => number): number[] =>
  ranks.map((slots) => Math.max(0, ...slots.filter((slot) => !isLane(slot)).map(widthOf)));

/** The least width of a layout from left to right. */
export const widthNeeded = (arrangement: Arrangement, sizeOf: SizeOf): number =>
  sum(columnWidths(arrangement, (key) => sizeOf(key).width + COLUMN_GAP)) - COLUMN_GAP;

const breadthsOf = (slots: readonly string[], cardBreadth: (key: string) => number): number[] =>
  slots.map((slot) => (isLane(slot) ? LANE : cardBreadth(slot) + CARD_GAP));

/** Continues each full rank in the next one, until the cards and the lanes fit side by side, or one card is left. */
function wrap(links: readonly Link[], extent: number, cardBreadth: (key: string) => number): Arrangement {
  for (let capacity = extent + CARD_GAP; ; capacity -= 3 * LANE) {
    const wrapped = withLanes(
      links,
      ranksOf(links, (keys) => sum(breadthsOf(keys, cardBreadth)) <= capacity),
    );
    if (capacity < 0 || wrapped.ranks.every((slots) => sum(breadthsOf(slots, cardBreadth)) <= extent + CARD_GAP))
      return wrapped;
  }
}

/** Places the slots across the ranks, in the middle of `extent`. */
function placeAcross(arrangement: Arrangement, breadths: readonly number[][], extent: number): Map<string, Span> {
  const bySlot = new Map(arrangement.ranks.flat().map((slot, at) => [slot, breadths.flat()[at]!]));
  const centers = settle(arrangement, (slot) => bySlot.get(slot)!, extent + CARD_GAP);
  const breadthOf = (slot: string): number => Math.max(0, bySlot.get(slot)! - CARD_GAP);
  const edges = [...centers].flatMap(([slot, center]) => [center - breadthOf(slot) / 2, center + breadthOf(slot) / 2]);
  const shift = Math.round((extent - Math.min(...edges) - Math.max(...edges)) / 2);
  return new Map([...centers].map(([slot, center]) => [slot, { center: center + shift, breadth: breadthOf(slot) }]));
}

interface Plan {
  readonly arrangement: Arrangement;
  /** By rank, with the gaps. */
  readonly breadths: readonly number[][];
  /** Each rank's size in the direction of the calls. */
  readonly depths: readonly number[];
  readonly maxGap: number;
}

/** Lays out a plan from left to right. `length` exceeds the area's width if the gaps need more room than it has. */
function place({ arrangement, breadths, depths, maxGap }: Plan, area: Rect, canGrow: boolean) {
  const spans = placeAcross(arrangement, breadths, area.height);
  const bundles = route(arrangement, spans);
  const tracksIn = (gap: number): number[] => bundles.flatMap((one) => (one.gap === gap ? one.track : []));
  const lastTracks = depths.slice(1).map((_, gap) => Math.max(0, ...tracksIn(gap)));
  const least = lastTracks.map((track) => STUB + track * TRACK + ARROW);
  const extra = clamp((area.width - sum(depths) - sum(least)) / least.length, canGrow ? 0 : -Infinity, maxGap);
  const gaps = least.map((gap) => Math.floor(gap + extra));
  const length = sum(depths) + sum(gaps);
  const left = area.x + Math.max(0, Math.round((area.width - length) / 2));
  const startOf = (rank: number): number => left + sum(depths.slice(0, rank)) + sum(gaps.slice(0, rank));
  const boxes = new Map<string, Rect>();
  arrangement.ranks.forEach((slots, rank) => {
    for (const slot of slots.filter((one) => !isLane(one))) {
      const { center, breadth } = spans.get(slot)!;
      boxes.set(slot, { x: startOf(rank), y: area.y + center - breadth / 2, width: depths[rank]!, height: breadth });
    }
  });
  const crossGap = ({ gap, ports, track }: Bundle, to: string, from: string): Point[] => {
    const [start, end] = [startOf(gap) + depths[gap]!, startOf(gap + 1)];
    const isForward = ports[0].has(from);
    const pitch = TRACK + clamp(extra / 3 / (lastTracks[gap]! + 1), -TRACK, TRACK);
    const x = Math.round(start + STUB + extra / 4 + track * pitch);
    const [first, second] = [ports[0].get(isForward ? from : to)!, ports[1].get(isForward ? to : from)!];
    const bends = first === second ? [] : [first, second].map((y) => ({ x, y }));
    const points = [{ x: start, y: first }, ...bends, { x: end, y: second }];
    return (isForward ? points : points.reverse()).map((point) => ({ ...point, y: area.y + point.y }));
  };
  const pathOf = (stops: readonly string[]): Point[] =>
    stops.slice(1).flatMap((to, at) => {
      const bundle = bundles.find(({ from, ports }) => from === stops[at] && ports.some((side) => side.has(to)))!;
      return crossGap(bundle, to, stops[at]!);
    });
  return { boxes, paths: new Map([...arrangement.stops].map(([id, stops]) => [id, pathOf(stops)])), length };
}

/** Left to right. A column that is too high continues in the next one, if the width allows that. */
function layOutAcross(links: readonly Link[], area: Rect, sizeOf: SizeOf): Layout {
  const heightOf = (key: string): number => sizeOf(key).height;
  // A column of two would make the graph harder to read than smaller cards do.
  const threeCards = 3 * (Math.max(...links.map(({ to }) => heightOf(to))) + 2 * CARD_GAP);
  const wrapped = wrap(links, Math.max(area.height, threeCards), heightOf);
  const arrangement = ordered(widthNeeded(wrapped, sizeOf) <= area.width ? wrapped : withLanes(links, ranksOf(links)));
  const breadths = arrangement.ranks.map((slots) => breadthsOf(slots, heightOf));
  const depths = grow(
    columnWidths(arrangement, (key) => sizeOf(key).width),
    columnWidths(arrangement, (key) => sizeOf(key).roomyWidth),
    Math.max(0, area.width - widthNeeded(arrangement, sizeOf) - 2 * CARD_GAP * breadths.length),
  );
  const height = Math.max(0, area.height, ...breadths.map((rank) => sum(rank) - CARD_GAP));
  return { ...place({ arrangement, breadths, depths, maxGap: MAX_COLUMN_GAP }, { ...area, height }, false), height };
}

/** Top to bottom. It fits any width, because a full row continues in the next one. */
function layOutDown(links: readonly Link[], area: Rect, sizeOf: SizeOf): Layout {
  const arrangement = ordered(wrap(links, area.width, (key) => sizeOf(key).width));
  const breadths = arrangement.ranks.map((slots) => {
    const least = breadthsOf(slots, (key) => sizeOf(key).width);
    const spare = area.width + CARD_GAP - sum(least);
    // Only a name that fills the whole row is cut.
    if (spare < 0) return least.map((breadth, at) => (isLane(slots[at]!) ? breadth : breadth + spare));
    const roomy = breadthsOf(slots, (key) => sizeOf(key).roomyWidth);
    return grow(least, roomy, spare * 0.7);
  });
  const depths = columnWidths(arrangement, (key) => sizeOf(key).height);
  const { boxes, paths, length } = place({ arrangement, breadths, depths, maxGap: MAX_ROW_GAP }, flip(area), true);
  return {
    boxes: new Map([...boxes].map(([key, box]) => [key, flip(box)])),
    paths: new Map([...paths].map(([id, points]) => [id, points.map(({ x, y }) => ({ x: y, y: x }))])),
    height: Math.max(area.height, length),
  };
}

/** Lays out linked cards with their calls along an axis. The layout is at least as high as the area. */
export function layOut(links: readonly Link[], axis: 'x' | 'y', area: Rect, sizeOf: SizeOf): Layout {
  if (links.length === 0) return { boxes: new Map(), paths: new Map(), height: Math.max(0, area.height) };
  const inputs = [axis, area, links.map(({ from, to }) => [from, to, sizeOf(from), sizeOf(to)])];
  return cached(inputs, () => (axis === 'x' ? layOutAcross : layOutDown)(links, area, sizeOf));
}

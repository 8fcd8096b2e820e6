// Fits an arrangement into a room. It computes from left to right, and swaps the axes for top to bottom.
import type { Point, Rect } from '../../drawing/model.ts';
import { arrange, type Slot } from './arrange.ts';
import { idOf, isRouter, USERS, type Link } from './model.ts';
import { ranksOf } from './ranks.ts';
import type { CardSize } from './sizes.ts';

export interface Layout {
  readonly boxes: ReadonlyMap<string, Rect>;
  /** By edge ID, from the caller to the callee. */
  readonly paths: ReadonlyMap<string, readonly Point[]>;
  readonly height: number;
}

export interface LayoutOptions {
  readonly area: Rect;
  readonly size: CardSize;
  /** The width that a card needs for its whole name. */
  readonly widthOf: (key: string) => number;
}

export const CARD_GAP = 10;
const [USERS_WIDTH, USERS_HEIGHT, ROUTER_WIDTH, ROUTER_HEIGHT] = [48, 52, 100, 62];
const [MIN_COLUMN_GAP, COLUMN_GAP, MAX_COLUMN_GAP] = [52, 68, 150];
const [MIN_ROW_GAP, MAX_ROW_GAP, MAX_ROW_CARD] = [20, 64, 280];
const [LANE, ARROW] = [6, 7];

const sum = (values: readonly number[]): number => values.reduce((total, one) => total + one, 0);
const clamp = (value: number, least: number, most: number): number => Math.max(least, Math.min(most, value));
const cardsIn = (rank: readonly Slot[]): string[] => rank.flatMap(({ id, isLane }) => (isLane ? [] : id));
const middleOf = ({ y, height }: Rect): number => y + height / 2;

export function widthNeeded(ranks: ReadonlyMap<string, number>, { minWidth, hasButtons }: CardSize): number {
  const all = new Set(ranks.values()).size;
  const wide = new Set([...ranks].flatMap(([key, rank]) => (key === USERS ? [] : rank))).size;
  return wide * minWidth + (all - wide) * USERS_WIDTH + (all - 1) * (hasButtons ? COLUMN_GAP : MIN_COLUMN_GAP);
}

/** Moves centers apart as little as it takes for their breadths to fit side by side between 0 and `extent`. */
function spread(wanted: readonly number[], breadths: readonly number[], extent: number): number[] {
  const packed = breadths.map((breadth, at) => sum(breadths.slice(0, at)) + breadth / 2);
  const shifts = wanted.map((center, at) => center - packed[at]!);
  return packed.map((center, at) => {
    const shift = (Math.max(...shifts.slice(0, at + 1)) + Math.min(...shifts.slice(at))) / 2;
    return center + clamp(shift, 0, extent - sum(breadths));
  });
}

/** A rank's slots, their breadths with their gaps, and its size in the direction of the calls. */
interface Rank {
  readonly slots: readonly Slot[];
  readonly breadths: readonly number[];
  readonly depth: number;
}

/** The boxes of each card and of each edge's lanes. */
function place(ranks: readonly Rank[], area: Rect, gap: number, pitch: number): Map<string, Rect[]> {
  const extent = area.height + CARD_GAP;
  const reach = Math.max(0.01, ...ranks.flatMap(({ slots }) => slots.map(({ offset }) => Math.abs(offset))));
  const scale = Math.min(1.6 * pitch, (extent - pitch) / 2 / reach);
  const placed = new Map<string, Rect[]>();
  let x = area.x + (area.width - sum(ranks.map(({ depth }) => depth + gap)) + gap) / 2;
  for (const { slots, breadths, depth } of ranks) {
    const air = clamp((extent - sum(breadths)) / slots.length, 0, 14);
    const wanted = slots.map(({ offset }) => extent / 2 + offset * scale);
    const centers = spread(
      wanted,
      breadths.map((one) => one + air),
      extent,
    );
    slots.forEach(({ id, isLane }, at) => {
      const height = isLane ? 0 : breadths[at]! - CARD_GAP;
      const y = Math.round(area.y + clamp(centers[at]! - (height + CARD_GAP) / 2, 0, area.height));
      const width = id === USERS ? Math.min(depth, USERS_WIDTH) : depth;
      placed.set(id, [...(placed.get(id) ?? []), { x: Math.round(x) + depth - width, y, width, height }]);
    });
    x += depth + gap;
  }
  return placed;
}

/** Leads each edge through its lanes. The edges at one side of a card are spread along it, in the order that they leave. */
function route(links: readonly Link[], placed: ReadonlyMap<string, Rect[]>): Omit<Layout, 'height'> {
  const boxes = new Map(links.flatMap(({ from, to }) => [from, to]).map((key) => [key, placed.get(key)![0]!]));
  const stops = links.map((link) =>
    [boxes.get(link.from)!, ...(placed.get(idOf(link)) ?? []), boxes.get(link.to)!].sort((a, b) => a.x - b.x),
  );
  const portOf = (own: Rect[], end: number, next: number): number => {
    const box = own.at(end)!;
    const all = stops
      .filter((one) => one.at(end) === box)
      .sort((a, b) => middleOf(a.at(next)!) - middleOf(b.at(next)!));
    return middleOf(box) + (all.indexOf(own) - (all.length - 1) / 2) * Math.min(36, (box.height - 6) / all.length);
  };
  const paths = links.map((link, at): [string, Point[]] => {
    const own = stops[at]!;
    const points = [
      { x: own[0]!.x + own[0]!.width, y: portOf(own, 0, 1) },
      ...own.slice(1, -1).flatMap(({ x, y, width }) => [x, x + width].map((side) => ({ x: side, y }))),
      { x: own.at(-1)!.x, y: portOf(own, -1, -2) },
    ];
    const isBack = own[0] !== boxes.get(link.from);
    const tip = (isBack ? points.reverse() : points).pop()!;
    return [idOf(link), [...points, { ...tip, x: tip.x + (isBack ? ARROW : -ARROW) }, tip]];
  });
  return { boxes, paths: new Map(paths) };
}

/** Spare width goes to long names first, and then to all workloads. */
function columnWidths(columns: readonly (readonly string[])[], { area, size, widthOf }: LayoutOptions): number[] {
  const widest = (of: (key: string) => number): number[] =>
    columns.map((keys) => Math.max(...keys.map((key) => (key === USERS ? USERS_WIDTH : of(key)))));
  const upTo = (width: number): number[] => widest((key) => (isRouter(key) ? Math.min(width, ROUTER_WIDTH) : width));
  const grow = (widths: readonly number[], wanted: readonly number[]): number[] => {
    const lacks = widths.map((width, at) => Math.max(0, wanted[at]! - width));
    const share = clamp((area.width - sum(widths) - (columns.length - 1) * COLUMN_GAP) / Math.max(1, sum(lacks)), 0, 1);
    return widths.map((width, at) => Math.floor(width + share * lacks[at]!));
  };
  return grow(grow(upTo(size.minWidth), widest(widthOf)), upTo(size.width));
}

/** Left to right. A column of small cards that is too high continues in the next one, if the width allows that. */
export function layOutAcross(links: readonly Link[], options: LayoutOptions): Layout {
  const { area, size } = options;
  const pitch = size.height + CARD_GAP;
  const heightOf = (key: string): number =>
    key === USERS ? USERS_HEIGHT : Math.min(size.height, isRouter(key) ? ROUTER_HEIGHT : Infinity);
  const breadthOf = ({ id, isLane }: Slot): number => (isLane ? LANE : heightOf(id) + CARD_GAP);
  const plain = arrange(links, ranksOf(links));
  const isTooHigh = size.lines < 3 && plain.some((slots) => sum(slots.map(breadthOf)) - CARD_GAP > area.height);
  const wrapped = isTooHigh && ranksOf(links, Math.max(3, Math.floor(area.height / (pitch + LANE))));
  const columns = wrapped && widthNeeded(wrapped, size) <= area.width ? arrange(links, wrapped) : plain;
  const widths = columnWidths(columns.map(cardsIn), options);
  const ranks = columns.map((slots, at) => ({
    slots,
    breadths: slots.map(breadthOf),
    depth: widths[at]!,
  }));
  const gap = Math.min(MAX_COLUMN_GAP, (area.width - sum(ranks.map(({ depth }) => depth))) / (ranks.length - 1));
  const height = Math.max(0, area.height, ...ranks.map(({ breadths }) => sum(breadths) - CARD_GAP));
  return { ...route(links, place(ranks, { ...area, height }, gap, pitch)), height };
}

const swap = ({ x, y, width, height }: Rect): Rect => ({ x: y, y: x, width: height, height: width });

/** Top to bottom. It fits any width, because a full row continues in the next one. */
export function layOutDown(links: readonly Link[], { area, size }: LayoutOptions): Layout {
  const rows = arrange(links, ranksOf(links, Math.max(2, Math.floor(area.width / (size.width + CARD_GAP)))));
  const ranks = rows.map((slots) => {
    const cards = cardsIn(slots);
    const lanes = slots.length - cards.length;
    const lane = Math.min(2 * LANE, area.width / 4 / lanes);
    const card = Math.min(MAX_ROW_CARD, Math.floor((area.width + CARD_GAP - lanes * lane) / cards.length));
    const breadths = slots.map(({ id, isLane }) => (isLane ? lane : id === USERS ? 2 * USERS_WIDTH : card));
    return { slots, breadths, depth: cards.every((key) => key === USERS) ? 20 : size.height };
  });
  const depth = sum(ranks.map((rank) => rank.depth));
  const gaps = Math.max(1, ranks.length - 1);
  const gap = clamp(Math.floor((area.height - depth) / gaps), MIN_ROW_GAP * (size.lines === 3 ? 2 : 1), MAX_ROW_GAP);
  const height = Math.max(area.height, depth + gaps * gap);
  const { boxes, paths } = route(links, place(ranks, swap({ ...area, height }), gap, size.width));
  return {
    boxes: new Map([...boxes].map(([key, box]) => [key, swap(box)])),
    paths: new Map([...paths].map(([id, points]) => [id, points.map(({ x, y }) => ({ x: y, y: x }))])),
    height,
  };
}

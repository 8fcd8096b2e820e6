import { expect } from 'vitest';
import { fit, largestScale, MORE_HEIGHT, omittedIn, type Fitted } from '../../src/app/views/drawing/fit.ts';
import { estimateWidth, sizeOf } from '../../src/app/views/drawing/measure.ts';
import type { Drawing, Figure, Item, Point, Rect, Room } from '../../src/app/views/drawing/model.ts';
import { pointsAlong } from '../../src/app/views/drawing/outlines.ts';

/** The room that a view has on the screens that Kubeglass is made for. */
export const rooms = {
  laptopWithTerminal: { width: 900, height: 400, measure: estimateWidth },
  desktop: { width: 1040, height: 730, measure: estimateWidth },
  phone: { width: 378, height: 240, measure: estimateWidth },
  projector: { width: 700, height: 480, measure: estimateWidth },
} satisfies Record<string, Room>;

const flatten = (items: readonly Item[]): Item[] =>
  items.flatMap((item) => ('children' in item ? [item, ...flatten(item.children)] : [item]));

/** A drawing's items of one kind, at any depth. */
export const itemsOf = <Kind extends Item['kind']>({ items }: Pick<Drawing, 'items'>, kind: Kind) =>
  flatten(items).filter((item): item is Extract<Item, { kind: Kind }> => item.kind === kind);

export const textsOf = (drawing: Pick<Drawing, 'items'>): string[] => itemsOf(drawing, 'text').map(({ text }) => text);

/** Allows for rounding, in pixels. */
const SLACK = 1;

const overlap = (a: Rect, b: Rect): boolean =>
  Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x) > SLACK &&
  Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y) > SLACK;

const contains = (outer: Rect, { x, y, width = 0, height = 0 }: Point & Partial<Rect>, margin = SLACK): boolean =>
  x >= outer.x - margin &&
  y >= outer.y - margin &&
  x + width <= outer.x + outer.width + margin &&
  y + height <= outer.y + outer.height + margin;

const pairs = <T>(all: readonly T[]): [T, T][] => all.flatMap((a, at) => all.slice(at + 1).map((b): [T, T] => [a, b]));

/** Measures the items themselves against the room that the view was given. */
function misfitsOf(drawing: Fitted, room: Room): string[] {
  const { scale } = drawing;
  const edges = flatten(drawing.items).flatMap((item) =>
    item.kind === 'thing' ? [] : item.kind === 'line' ? item.points.map(({ y }) => y) : [item.y, item.y + item.height],
  );
  const [top, bottom] = [Math.min(...edges), Math.max(...edges) + (omittedIn(drawing) > 0 ? MORE_HEIGHT : 0)];
  const over = Math.max(bottom - room.height / scale, drawing.width - room.width / scale);
  if (over > SLACK) return [`It overflows by ${Math.round(over)} px.`];
  const percent = Math.round((100 * (bottom - top) * scale) / room.height);
  return percent < 70 && scale < largestScale(room) ? [`It fills ${percent}% of the height at scale ${scale}.`] : [];
}

/** Describes everything that makes a drawing hard to read. Empty for a good one. With a room, it must also fit and fill it. */
export function defectsOf(drawing: Drawing): string[];
export function defectsOf(drawing: Fitted, room: Room): string[];
export function defectsOf(drawing: Drawing, room?: Room): string[] {
  const [texts, pods] = [itemsOf(drawing, 'text'), itemsOf(drawing, 'pod')];
  const page = { x: 0, y: 0, width: drawing.width, height: drawing.height };
  const labelOf = (item: Item) => ('text' in item ? `"${item.text}"` : 'name' in item ? item.name : item.kind);
  const defects: string[] = drawing.sentences.length === 0 ? ['There is no text equivalent.'] : [];
  if (room) defects.push(...misfitsOf(drawing as Fitted, room));
  for (const item of flatten(drawing.items)) {
    const boxes: readonly (Point & Partial<Rect>)[] = item.kind === 'line' ? item.points : [item];
    if (!boxes.every((box) => contains(page, box))) defects.push(`${labelOf(item)} is clipped.`);
    if (item.kind !== 'line' && (item.width < 0 || item.height < 0)) defects.push(`${labelOf(item)} is inside out.`);
    if (item.kind !== 'pod' && item.kind !== 'thing') continue;
    for (const text of itemsOf({ items: item.children }, 'text'))
      if (!contains(item, text)) defects.push(`${labelOf(text)} sticks out of ${item.name}.`);
  }
  for (const text of texts) if (sizeOf(text) < 12) defects.push(`${labelOf(text)} is under 12 px.`);
  // A Helm template has braces of its own.
  const placeholder = itemsOf(drawing, 'thing').some(({ part }) => part === 'helm/template') ? /\{\{\w/ : /\{\{/;
  for (const text of [...textsOf(drawing), ...drawing.sentences])
    if (placeholder.test(text) || /undefined|NaN|\[object/.test(text)) defects.push(`"${text}" has a missing value.`);
  for (const [a, b] of [...pairs<Item & Rect>(texts), ...pairs<Item & Rect>(pods)])
    if (overlap(a, b)) defects.push(`${labelOf(a)} overlaps ${labelOf(b)}.`);
  const ordered = flatten(drawing.items);
  ordered.forEach((line, at) => {
    // A chart's cursor, a note's arrow and a node's rim are drawn last, on top of everything.
    if (line.kind !== 'line' || !line.isGuide || line.dashed || !/^(ink|bad)$/.test(line.stroke ?? '')) return;
    const along = pointsAlong(line);
    for (const text of ordered.slice(0, at).filter((item) => item.kind === 'text'))
      if (along.some((point) => contains(text, point, -3))) defects.push(`A line is drawn over ${labelOf(text)}.`);
  });
  const closed = pods.filter(({ isOpen }) => !isOpen);
  for (const line of itemsOf(drawing, 'line').filter(({ isGuide }) => !isGuide)) {
    const along = pointsAlong(line);
    const endsAt = (pod: Rect) => [line.points[0]!, line.points.at(-1)!].some((end) => contains(pod, end, 4));
    for (const pod of closed)
      if (!endsAt(pod) && along.some((point) => contains(pod, point, -SLACK)))
        defects.push(`A line passes behind ${pod.name}.`);
  }
  return defects;
}

/** Expects a figure to be without defects in every room, and returns its drawing in one of them. */
export function fitEverywhere(figure: Figure, room: Room = rooms.desktop): Fitted {
  for (const [name, any] of Object.entries(rooms)) expect(defectsOf(fit(figure, any), any), name).toEqual([]);
  return fit(figure, room);
}

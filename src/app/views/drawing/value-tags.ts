// Labels the objects of a mistake with the values that disagree, wherever a drawing has room beside them.
import { bottomOf, inset, overlaps } from '../../kit/look/geometry.ts';
import type { ValueTag } from '../../state/navigation/highlight.ts';
import type { Drawing, Item, LineItem, Point, Rect, Room } from './model.ts';
import { down, LABEL } from './parts.ts';
import { Sheet } from './sheet.ts';

const [HEIGHT, PADDING, GAP, MAX_WIDTH] = [20, 5, 4, 280];
/** How many places above and below its object a tag tries. */
const STEPS = 16;

const flatten = (items: readonly Item[]): Item[] =>
  items.flatMap((item) => (item.kind === 'thing' ? [item, ...flatten(item.children)] : item));

const contains = (a: Rect, b: Rect): boolean =>
  a.x <= b.x && a.y <= b.y && a.x + a.width >= b.x + b.width && a.y + a.height >= b.y + b.height;

/** Nearest first, and below before above. A card with close neighbors has room only inside. */
function* placesBeside(box: Rect, width: number, room: Pick<Drawing, 'width' | 'top'>): Generator<Rect> {
  for (let step = 0; step < STEPS; step++)
    for (const y of [
      box.y + box.height + GAP + 6 * step,
      box.y - HEIGHT - GAP - 6 * step,
      ...(step === 1 && width < box.width ? [box.y + box.height - HEIGHT, box.y] : []),
    ])
      for (const x of [box.x, box.x + box.width - width])
        if (y >= room.top) yield { x: Math.max(0, Math.min(x, room.width - width)), y, width, height: HEIGHT };
}

/** Nothing flows along a line from one side of the mistake to the other. */
function withBrokenLine(
  items: readonly Item[],
  [from, to]: readonly (Rect | undefined)[],
  stroke: ValueTag['tone'],
): Item[] {
  const touches = (box: Rect | undefined, { x, y }: Point): boolean =>
    !!box && overlaps(box, { x: x - 1, y: y - 1, width: 2, height: 2 });
  const joins = ({ points }: LineItem): boolean =>
    from !== to && touches(from, points[0]!) && touches(to, points.at(-1)!);
  return items.map((item) =>
    item.kind === 'line' && item.stroke !== 'ground' && joins(item) ? { ...item, stroke, flows: false } : item,
  );
}

/** A tag covers no text, pod or other object, and stays above `maxHeight`. Without such a place, it's left out. */
export function withValueTags<D extends Drawing>(
  drawing: D,
  tags: readonly ValueTag[] | undefined,
  room: Room,
  maxHeight: number,
): D {
  if (!tags?.length) return drawing;
  const [sheet, outlines, items] = [new Sheet(room), new Sheet(room), flatten(drawing.items)];
  const boxOf = (key: string): Rect | undefined =>
    items.find((item) => item.kind === 'thing' && item.target?.key === key) as Rect | undefined;
  const taken = items.filter((item): item is Item & Rect => item.kind !== 'line' && item.kind !== 'shape') as Rect[];
  for (const { keys, name, text, tone } of tags) {
    const [own, box] = [boxOf(keys[0]!), keys.map(boxOf).find(Boolean)];
    if (!box) continue;
    const label = own ? text : `${name} · ${text}`;
    const width = Math.min(sheet.widthOf(label, LABEL), MAX_WIDTH, drawing.width - 2 * PADDING) + 2 * PADDING;
    const others = taken.filter((one) => !contains(one, box));
    const place = [...placesBeside(box, width, drawing)].find(
      (one) => one.y + HEIGHT <= maxHeight && !others.some((other) => overlaps(one, other)),
    );
    sheet.say(`${name}: ${text}`);
    if (own && tone === 'bad') outlines.shape('box', inset(box, -2), { stroke: tone, strokeWidth: 2, radius: 8 });
    if (!place) continue;
    const [x, isBelow] = [Math.max(place.x, box.x) + 12, place.y > box.y];
    const [top, bottom] = isBelow ? [bottomOf(box), place.y] : [bottomOf(place), box.y];
    const stem = { x, y: top, width: 1, height: bottom - top };
    if (stem.height > 0 && !others.some((other) => overlaps(stem, other)))
      sheet.line(down(x, top, bottom), { stroke: tone });
    taken.push(place);
    sheet.shape('box', place, { fill: `${tone}-soft`, stroke: tone, strokeWidth: 1, radius: 4 });
    sheet.text(label, { ...LABEL, x: place.x + PADDING, y: place.y + 2, maxWidth: width - 2 * PADDING + 1 });
  }
  const [added, outlined] = [sheet.finish(), outlines.finish()];
  // The outlines go over the objects, but under the marks on their edges.
  const marksAt = drawing.items.findLastIndex(({ kind }) => kind === 'thing') + 1;
  return {
    ...drawing,
    height: Math.max(drawing.height, added.height, outlined.height),
    items: [
      ...withBrokenLine(
        drawing.items.toSpliced(marksAt, 0, ...outlined.items),
        tags.map(({ keys }) => boxOf(keys[0]!)),
        tags[0]!.tone,
      ),
      ...added.items,
    ],
    sentences: [...drawing.sentences, ...added.sentences],
  };
}

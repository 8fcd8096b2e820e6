import { nodeNameOf } from '../../../../read-cluster/pods.ts';
import { bottomOf, centerOf } from '../../../kit/look/geometry.ts';
import type { Drawing } from '../../drawing/model.ts';
import { NOTE } from '../../drawing/parts.ts';
import { sayParts } from '../draw-row.ts';
import { causeMarkSize, describeCard, drawCard, drawCauseMark, titleOf } from './draw-card.ts';
import { drawEdges } from './draw-edges.ts';
import { LabelPlacer } from './labels.ts';
import { CARD_GAP, layOut } from './layout.ts';
import { fails, idOf, rowOf, touches, USERS, type Card, type Edge } from './model.ts';
import { BAND_GAP, CHANNEL, GUTTER, pathAside, shelve } from './shelves.ts';
import { cardSizes, sizes, type CardSize } from './sizes.ts';
import { describeEdge, nameOfEdge, type GraphPainter } from './words.ts';

export interface Detail {
  /** The direction of the calls. */
  readonly axis: 'x' | 'y';
  readonly size: CardSize;
  readonly shown: readonly Card[];
}

const [NOTE_HEIGHT, MARK_HEIGHT] = [20, 12];
/** A lower room has no title, and a legend only for guesses. */
const MIN_TITLED_HEIGHT = 300;

function titleOfGraph({ t, graph, prefix }: GraphPainter): { readonly text: string; readonly isObvious: boolean } {
  const names = [...new Set(graph.cards.flatMap((card) => rowOf(card)?.namespace ?? []))].sort();
  const title = t(names.length > 1 ? 'calls.namespaces' : 'namespace', { name: names.join(', ') });
  return {
    text: prefix ? `${title}. ${t('prefix', { prefix })}` : title,
    isObvious: !prefix && names.join() === 'default',
  };
}

const guessesOf = ({ graph }: GraphPainter): string[] =>
  graph.edges.flatMap(({ guessedFrom }) => guessedFrom ?? []).sort();

/** Dashes mark the exceptions. If most of many calls are guesses, the legend says so instead. */
const hasDashes = (painter: GraphPainter): boolean =>
  guessesOf(painter).length <= Math.max(4, painter.graph.edges.length / 2);

/** What the line under the picture says first: about the highlighted card, or a cause that no card has room to say. */
function newsOf(painter: GraphPainter, { size, shown }: Detail): string[] {
  const { t, world, graph, focus } = painter;
  const describe = (card: Card): string => `${titleOf(card)}: ${describeCard(painter, card)}.`;
  const highlighted = shown.find(({ key }) => key === focus.highlighted);
  const isHidden = (edge: Edge): boolean => shown.filter(({ key }) => touches(edge, key)).length < 2;
  const count = graph.edges.filter(
    (edge) => edge.from !== edge.to && touches(edge, highlighted?.key) && isHidden(edge),
  ).length;
  if (highlighted)
    return count > 0 ? [t('calls.legend.hidden', { count, name: highlighted.name })] : [describe(highlighted)];
  const dead = graph.cards.flatMap((card) => rowOf(card)?.pods ?? []).filter(({ state }) => state === 'dead');
  const nodes = new Set(dead.map(({ key }) => nodeNameOf(world.object(key)!)));
  const causes = size.lines === 1 ? shown.filter(({ key }) => graph.causes.includes(key)) : [];
  return [
    ...(nodes.size > 0 ? [t('headline.off', { names: [...nodes].sort().join(', ') })] : []),
    ...causes.map(describe),
  ];
}

/** The line under the picture, with as many of its parts as fit. */
function legendOf(painter: GraphPainter, detail: Detail): string {
  const { sheet, t, graph } = painter;
  const guesses = guessesOf(painter);
  const values = { source: guesses[0] };
  const how = hasDashes(painter) ? 'dashed' : 'guessed';
  const fits = (text: string): boolean => sheet.widthOf(text, NOTE) <= sheet.room.width - 8;
  const long = t(`calls.legend.${how}.long`, values);
  const parts = [
    ...newsOf(painter, detail),
    guesses.length === 0 ? t('calls.legend.arrows') : fits(long) ? long : t(`calls.legend.${how}.short`, values),
    graph.edges.some(({ state }) => state === 'idle') && t('calls.legend.idle'),
  ].filter((part) => part !== false);
  return parts.reduce((line, part) => (fits(`${line} ${part}`) ? `${line} ${part}` : line));
}

function sayGraph(painter: GraphPainter, cards: readonly Card[]): void {
  const { sheet, graph } = painter;
  sheet.say(titleOfGraph(painter).text);
  for (const card of cards) {
    if (card.type !== 'users') sheet.say(`${titleOf(card)}: ${describeCard(painter, card)}`);
    if (card.type === 'row') sayParts(painter, card.row, '');
    for (const edge of graph.edges)
      if (edge.from === card.key) sheet.say(`${nameOfEdge(painter, edge)}: ${describeEdge(painter, edge)}`);
  }
}

/** A card with a note beside it, or only a note. */
interface ShelfItem {
  readonly card?: Card;
  readonly note?: string;
}

/** Plans the shared row and the row of cards without calls, from y = 0. */
function planShelves(painter: GraphPainter, main: CardSize, aside: readonly Card[], alone: readonly Card[]) {
  const { sheet, t, graph, shared } = painter;
  const size = main.lines === 3 ? sizes.medium : { ...main, width: 0 };
  const sizeOf = cardSizes(painter, size, sheet.room.measure);
  const area = { x: GUTTER, width: sheet.room.width - 2 * GUTTER };
  const fill = (items: readonly ShelfItem[], y: number, above: number) => {
    const cardWidth = ({ card }: ShelfItem): number => (card ? Math.min(area.width, sizeOf(card.key).roomyWidth) : 0);
    const widths = items.map((item) => cardWidth(item) + (item.note ? sheet.widthOf(item.note, NOTE) + 12 : 0));
    const boxes = shelve(widths, { ...area, y, height: size.height }, above);
    return items.map((item, at) => ({ ...item, box: boxes[at]!, cardWidth: cardWidth(item) }));
  };
  const callersOf = ({ key }: Card): number =>
    shared.hubs.includes(key) ? graph.edges.filter(({ from, to }) => to === key && from !== key).length : 0;
  // A hub's note says why it's there.
  const noteOf = (card: Card): string =>
    rowOf(card)?.kind === 'DaemonSet' ? 'DaemonSet' : t('calls.callers', { count: callersOf(card) });
  const noted = aside
    .toSorted((a, b) => callersOf(b) - callersOf(a))
    .map((card) => ({ card, ...(callersOf(card) > 0 && { note: noteOf(card) }) }));
  const first = fill(aside.length > 0 ? [{ note: t('calls.shared') }, ...noted] : [], 0, CHANNEL);
  const sharedHeight = Math.max(0, ...first.map(({ box }) => bottomOf(box) + 5));
  const isTitled = alone.length > 0 && !graph.edges.some((edge) => alone.some(({ key }) => touches(edge, key)));
  const title = isTitled ? [{ note: t('calls.none') }] : [];
  const second = fill([...title, ...alone.map((card) => ({ card }))], sharedHeight, CARD_GAP);
  const height = Math.max(sharedHeight, ...second.map(({ box }) => bottomOf(box)));
  return { size, items: [...first, ...second], sharedHeight, height };
}

export function drawCalls(painter: GraphPainter, detail: Detail): Drawing {
  const { sheet, graph, traced, shared } = painter;
  const { axis, size, shown } = detail;
  const { width, height, measure } = sheet.room;
  const keys = new Set(shown.map(({ key }) => key));
  const edges = graph.edges.filter(({ from, to }) => from !== to && keys.has(from) && keys.has(to));
  const main = edges.filter((edge) => shared.main.includes(edge));
  const isIn = (some: readonly Edge[], key: string): boolean => some.some((edge) => touches(edge, key));
  const rest = shown.filter(({ key }) => key !== USERS && !isIn(main, key));
  const aside = rest.filter(({ key }) => isIn(edges, key));
  const alone = rest.filter((card) => !aside.includes(card));
  const shelves = planShelves(painter, size, aside, alone);
  const title = titleOfGraph(painter);
  const hasTitle = height >= MIN_TITLED_HEIGHT && !title.isObvious;
  const hasLegend = height >= MIN_TITLED_HEIGHT || guessesOf(painter).length > 0;
  const top = (hasTitle ? NOTE_HEIGHT : 0) + (axis === 'y' && keys.has(USERS) ? 0 : MARK_HEIGHT);
  const x = aside.length > 0 ? GUTTER : 0;
  const area = {
    x,
    y: top,
    width: width - 2 * x,
    height: height - top - shelves.height - (hasLegend ? NOTE_HEIGHT : 0),
  };
  const layout = layOut(main, axis, area, cardSizes(painter, size, measure, axis));
  const bottom = top + layout.height;
  const boxes = new Map(layout.boxes);
  const linked = shown
    .filter(({ key }) => boxes.has(key))
    .sort((a, b) => boxes.get(a.key)![axis] - boxes.get(b.key)![axis]);
  if (hasTitle) sheet.text(title.text, { x: 4, y: 0, maxWidth: width - 8, bold: true, ...NOTE });
  for (const card of linked) drawCard(painter, card, boxes.get(card.key)!, size);
  const obstacles = [...boxes.values()];
  const band = { x: 0, y: bottom + BAND_GAP, width, height: shelves.sharedHeight - BAND_GAP };
  if (aside.length > 0) sheet.shape('box', band, { fill: 'well' });
  for (const { card, note = '', box: planned, cardWidth } of shelves.items) {
    const box = { ...planned, y: planned.y + bottom };
    obstacles.push(box);
    if (card) boxes.set(card.key, { ...box, width: cardWidth });
    if (card) drawCard(painter, card, boxes.get(card.key)!, shelves.size);
    const at = { x: box.x + cardWidth + 6, y: centerOf(box).y - 8, maxWidth: box.width - cardWidth - 6 };
    sheet.text(note, { ...at, bold: !card, ...NOTE });
  }
  // A line between a hub and the graph is drawn only if it's asked for, or if it fails.
  const isOnShelf = ({ from, to }: Edge): boolean =>
    !layout.boxes.has(from) && !layout.boxes.has(to) && shared.hubs.includes(from) !== shared.hubs.includes(to);
  const drawn = edges.filter((edge) => main.includes(edge) || isOnShelf(edge) || traced.includes(edge) || fails(edge));
  const paths = new Map(
    drawn.map((edge) => [idOf(edge), layout.paths.get(idOf(edge)) ?? pathAside(edge, boxes, bottom, axis)]),
  );
  const room = { x: 0, y: hasTitle ? 16 : 0, width, height: bottom + shelves.height - (hasTitle ? 16 : 0) };
  const placer = new LabelPlacer([...paths.values()], obstacles, room);
  const marks = graph.causes.flatMap((key) =>
    boxes.has(key) ? placer.onCard(boxes.get(key)!, causeMarkSize(painter)) : [],
  );
  drawEdges(painter, drawn, { paths, placer, fontSize: size.statusSize, hasDashes: hasDashes(painter) });
  for (const mark of marks) drawCauseMark(painter, mark);
  if (hasLegend)
    sheet.text(legendOf(painter, detail), { x: 4, y: bottom + shelves.height + 4, maxWidth: width - 8, ...NOTE });
  for (const card of graph.cards) if (!keys.has(card.key)) sheet.omit(card.type === 'row' ? 'workloads' : 'details');
  sayGraph(painter, [...linked, ...rest]);
  return sheet.finish();
}

import type { Drawing, Rect } from '../../drawing/model.ts';
import { sayParts } from '../draw-row.ts';
import { causeMarkOf, describeCard, drawCard, drawCauseMark, titleOf } from './draw-card.ts';
import { drawEdges } from './draw-edges.ts';
import { CARD_GAP, layOutAcross, layOutDown } from './layout.ts';
import { rowOf, USERS, type Card } from './model.ts';
import { sizes, type CardSize } from './sizes.ts';
import { describeEdge, nameOf, nameOfEdge, type GraphPainter } from './words.ts';

export interface Detail {
  /** The direction of the calls. */
  readonly axis: 'x' | 'y';
  readonly size: CardSize;
  readonly shown: readonly Card[];
}

const NOTE = { size: 12, paint: 'ink-soft' } as const;
const [NOTE_HEIGHT, MARK_HEIGHT] = [20, 11];
const MAX_CARD_WIDTH = 240;
/** A lower room has no title, and a legend only for guesses. */
const MIN_TITLED_HEIGHT = 300;

function titleOfGraph({ t, graph, prefix }: GraphPainter): string {
  const names = [...new Set(graph.cards.flatMap((card) => rowOf(card)?.namespace ?? []))].sort();
  const title = t(names.length > 1 ? 'calls.namespaces' : 'namespace', { name: names.join(', ') });
  return prefix ? `${title}. ${t('prefix', { prefix })}` : title;
}

/** Names as many sources of guesses as fit in a line. Undefined without guesses. */
function legendOfGuesses({ sheet, t, graph }: GraphPainter): string | undefined {
  const all = [...new Set(graph.edges.flatMap(({ guessedFrom }) => guessedFrom ?? []))];
  if (all.length === 0) return undefined;
  const texts = [4, 3, 2, 1].map((count) => {
    const sources = all.slice(0, count).join(', ');
    return t(all.length > count ? 'calls.legend.more' : 'calls.legend.all', { sources, more: all.length - count });
  });
  return texts.find((text) => sheet.widthOf(text, NOTE) <= sheet.room.width - 8) ?? t('calls.legend.short');
}

function sayGraph(painter: GraphPainter, cards: readonly Card[]): void {
  const { sheet, graph } = painter;
  sheet.say(titleOfGraph(painter));
  for (const card of cards) {
    if (card.type !== 'users') sheet.say(`${titleOf(card)}: ${describeCard(painter, card)}`);
    if (card.type === 'row') sayParts(painter, card.row, '');
    for (const edge of graph.edges)
      if (edge.from === card.key) sheet.say(`${nameOfEdge(painter, edge)}: ${describeEdge(painter, edge)}`);
  }
}

/** Plans the lines of cards without edges, which go under the graph. */
function planShelf(count: number, width: number, main: CardSize, hasTitle: boolean) {
  const size: CardSize = main.hasButtons ? sizes.medium : main.lines === 3 ? sizes.small : sizes.line;
  const perLine = Math.max(1, Math.min(count, Math.floor(width / (size.width + CARD_GAP))));
  const pitch = Math.min(200, Math.floor((width + CARD_GAP) / perLine));
  const title = hasTitle ? 14 : 0;
  const boxAt = (at: number, top: number): Rect => ({
    x: (at % perLine) * pitch,
    y: top + title + CARD_GAP + Math.floor(at / perLine) * (size.height + CARD_GAP),
    width: pitch - CARD_GAP,
    height: size.height,
  });
  return { size, boxAt, height: title + Math.ceil(count / perLine) * (size.height + CARD_GAP) };
}

export function drawCalls(painter: GraphPainter, { axis, size, shown }: Detail): Drawing {
  const { sheet, t, graph, prefix } = painter;
  const { width, height } = sheet.room;
  const keys = new Set(shown.map(({ key }) => key));
  const edges = graph.edges.filter(({ from, to }) => from !== to && keys.has(from) && keys.has(to));
  const alone = shown.filter(({ key }) => key !== USERS && !edges.some(({ from, to }) => from === key || to === key));
  const hasTitle = height >= MIN_TITLED_HEIGHT;
  const isShelfTitled = hasTitle && alone.length > 0 && edges.length === graph.edges.length;
  const shelf = planShelf(alone.length, width, size, isShelfTitled);
  const legend = legendOfGuesses(painter) ?? (hasTitle ? t('calls.legend.plain') : '');
  const top = hasTitle ? 16 + MARK_HEIGHT : axis === 'y' && keys.has(USERS) ? 0 : MARK_HEIGHT;
  const area = { x: 0, y: top, width, height: height - top - shelf.height - (legend ? NOTE_HEIGHT : 0) };
  const widthOf = (key: string): number => {
    const name = sheet.widthOf(nameOf(painter, key).replace(prefix, ''), { size: size.nameSize, bold: true });
    return Math.min(MAX_CARD_WIDTH, name + 2 * size.padding + (size.lines === 3 ? 2 : 36));
  };
  const layout = (axis === 'x' ? layOutAcross : layOutDown)(edges, { area, size, widthOf });
  const bottom = top + layout.height;
  const boxes = new Map([...layout.boxes, ...alone.map(({ key }, at) => [key, shelf.boxAt(at, bottom)] as const)]);
  const linked = shown
    .filter(({ key }) => layout.boxes.has(key))
    .sort((a, b) => boxes.get(a.key)![axis] - boxes.get(b.key)![axis]);
  if (hasTitle) sheet.text(titleOfGraph(painter), { x: 4, y: 0, maxWidth: width - 8, bold: true, ...NOTE });
  for (const card of linked) drawCard(painter, card, boxes.get(card.key)!, size);
  if (isShelfTitled) sheet.text(t('calls.none'), { x: 4, y: bottom + 5, bold: true, ...NOTE });
  for (const card of alone) drawCard(painter, card, boxes.get(card.key)!, shelf.size);
  const marks = graph.causes.flatMap((key) => (boxes.has(key) ? causeMarkOf(painter, boxes.get(key)!) : []));
  const obstacles = [...boxes.values(), ...marks];
  drawEdges(painter, edges, layout, {
    axis,
    area: { ...area, height: layout.height },
    obstacles,
    fontSize: size.statusSize,
  });
  for (const mark of marks) drawCauseMark(painter, mark);
  sheet.text(legend, { x: 4, y: bottom + shelf.height + 4, maxWidth: width - 8, ...NOTE });
  for (const card of graph.cards) if (!keys.has(card.key)) sheet.omit(card.type === 'row' ? 'workloads' : 'details');
  sayGraph(painter, [...linked, ...alone]);
  return sheet.finish();
}

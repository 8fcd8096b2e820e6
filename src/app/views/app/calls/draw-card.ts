import { CircleHelp, Globe, Users } from 'lucide-react';
import { translate } from '../../../i18n/index.ts';
import { describeLoad } from '../../../kit/components/load-text.ts';
import { percentOf } from '../../../state/queries/traffic.ts';
import { shortNames } from '../../../kit/names/short-names.ts';
import type { Rect } from '../../drawing/model.ts';
import { objectTarget } from '../../drawing/values.ts';
import { BUTTON, describeRow, drawButtons } from '../draw-row.ts';
import { describeRouter, drawRouter } from '../draw-traffic.ts';
import { drawCardPods, podsWidth } from './draw-card-pods.ts';
import { rowOf, type Card } from './model.ts';
import type { CardSize } from './sizes.ts';
import { statusOf, type GraphPainter } from './words.ts';

const SMALL = { size: 12, bold: true } as const;
/** The most room that pods take beside a name in a narrow card. */
const PODS_WIDTH = 51;

export function titleOf(card: Card): string {
  const kind = card.type === 'router' ? card.router.kind : card.type === 'missing' ? 'Service' : rowOf(card)?.kind;
  return kind ? `${kind} ${card.name}` : card.name;
}

export function describeCard(painter: GraphPainter, card: Card): string {
  const [status] = statusOf(painter, card).texts;
  const parts = [
    card.type === 'row' && describeRow(painter, card.row),
    card.type === 'router' ? describeRouter(card.router) : status !== 'Ready' && status,
    card.type === 'row' && card.load && describeLoad(card.load),
    painter.graph.causes.includes(card.key) && painter.t('calls.cause'),
  ];
  return [...new Set(parts)].flatMap((part) => (part ? part.replace(/\.$/, '') : [])).join('. ');
}

function drawUsers({ sheet, t }: GraphPainter, { x, y, width, height }: Rect): void {
  const isFlat = width > height;
  sheet.icon(Users, isFlat ? { x: x + 10, y: y + height - 20 } : { x: x + width / 2 - 16, y }, isFlat ? 18 : 32, 'ink');
  const at = isFlat ? { x: x + 32, y: y + height - 19 } : ({ x: x + width / 2, y: y + 33, align: 'center' } as const);
  sheet.text(t('users'), { ...at, bold: true });
}

function labelOf({ sheet, graph, prefix }: GraphPainter, { name }: Card, width: number, size: CardSize['nameSize']) {
  const fits = (text: string): boolean => sheet.widthOf(text, { size, bold: true }) <= width;
  const alike = graph.cards.map((card) => card.name).filter((other) => other.slice(0, 2) === name.slice(0, 2));
  return shortNames(alike, fits, prefix).get(name)!;
}

function drawName(painter: GraphPainter, card: Card, { x, y, width }: Rect, largest: CardSize['nameSize']): Rect {
  const fits = painter.sheet.widthOf(card.name.replace(painter.prefix, ''), { size: largest, bold: true }) <= width;
  const size = fits ? largest : largest > 13 ? 13 : 12;
  return painter.sheet.text(labelOf(painter, card, width, size), { x, y, size, bold: true });
}

/** Draws the longest form of the status that fits, and the CPU use of the busiest pod if there is room for both. */
function drawStatus(painter: GraphPainter, card: Card, { x, y, width }: Rect, largest: CardSize['statusSize']): void {
  const { sheet, graph } = painter;
  const { tone, texts } = statusOf(painter, card);
  const cpu = card.type === 'row' && card.load && `CPU ${percentOf(card.load)}%`;
  const busy = cpu ? [...texts.map((text) => `${text}, ${cpu}`), ...(tone === 'ok' ? [cpu] : [])] : [];
  const fonts = [{ size: largest, bold: true }, SMALL, { size: 12 }] as const;
  const forms = [...busy, ...texts].flatMap((text) => fonts.map((font) => ({ text, font })));
  const { text, font } = forms.find((form) => sheet.widthOf(form.text, form.font) <= width) ?? forms.at(-1)!;
  const paint = graph.causes.includes(card.key) ? 'bad' : tone === 'done' ? 'ink-soft' : tone;
  if (width >= Math.min(80, sheet.widthOf(text, font))) sheet.text(text, { x, y, maxWidth: width, paint, ...font });
}

function drawTallContent(painter: GraphPainter, card: Card, inner: Rect, size: CardSize): void {
  const { sheet } = painter;
  const gap = size.hasButtons ? 6 : 1;
  const pods = { ...inner, y: inner.y + size.nameSize + 4 + gap, height: size.pod };
  const [right, bottom] = [inner.x + inner.width, inner.y + inner.height];
  const name = drawName(painter, card, inner, size.nameSize);
  drawStatus(painter, card, { ...inner, y: pods.y + size.pod + gap }, size.statusSize);
  if (card.type !== 'row' || card.row.kind === 'Service')
    return sheet.icon(
      card.type === 'host' ? Globe : CircleHelp,
      { x: pods.x, y: pods.y + 2 },
      size.pod - 4,
      'ink-faint',
    );
  const used = drawCardPods(painter, card.row, pods);
  const soft = { size: 12, paint: 'ink-soft' } as const;
  const tag = card.isStandIn ? translate('stage')('pod.standIn') : '';
  const hasRoom = (text: string, taken: number): boolean => taken + sheet.widthOf(text, soft) <= inner.width;
  const tagY = hasRoom(tag, name.width + 8)
    ? name.y + name.height - 17
    : hasRoom(tag, used) && pods.y + size.pod / 2 - 8;
  if (tagY !== false) sheet.text(tag, { x: right, y: tagY, align: 'end', ...soft });
  if (!size.hasButtons) return;
  if (hasRoom(card.row.kind, 3 * BUTTON - 3)) sheet.text(card.row.kind, { x: inner.x, y: bottom - 16, ...soft });
  drawButtons(painter, card.row, { x: right - 3 * BUTTON + 3, y: bottom - BUTTON + 4 });
}

function drawFlatContent(painter: GraphPainter, card: Card, inner: Rect, size: CardSize): void {
  const row = rowOf(card);
  const width = row ? Math.min(Math.max(PODS_WIDTH, inner.width / 3), podsWidth(row, size.pod)) : 0;
  if (row)
    drawCardPods(painter, row, {
      x: inner.x + inner.width - width + 3,
      y: inner.y + 1,
      width: width - 3,
      height: size.pod,
    });
  const name = drawName(painter, card, { ...inner, width: inner.width - width }, size.nameSize);
  // "Ready" would fit beside only some names, as if the others weren't.
  if (size.lines === 1 && card.type === 'row' && !card.load && statusOf(painter, card).tone === 'ok') return;
  const beside = { ...inner, x: name.x + name.width + 8, width: inner.width - width - name.width - 8 };
  drawStatus(painter, card, size.lines === 1 ? beside : { ...inner, y: inner.y + 18 }, size.statusSize);
}

export function drawCard(painter: GraphPainter, card: Card, box: Rect, size: CardSize): void {
  const { sheet, world, graph } = painter;
  if (card.type === 'users') return drawUsers(painter, box);
  if (card.type === 'router') return drawRouter(painter, card.router, box, labelOf(painter, card, box.width - 12, 13));
  const tone = graph.causes.includes(card.key) ? 'bad' : statusOf(painter, card).tone;
  const row = rowOf(card);
  const target = world.object(card.key) && { target: objectTarget(card.key) };
  sheet.thing({ ...box, name: titleOf(card), description: describeCard(painter, card), ...target }, () => {
    const isCalm = tone === 'ok' || tone === 'done';
    const stroke = !isCalm ? (`${tone}-fill` as const) : row?.isSubject ? 'accent' : 'edge-strong';
    sheet.shape('box', box, { fill: 'card', stroke, dashed: !row || row.kind === 'Service' });
    const { padding } = size;
    const inner = {
      x: box.x + padding + 1,
      y: box.y + padding,
      width: box.width - 2 * padding - 2,
      height: box.height - 2 * padding,
    };
    (size.lines === 3 ? drawTallContent : drawFlatContent)(painter, card, inner, size);
  });
}

/** The box of the mark on a card's upper edge. */
export function causeMarkOf({ sheet, t }: GraphPainter, card: Rect): Rect {
  const width = sheet.widthOf(t('calls.cause'), SMALL) + 14;
  return { x: card.x + card.width - width - 6, y: Math.max(0, card.y - 11), width, height: 17 };
}

export function drawCauseMark({ sheet, t }: GraphPainter, box: Rect): void {
  sheet.shape('pill', box, { fill: 'bad' });
  sheet.text(t('calls.cause'), { x: box.x + 7, y: box.y, paint: 'card', ...SMALL });
}

import { CircleHelp, Globe, Users } from 'lucide-react';
import { describeLoad } from '../../../kit/components/load-text.ts';
import { percentOf } from '../../../state/queries/traffic.ts';
import { shortNames } from '../../../kit/names/short-names.ts';
import { centerOf, inset, rightOf, type Rect, type Size } from '../../../kit/look/geometry.ts';
import { CARD, LABEL, NOTE } from '../../drawing/parts.ts';
import { objectTarget } from '../../drawing/values.ts';
import { BUTTON, describeRow, drawButtons } from '../draw-row.ts';
import { describeRouter, drawRouter } from '../draw-traffic.ts';
import { drawCardPods } from './draw-card-pods.ts';
import { rowOf, touches, type Card } from './model.ts';
import { podsWidth, sidePadding, type CardSize } from './sizes.ts';
import { statusOf, type GraphPainter } from './words.ts';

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

function drawUsers({ sheet, t }: GraphPainter, box: Rect): void {
  const isFlat = box.width > box.height && box.height < 52;
  const { x, y } = isFlat ? centerOf(box) : { ...box, x: rightOf(box) - 24 };
  sheet.icon(Users, isFlat ? { x: x - 31, y: y - 9 } : { x: x - 16, y }, isFlat ? 18 : 32, 'ink');
  sheet.text(t('users'), { ...(isFlat ? { x: x - 9, y: y - 8 } : { x, y: y + 33, align: 'center' }), bold: true });
}

function labelOf({ sheet, graph, prefix }: GraphPainter, { name }: Card, width: number, size: CardSize['nameSize']) {
  const fits = (text: string): boolean => sheet.widthOf(text, { size, bold: true }) <= width;
  const alike = graph.cards.map((card) => card.name).filter((other) => other.slice(0, 2) === name.slice(0, 2));
  return shortNames(alike, fits, prefix).get(name)!;
}

function drawName(painter: GraphPainter, card: Card, { x, y, width }: Rect, size: CardSize['nameSize']): Rect {
  return painter.sheet.text(labelOf(painter, card, width, size), { x, y, size, bold: true });
}

/** Draws the longest form of the status that fits, and the CPU use of the busiest pod if there is room for both. */
function drawStatus(painter: GraphPainter, card: Card, { x, y, width }: Rect, largest: CardSize['statusSize']): void {
  const { sheet, graph } = painter;
  const { tone, texts } = statusOf(painter, card);
  const cpu = card.type === 'row' && card.load && `CPU ${percentOf(card.load)}%`;
  const busy = cpu ? [...texts.map((text) => `${text}, ${cpu}`), ...(tone === 'ok' ? [cpu] : [])] : [];
  const fonts = [{ size: largest, bold: true }, LABEL, { size: 12 }] as const;
  const forms = [...busy, ...texts].flatMap((text) => fonts.map((font) => ({ text, font })));
  const { text, font } = forms.find((form) => sheet.widthOf(form.text, form.font) <= width) ?? forms.at(-1)!;
  const paint = graph.causes.includes(card.key) ? 'bad' : tone === 'done' || tone === 'ok' ? 'ink-soft' : tone;
  if (width >= Math.min(80, sheet.widthOf(text, font))) sheet.text(text, { x, y, maxWidth: width, paint, ...font });
}

function drawTallContent(painter: GraphPainter, card: Card, inner: Rect, size: CardSize): void {
  const { sheet } = painter;
  const pods = { ...inner, y: inner.y + size.nameSize + 10, height: size.pod };
  const bottom = inner.y + inner.height;
  drawName(painter, card, inner, size.nameSize);
  drawStatus(painter, card, { ...inner, y: pods.y + size.pod + 6 }, size.statusSize);
  if (card.type !== 'row' || card.row.kind === 'Service')
    return sheet.icon(card.type === 'host' ? Globe : CircleHelp, { ...pods, y: pods.y + 2 }, size.pod - 4, 'ink-faint');
  drawCardPods(painter, card.row, pods);
  if (sheet.widthOf(card.row.kind, NOTE) + 3 * BUTTON - 3 <= inner.width)
    sheet.text(card.row.kind, { x: inner.x, y: bottom - 16, ...NOTE });
  drawButtons(painter, card.row, { x: rightOf(inner) - 3 * BUTTON + 3, y: bottom - BUTTON + 4 });
}

function drawFlatContent(painter: GraphPainter, card: Card, inner: Rect, size: CardSize): void {
  // The pods' fill already says that they are Ready.
  const hasStatus = card.type !== 'row' || card.load || statusOf(painter, card).tone !== 'ok';
  const y = hasStatus && size.lines === 2 ? inner.y : centerOf(inner).y - size.nameSize / 2 - 2;
  // Further pods can use the room that the name leaves.
  const free = inner.width - painter.sheet.widthOf(card.name, { size: size.nameSize, bold: true }) - 1;
  const wanted = (rowOf(card)?.pods.length ?? 0) * (size.pod + 3) + 4;
  const width = inner.width - Math.max(podsWidth(card, size), Math.min(free, wanted));
  const pods = { x: inner.x + width + 7, y: y + (size.nameSize + 4 - size.pod) / 2, height: size.pod };
  if (card.type === 'row') drawCardPods(painter, card.row, { ...pods, width: rightOf(inner) - pods.x });
  const name = drawName(painter, card, { ...inner, y, width }, size.nameSize);
  const beside = { ...name, x: rightOf(name) + 8, width: width - name.width - 8 };
  if (hasStatus) drawStatus(painter, card, size.lines === 1 ? beside : { ...inner, y: y + 18 }, size.statusSize);
}

export function drawCard(painter: GraphPainter, card: Card, box: Rect, size: CardSize): void {
  const { sheet, world, graph, traced } = painter;
  if (card.type === 'users') return drawUsers(painter, box);
  if (card.type === 'router') return drawRouter(painter, card.router, box, labelOf(painter, card, box.width - 12, 13));
  const tone = graph.causes.includes(card.key) ? 'bad' : statusOf(painter, card).tone;
  const row = rowOf(card);
  const target = world.object(card.key) && { target: objectTarget(card.key) };
  const isLinked = traced.some((edge) => touches(edge, card.key));
  const thing = { ...box, name: titleOf(card), description: describeCard(painter, card), ...target };
  // A tooltip would hide the lines that pointing highlights, so the legend describes a workload.
  sheet.thing({ ...thing, hasTooltip: !row }, () => {
    const isCalm = tone === 'ok' || tone === 'done';
    const stroke = !isCalm ? (`${tone}-fill` as const) : row?.isSubject || isLinked ? 'accent' : CARD.stroke;
    const fill = isLinked && isCalm ? 'accent-soft' : CARD.fill;
    const dashed = !row || row.kind === 'Service';
    sheet.shape('box', box, { fill, stroke, dashed, radius: size.lines === 1 ? 7 : 10 });
    const inner = inset(box, sidePadding(size), size.padding);
    (size.lines === 3 ? drawTallContent : drawFlatContent)(painter, card, inner, size);
  });
}

export const causeMarkSize = ({ sheet, t }: GraphPainter): Size => ({
  width: sheet.widthOf(t('calls.cause'), LABEL) + 14,
  height: 17,
});

export function drawCauseMark({ sheet, t }: GraphPainter, box: Rect): void {
  sheet.shape('pill', box, { fill: 'bad' });
  sheet.text(t('calls.cause'), { x: box.x + 7, y: box.y, paint: 'card', ...LABEL });
}

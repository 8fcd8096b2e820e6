import { X } from 'lucide-react';
import { squareAt } from '../../kit/look/geometry.ts';
import { drawMeter } from '../drawing/meter.ts';
import type { Point } from '../drawing/model.ts';
import { badgeWidth, drawSign, drawStatus, NOTE } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { Card, Row } from './cards.ts';

const PADDING = 9;
const LINE = 17;
const COLUMN_WIDTH = 330;
const MAX_SLOTS = 6;
const GAUGE_WIDTH = 110;
const NAME = { size: 15, bold: true } as const;

const fontOf = ({ mono = false, paint }: Row) =>
  ({ size: 12, mono, bold: !mono && !!paint && paint !== 'ink-soft' }) as const;

/** The width of what is drawn after a row's text. */
function figureWidth({ slots, gauge }: Row, width: number): number {
  if (slots) return slots.count > MAX_SLOTS ? 52 : 17 * slots.count + 6;
  return gauge === undefined ? 0 : Math.min(GAUGE_WIDTH, width / 3);
}

function drawFigure(sheet: Sheet, { slots, gauge }: Row, { x, y }: Point, width: number): void {
  if (gauge !== undefined) {
    drawMeter(sheet, { x: x + 6, y: y + 3, width: width - 6, height: 11 }, gauge);
  } else if (slots && slots.count > MAX_SLOTS) {
    sheet.text(`✕ ${slots.filled}/${slots.count}`, {
      x: x + 4,
      y,
      size: 12,
      paint: slots.filled > 0 ? 'bad' : 'ink-soft',
      maxWidth: width - 4,
    });
  } else
    for (let at = 0; at < (slots?.count ?? 0); at++) {
      const center = { x: x + 13.5 + 17 * at, y: y + 8.5 };
      if (at < slots!.filled) drawSign(sheet, X, center, 15, { fill: 'bad' });
      else sheet.shape('pill', squareAt(center, 15), { stroke: 'ink-faint', strokeWidth: 1, dashed: true });
    }
}

/** Lays out a card's content for a width. `draw` puts it at a corner. */
export function measureCard(sheet: Sheet, card: Card, outerWidth: number) {
  const { name, detail, state, rows } = card;
  const width = outerWidth - 2 * PADDING;
  const badge = state ? Math.min(width, badgeWidth(sheet, state.text, state.tone)) : 0;
  const nameWidth = sheet.widthOf(name, NAME);
  const isBadgeBelow = Math.min(nameWidth, 110) + badge + 6 > width;
  const beside = width - (isBadgeBelow ? 0 : badge + 6);
  const isDetailBelow = nameWidth + 8 + sheet.widthOf(detail, { size: 12 }) > beside;
  const top = 28 + (isDetailBelow ? LINE - 2 : 0) + (isBadgeBelow ? 22 : 0);
  const columns = Math.max(1, Math.min(2, Math.floor(width / COLUMN_WIDTH)));
  const columnWidth = (width - 24 * (columns - 1)) / columns;
  const perColumn = Math.ceil(rows.length / columns);
  const bottoms = Array.from({ length: columns }, () => top);
  // The figures line up after the longest text that has one.
  const figureX = Math.max(
    0,
    ...rows.map((row) => (figureWidth(row, width) > 0 ? sheet.widthOf(row.text, fontOf(row)) : 0)),
  );
  const placed = rows.map((row, at) => {
    const column = Math.floor(at / perColumn);
    const maxWidth = columnWidth - (row.icon ? 17 : 0) - figureWidth(row, columnWidth);
    const lines = row.mono ? [row.text] : sheet.wrap(row.text, maxWidth, fontOf(row));
    const y = bottoms[column]!;
    bottoms[column] = y + LINE * lines.length;
    return { row, lines, maxWidth, x: column * (columnWidth + 24), y };
  });
  const draw = (corner: Point): void => {
    const [x, y] = [corner.x + PADDING, corner.y];
    const title = sheet.text(name, { x, y: y + 5, ...NAME, maxWidth: beside });
    const at = isDetailBelow ? { x, y: y + 25, maxWidth: width } : { x: x + title.width + 8, y: y + 8 };
    sheet.text(detail, { ...at, ...NOTE });
    const badgeAt = isBadgeBelow ? { x, y: y + top - 23 } : { x: x + width - badge, y: y + 5 };
    if (state) drawStatus(sheet, state.text, state.tone, { ...badgeAt, maxWidth: badge });
    for (const { row, lines, maxWidth, ...offset } of placed) {
      const [left, line] = [x + offset.x + (row.icon ? 17 : 0), y + offset.y];
      const paint = row.paint ?? 'ink';
      if (row.icon) sheet.icon(row.icon, { x: left - 17, y: line + 1.5 }, 13, paint);
      lines.forEach((text, number) =>
        sheet.text(text, { x: left, y: line + number * LINE, ...fontOf(row), paint, maxWidth }),
      );
      const [start, length] = [Math.min(maxWidth, figureX + 4), figureWidth(row, columnWidth)];
      drawFigure(sheet, row, { x: left + start, y: line }, length);
      if (row.caption && sheet.widthOf(row.caption, { size: 12 }) + 4 <= maxWidth - start)
        sheet.text(row.caption, { x: left + start + length + 4, y: line, ...NOTE });
    }
  };
  return { height: Math.max(...bottoms) + 5, draw };
}

import type { Point, Rect } from '../drawing/model.ts';
import type { Context } from './context.ts';
import { drawDisk, unitAt } from './draw-pods.ts';
import { NO_NODE } from './places.ts';
import { CELL_GAP, MAX_UNITS, ROW_GAP, SHELF_GAP, type PlannedRow } from './plan.ts';

/** Draws a cable from each pod to its disks. It follows the column's edge where it can't go straight down. */
function drawCables({ sheet, columns, density }: Context, planned: PlannedRow, rowY: number, shelfY: number): void {
  const { cells, shelf, mainHeight } = planned;
  const lane = shelfY + SHELF_GAP / 2;
  const hasButtonsBelow = columns.isNarrow && density !== 'dense';
  for (const [id, { x }] of columns.places) {
    const cell = cells.get(id)!;
    if (id === NO_NODE || cell.units.length > MAX_UNITS) continue;
    cell.units.forEach(({ pod }, at) => {
      const corner = unitAt(cell, at, { x, y: rowY + Math.round((mainHeight - cell.height) / 2) });
      const from = { x: corner.x + cell.podWidth / 2, y: corner.y + cell.podHeight };
      const y = from.y + CELL_GAP / 2;
      const isBlocked = at + cell.perLine < cell.units.length;
      const down: Point[] = hasButtonsBelow
        ? [{ x: from.x, y: shelfY }]
        : isBlocked
          ? [from, { x: from.x, y }, { x: x + 2, y }]
          : [from];
      for (const [disk, box] of shelf.boxes) {
        if (!pod?.claims.includes(disk.key)) continue;
        const to = { x: box.x + box.width / 2, y: shelfY + box.y };
        const side = { x: box.x, y: to.y + box.height / 2 };
        const isCovered = [...shelf.boxes.values()].some((other) => other.x === box.x && other.y < box.y);
        const end = isCovered
          ? [{ x: side.x - 3, y: lane }, { ...side, x: side.x - 3 }, side]
          : [{ x: to.x, y: lane }, to];
        const points = [...down, { x: down.at(-1)!.x, y: lane }, ...end];
        const stroke = pod.state === 'dead' ? 'bad' : 'ink-soft';
        sheet.line(points, { stroke, strokeWidth: 2, dashed: pod.state !== 'ok' });
      }
    });
  }
}

/** Draws the disks that outlive any node under their workload's box, on a strip that cuts across the columns. */
export function drawShelf(context: Context, planned: PlannedRow, row: Rect, prefix: string): void {
  const { sheet, t, columns } = context;
  const { boxes, height } = planned.shelf;
  if (height === 0) return;
  const top = row.y + row.height;
  const strip = { ...row, y: top + SHELF_GAP, height: height - SHELF_GAP };
  // Ends the columns' shading.
  sheet.shape('box', { ...row, y: top + 1, height: height + ROW_GAP - 1 }, { fill: 'well', radius: 0 });
  sheet.shape('box', strip, { stroke: 'edge-strong', strokeWidth: 1 });
  const place = { x: row.x + 8, y: strip.y + strip.height / 2 - 8, maxWidth: columns.names.width - 8 };
  sheet.text(t(columns.isNarrow ? 'disk.outsideShort' : 'disk.outside'), { ...place, size: 12, bold: true });
  drawCables(context, planned, row.y, top);
  for (const [disk, box] of boxes) drawDisk(context, disk, { ...box, y: top + box.y }, prefix);
  sheet.say(`${t('disk.outside')}: ${[...boxes.keys()].map(({ name }) => name).join(', ')}`);
}

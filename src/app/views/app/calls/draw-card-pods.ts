import { Box, PowerOff, Trash2, X } from 'lucide-react';
import { describeLoad } from '../../../kit/components/load-text.ts';
import { loadOf, percentOf } from '../../../state/queries/traffic.ts';
import type { Rect } from '../../drawing/model.ts';
import { drawPod, NOTE } from '../../drawing/parts.ts';
import type { Painter } from '../context.ts';
import { drawDisk } from '../draw-pods.ts';
import type { PodFacts, Row } from '../model.ts';

const [GAP, MIN_POD, COUNT_WIDTH] = [3, 14, 26];

function drawSquarePod({ sheet, world }: Painter, { key, state, status }: PodFacts, box: Rect): void {
  const load = state === 'dead' ? undefined : loadOf(world, key);
  const { x, y, width } = box;
  const draw = (): void => {
    const icon = status === 'Terminating' ? Trash2 : state === 'bad' ? X : state === 'dead' ? PowerOff : Box;
    const side = Math.max(10, Math.round(width / 2));
    if (width >= 20 || icon !== Box) sheet.icon(icon, { x: x + (width - side) / 2, y: y + (width - side) / 2 }, side);
    if (!load || width < 30 || state !== 'ok') return;
    const bar = { x: x + 7, y: y + width - 7, width: width - 14, height: 3 };
    sheet.shape('pill', bar, { fill: 'on-color', opacity: 0.35 });
    sheet.shape('pill', { ...bar, width: bar.width * Math.min(1, percentOf(load) / 100) }, { fill: 'on-color' });
  };
  drawPod(sheet, world, world.object(key)!, box, { draw, ...(load && { note: describeLoad(load) }) });
}

/** Draws a workload's pods and disks as large as they fit. Pods without room are counted. */
export function drawCardPods(painter: Painter, row: Row, area: Rect): void {
  const { sheet } = painter;
  const fitting = (length: number, side: number): number => Math.floor((length + GAP) / (side + GAP));
  const total = row.pods.length + row.disks.length;
  const canCount = area.width >= MIN_POD + GAP + COUNT_WIDTH;
  let side = area.height;
  while (side > MIN_POD && fitting(area.width, side) * fitting(area.height, side) < total) side--;
  const lines = fitting(area.height, side);
  const isCrowded = fitting(area.width, side) * lines < row.pods.length;
  const perLine = Math.max(1, fitting(area.width - (isCrowded && canCount ? COUNT_WIDTH : 0), side));
  const rankOf = ({ state, status }: PodFacts): number => (status === 'Terminating' ? 2 : Number(state === 'ok'));
  const troubledFirst = row.pods.toSorted((a, b) => rankOf(a) - rankOf(b));
  const pods = isCrowded ? troubledFirst.slice(0, perLine * lines) : row.pods;
  const top = area.y + (area.height + GAP - Math.min(lines, Math.ceil(total / perLine)) * (side + GAP)) / 2;
  const boxAt = (at: number): Rect => ({
    x: area.x + (at % perLine) * (side + GAP),
    y: top + Math.floor(at / perLine) * (side + GAP),
    width: side,
    height: side,
  });
  pods.forEach((pod, at) => drawSquarePod(painter, pod, boxAt(at)));
  row.disks.slice(0, perLine * lines - pods.length).forEach((disk, at) => {
    const { x, y } = boxAt(pods.length + at);
    const joint = { x: x - GAP, y: y + side / 2 - 1, width: GAP + side / 4, height: 2 };
    if (total === 2 && pods.length === 1) sheet.shape('box', joint, { fill: 'ink-soft', radius: 0 });
    drawDisk(painter, disk, { x: x + side / 4, y: y + 1, width: 0.75 * side, height: side - 2 }, '');
  });
  if (!isCrowded || !canCount) return;
  const at = { x: area.x + perLine * (side + GAP), y: area.y + area.height / 2 - 8, maxWidth: COUNT_WIDTH };
  sheet.text(`+${row.pods.length - pods.length}`, { ...at, ...NOTE });
}

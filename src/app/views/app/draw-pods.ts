import { PowerOff } from 'lucide-react';
import { formatNumber } from '../../i18n/index.ts';
import { workloadLabel } from '../../../read-cluster/pod-names.ts';
import type { Paint, Point, Rect } from '../drawing/model.ts';
import { drawPod } from '../drawing/parts.ts';
import { objectTarget } from '../drawing/values.ts';
import type { Context, Painter } from './context.ts';
import type { Crowd } from './crowds.ts';
import type { DiskFacts, PodFacts } from './model.ts';
import { NO_NODE } from './places.ts';
import { CELL_GAP, DISK_HEIGHT, MAX_UNITS, type Cell, type PlannedRow, type Unit } from './plan.ts';

export function describeDisk({ t }: Painter, { size, phase, zone, isStranded }: DiskFacts): string {
  if (phase === '') return t('notFound');
  const place = zone === undefined ? [] : [t(isStranded ? 'disk.stranded' : 'disk.only', { zone })];
  return [`${phase}, ${size}.`, ...place].join(' ');
}

export function drawDisk(context: Painter, disk: DiskFacts, box: Rect, prefix: string): void {
  const { sheet } = context;
  const isBad = disk.isStranded || disk.phase === '';
  const stroke = isBad ? 'bad' : disk.phase === 'Bound' ? 'ink-soft' : 'wait';
  const name = `PersistentVolumeClaim ${disk.name}`;
  sheet.thing({ ...box, name, description: describeDisk(context, disk), target: objectTarget(disk.key) }, () => {
    sheet.shape('disk', box, { fill: isBad ? 'bad-soft' : 'card', stroke, dashed: disk.phase !== 'Bound' });
    const label = box.width < 60 ? disk.size : disk.name.replace(prefix, '');
    if (box.width < 36) return;
    const at = { x: box.x + box.width / 2, y: box.y + 20, align: 'center', maxWidth: box.width - 10 } as const;
    sheet.text(label, { ...at, size: 12, mono: true });
  });
}

function drawOnePod({ sheet, world }: Context, pod: PodFacts, box: Rect, prefix: string): void {
  const record = world.object(pod.key)!;
  if (box.width > box.height) {
    const label = (pod.ordinal === undefined ? workloadLabel(world, record) : pod.name).replace(prefix, '');
    const isNamedWhole = pod.ordinal !== undefined && pod.status === 'Running';
    return drawPod(sheet, world, record, box, { label, ...(isNamedWhole && { detail: '' }) });
  }
  const { ordinal = '' } = pod;
  const font = { size: box.width >= 30 ? 15 : 12, bold: true } as const;
  if (ordinal === '' || box.width < 20 || sheet.widthOf(ordinal, font) > box.width - 2)
    return drawPod(sheet, world, record, box);
  const at = { x: box.x + box.width / 2, y: box.y + (box.height - font.size - 4) / 2, align: 'center' } as const;
  drawPod(sheet, world, record, box, { draw: () => void sheet.text(ordinal, { ...at, ...font }) });
}

function drawUnit(context: Context, { pod, disks }: Unit, cell: Cell, { x, y }: Point, prefix: string): void {
  const { sheet, t } = context;
  const { podWidth: width, podHeight: height } = cell;
  const box = { x, y, width, height };
  if (pod) drawOnePod(context, pod, box, prefix);
  else if (disks.length === 0)
    sheet.thing({ ...box, name: t('missing') }, () => {
      sheet.shape('box', box, { stroke: 'wait', dashed: true, radius: Math.min(8, width / 3) });
      const at = { x: x + width / 2, y: y + 13, align: 'center', maxWidth: width - 8 } as const;
      if (width > height) sheet.text(t('notCreated'), { ...at, size: 12, paint: 'wait' });
    });
  disks.forEach((disk, at) => {
    const side = Math.round(width * 0.7);
    const place =
      width > height
        ? { x, y: y + height + 8 + at * (DISK_HEIGHT + 8), width, height: DISK_HEIGHT }
        : { x: x + width + CELL_GAP + at * (side + CELL_GAP), y: y + 1, width: side, height: height - 2 };
    const joint =
      width > height
        ? { x: x + width / 2 - 1.5, y: place.y - 8, width: 3, height: 8 }
        : { x: place.x - CELL_GAP, y: y + height / 2 - 1, width: CELL_GAP, height: 2 };
    if (pod) sheet.shape('box', joint, { fill: 'ink-soft', radius: 0 });
    drawDisk(context, disk, place, prefix);
  });
}

/** Draws one pod of each state, with how many there are. */
function drawCrowd({ sheet, t }: Context, crowd: Crowd, box: Rect, paint: Paint): void {
  const states = (['ok', 'wait', 'dead'] as const).filter((state) => crowd[state] > 0);
  const description = states.map((state) => t(`crowd.${state}`, { count: crowd[state] })).join(', ');
  sheet.thing({ ...box, name: t('pods'), description }, () =>
    states.forEach((state, at) => {
      const y = box.y + at * 16;
      const style = state === 'ok' ? { fill: paint } : { stroke: paint };
      if (state === 'dead') sheet.icon(PowerOff, { x: box.x, y: y + 2 }, 12, 'bad');
      else sheet.shape('box', { x: box.x, y: y + 2, width: 12, height: 12 }, { ...style, radius: 4 });
      sheet.text(`×${formatNumber(crowd[state])}`, { x: box.x + 14, y, size: 12, maxWidth: box.width - 14 });
    }),
  );
}

function crowdOf(pods: readonly PodFacts[], missing: number): Crowd {
  const count = (state: string): number => pods.filter((pod) => pod.state === state).length;
  return { ok: count('ok'), dead: count('dead'), wait: pods.length + missing - count('ok') - count('dead') };
}

/** Where a cell's unit is, in a column that starts at `x`. */
export function unitAt({ perLine, unitWidth, unitHeight }: Cell, at: number, { x, y }: Point): Point {
  return {
    x: x + 5 + (at % perLine) * (unitWidth + CELL_GAP),
    y: y + Math.floor(at / perLine) * (unitHeight + CELL_GAP),
  };
}

/** Draws a workload's pods and disks in the columns of their places. */
export function drawPods(context: Context, { row, cells, mainHeight }: PlannedRow, top: number, prefix: string): void {
  for (const [id, span] of context.columns.places) {
    const cell = cells.get(id)!;
    const { units, height } = cell;
    const y = top + Math.round((mainHeight - height) / 2);
    const pods = row.pods.filter(({ place }) => place === id);
    const crowd = units.length > MAX_UNITS ? crowdOf(pods, id === NO_NODE ? row.missing : 0) : row.crowds[id];
    const paint: Paint = pods[0] ? `workload:${pods[0].version}` : 'accent';
    if (crowd) drawCrowd(context, crowd, { x: span.x + 5, y, width: span.width - 8, height }, paint);
    else units.forEach((unit, at) => drawUnit(context, unit, cell, unitAt(cell, at, { x: span.x, y }), prefix));
  }
}

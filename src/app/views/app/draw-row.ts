import { Ellipsis, Minus, Plus, type LucideIcon } from 'lucide-react';
import { translate } from '../../i18n/index.ts';
import { openMenuFrom } from '../../kit/gestures/useContextMenu.ts';
import { inset, sum } from '../../kit/look/geometry.ts';
import type { Point, Rect, Thing } from '../drawing/model.ts';
import { CARD, NOTE } from '../drawing/parts.ts';
import { objectTarget } from '../drawing/values.ts';
import { mayChange } from '../../state/index.ts';
import { toneOf, type Context, type Painter } from './context.ts';
import { chipsOf, drawChips } from './draw-extras.ts';
import { describeDisk, drawPods } from './draw-pods.ts';
import { drawShelf } from './draw-shelf.ts';
import type { Row, ServiceFacts } from './model.ts';
import { LINE_HEIGHT, type PlannedRow } from './plan.ts';

export const BUTTON = 24;
const PILL_HEIGHT = 22;

interface RowLabels {
  readonly prefix: string;
  readonly workload: (name: string) => string;
  readonly service: (name: string) => string;
}

const isScalable = ({ kind }: Row): boolean => /^(Deployment|StatefulSet|ReplicaSet)$/.test(kind);

/** The width that a workload's name has. */
export const nameWidth = ({ columns: { names, isNarrow }, density, actions }: Context): number =>
  names.width -
  14 -
  (density === 'dense' ? 36 : 0) -
  (isNarrow || !actions.scale || density === 'dense' ? 0 : 3 * BUTTON);

/** A workload's state as kubectl reports it, and then what kubectl doesn't know yet. */
export function describeRow({ t }: Painter, row: Row): string {
  const { kind, ready, desired, working, schedule, services } = row;
  if (kind === 'Service') return t(services[0]!.tone === 'bad' ? 'selectsNothing' : 'noWorkload');
  if (schedule !== undefined) return schedule;
  const reported = t(kind === 'Job' ? 'completed' : 'ready', { ready, desired });
  return working < ready ? `${reported}. ${t('unnoticedPods', { count: ready - working })}` : reported;
}

function describeService({ t }: Context, { ready, total, dead }: ServiceFacts): string {
  return t('endpoints', { ready, total }) + (dead > 0 ? `. ${t('deadEndpoints', { count: dead })}` : '');
}

function drawService(context: Context, service: ServiceFacts, box: Rect, label: string): void {
  const { sheet } = context;
  const { key, name, tone } = service;
  const description = describeService(context, service);
  sheet.thing({ ...box, name: `Service ${name}`, description, target: objectTarget(key) }, () => {
    sheet.shape('pill', box, {
      ...(tone === 'ok' ? { fill: 'card', stroke: 'done-fill' } : { fill: `${tone}-soft`, stroke: tone }),
      dashed: true,
    });
    sheet.text(label, { x: box.x + 9, y: box.y + 3, size: 12, bold: true, maxWidth: box.width - 16 });
  });
  sheet.say(`Service ${name}: ${description}.`);
}

export function drawButtons({ sheet, t, actions: { scale } }: Painter, row: Row, { x, y }: Point): void {
  if (!scale || !mayChange(row.key)) return;
  const button = (at: number, icon: LucideIcon, name: string, onPress: NonNullable<Thing['onPress']>): void => {
    const box = { x: x + at * BUTTON, y, width: BUTTON, height: BUTTON };
    sheet.thing({ ...box, name, onPress, isControl: true }, () => {
      sheet.shape('box', inset(box, 2), { ...CARD, strokeWidth: 1, radius: 6 });
      sheet.icon(icon, { x: box.x + 6, y: y + 6 }, 12, 'ink-soft');
    });
  };
  const { name } = row;
  if (isScalable(row) && row.desired > 0) button(0, Minus, t('scaleDown', { name }), () => scale(row, -1));
  if (isScalable(row)) button(1, Plus, t('scaleUp', { name }), () => scale(row, 1));
  if (isScalable(row) || row.kind === 'DaemonSet')
    button(2, Ellipsis, translate('mechanism')('actionsFor', { name }), openMenuFrom);
}

function drawName(context: Context, row: Row, { x, y, height }: Rect, label: string): void {
  const { sheet, t, density, columns } = context;
  const { kind, working, ready, desired, health, schedule } = row;
  const maxWidth = nameWidth(context);
  const look = health === 'fine' || desired === 0 ? NOTE : { ...NOTE, bold: true, paint: toneOf[health] };
  if (density === 'dense') {
    sheet.text(label, { x: x + 8, y: y + height / 2 - 8.5, bold: true, maxWidth });
    const at = { x: x + columns.names.width - 4, y: y + height / 2 - 8, align: 'end', maxWidth: 38 } as const;
    sheet.text(schedule === undefined ? `${working}/${desired}` : 'Cron', { ...at, ...look });
    return;
  }
  const status = working < ready ? t('working', { working, desired }) : describeRow(context, row);
  const isLarge = density === 'large';
  const top = y + (height - (isLarge ? 50 : 33)) / 2;
  if (isLarge) sheet.text(kind, { x: x + 8, y: top, maxWidth, ...NOTE });
  sheet.text(label, { x: x + 8, y: top + (isLarge ? 16 : 0), bold: true, maxWidth });
  const drawn = sheet.text(status, { x: x + 8, y: top + (isLarge ? 34 : 17), maxWidth, ...look });
  if (!isLarge && drawn.width + sheet.widthOf(`· ${kind}`, NOTE) + 4 <= maxWidth)
    sheet.text(`· ${kind}`, { x: drawn.x + drawn.width + 4, y: drawn.y, ...NOTE });
}

export function sayParts(context: Painter, row: Row, prefix: string): void {
  const { sheet, t } = context;
  for (const { name, status, state, place } of row.pods)
    sheet.say(`${name}: ${status}, ${place || t('noNode')}${state === 'dead' ? `, ${t('noPower')}` : ''}`);
  for (const disk of row.disks) sheet.say(`PersistentVolumeClaim ${disk.name}: ${describeDisk(context, disk)}`);
  for (const { name, description } of chipsOf(context, row, prefix)) sheet.say(`${name}: ${description}`);
}

/** Draws a row's Services, unless an earlier row has them, and a line from each to the workload. */
function drawServices(context: Context, planned: PlannedRow, y: number, labels: RowLabels, boxes: Map<string, Rect>) {
  const { sheet, t, density, columns } = context;
  const { row, mainHeight } = planned;
  const { services: span, names, isNarrow } = columns;
  if (isNarrow && density === 'dense') return;
  const hasCaption = !isNarrow && row.services.length === 1 && mainHeight >= 42 && density !== 'dense';
  const top = isNarrow
    ? y + mainHeight
    : y + (mainHeight - row.services.length * LINE_HEIGHT) / 2 + (hasCaption ? 8 : 1);
  row.services.forEach((service, at) => {
    const place = isNarrow ? { x: names.x + 6, width: names.width - 12 } : span;
    const own = { ...place, y: top + at * LINE_HEIGHT, height: PILL_HEIGHT };
    const box = (!isNarrow && boxes.get(service.key)) || own;
    const from = { x: box.x + box.width, y: box.y + PILL_HEIGHT / 2 };
    const to = { x: names.x, y: own.y + PILL_HEIGHT / 2 };
    if (!isNarrow) sheet.line([from, to], { stroke: service.tone === 'ok' ? 'wire' : service.tone, curve: 'x' });
    if (box !== own) return;
    boxes.set(service.key, box);
    const caption =
      service.type === 'ClusterIP' ? 'Service' : service.type === 'Headless' ? t('headless') : service.type;
    if (hasCaption) sheet.text(caption, { x: box.x + 4, y: box.y - 16, maxWidth: names.x - box.x - 6, ...NOTE });
    drawService(context, service, box, labels.service(service.name));
  });
}

/** Draws a workload with its Services, pods and extras. `services` collects the boxes of the Services. */
export function drawRow(
  context: Context,
  planned: PlannedRow,
  y: number,
  labels: RowLabels,
  services: Map<string, Rect>,
) {
  const { sheet, density, columns } = context;
  const { row, mainHeight } = planned;
  const height = planned.height - planned.shelf.height;
  const { names, extras, isNarrow } = columns;
  const box = { x: names.x, y, width: sum([names, ...columns.places.values()].map(({ width }) => width)), height };
  const isTroubled = row.health === 'down' || row.health === 'degraded';
  const stroke = isTroubled ? (`${toneOf[row.health]}-fill` as const) : row.isSubject ? 'accent' : 'edge-strong';
  const outline = { stroke, dashed: row.kind === 'Service' } as const;
  const description = describeRow(context, row);
  if (row.kind === 'Service') {
    sheet.shape('box', box, outline);
    const text = isNarrow && density === 'dense' ? `${labels.service(row.name)}: ${description}` : description;
    sheet.text(text, { x: box.x + 8, y: y + mainHeight / 2 - 8, maxWidth: box.width - 16, ...NOTE });
  } else
    sheet.thing({ ...box, name: `${row.kind} ${row.name}`, description, target: objectTarget(row.key) }, () => {
      sheet.shape('box', { ...box, width: names.width }, { fill: 'card' });
      sheet.shape('box', box, outline);
      drawName(context, row, { ...box, height: mainHeight }, labels.workload(row.name));
      const beside = { x: names.x + names.width - 3 * BUTTON - 3, y: y + (mainHeight - BUTTON) / 2 };
      const below = { x: box.x + box.width - 3 * BUTTON - 3, y: y + mainHeight - 1 };
      if (density !== 'dense') drawButtons(context, row, isNarrow ? below : beside);
      drawPods(context, planned, y, labels.prefix);
    });
  sheet.say(`${row.kind} ${row.name}: ${description}`);
  sayParts(context, row, labels.prefix);
  drawShelf(context, planned, box, labels.prefix);
  drawServices(context, planned, y, labels, services);
  const chips = chipsOf(context, row, labels.prefix);
  if (!isNarrow) drawChips(context, chips, { ...extras, y, height });
  else if (density !== 'dense')
    drawChips(context, chips, { ...extras, y: y + mainHeight, height: height - mainHeight - 2 });
  else sheet.omit('details', chips.length + row.services.length);
}

// The words around a request's path: its title, its numbered steps, and the summary that a phone shows first.
import { Box, ChevronLeft, ChevronRight, DoorOpen, ListTree, Split } from 'lucide-react';
import { translate } from '../../i18n/index.ts';
import { versionOf } from '../../stage/workload-colors.ts';
import type { Point } from '../drawing/model.ts';
import { badgeWidth, drawBadge } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import { drawMark, stationIcons } from './draw-station.ts';
import type { Journey, Step } from './model.ts';
import { MARGIN } from './place-path.ts';

/** Which step the user is looking at. Without one, the whole path is shown. */
export interface Stepper {
  readonly at: number | undefined;
  readonly go: (at: number | undefined) => void;
}

const ARROW = 26;
const CODE = { size: 12, mono: true } as const;
const summaryIcons = { ...stationIcons, balancer: Split, port: DoorOpen, rules: ListTree, pod: Box };

export const isNarrow = ({ room }: Sheet): boolean => room.width < 560;

export function drawNumber(sheet: Sheet, { x, y }: Point, at: number, isCurrent: boolean): void {
  sheet.shape('pill', { x: x - 9, y: y - 9, width: 18, height: 18 }, { fill: isCurrent ? 'accent' : 'ink' });
  sheet.text(String(at + 1), {
    x,
    y: y - 8,
    align: 'center',
    size: 12,
    bold: true,
    paint: isCurrent ? 'on-accent' : 'card',
  });
}

/** Returns its bottom. */
export function drawTitle(sheet: Sheet, { title, origin, outcome, steps }: Journey, { at, go }: Stepper): number {
  const t = translate('networkView');
  const right = sheet.room.width - MARGIN - 2 * ARROW - 4;
  const badge = badgeWidth(sheet, outcome.label, outcome.tone);
  const size = isNarrow(sheet) ? 13 : 15;
  const name = sheet.text(title, { x: MARGIN, y: 4, size, bold: true, maxWidth: right - MARGIN - badge - 12 });
  const x = name.x + name.width + 8;
  drawBadge(sheet, outcome.label, outcome.tone, { x, y: 3 });
  if (sheet.widthOf(origin) < right - x - badge - 12) sheet.text(origin, { x: x + badge + 8, y: 5, paint: 'ink-soft' });
  sheet.say(`${title}, ${origin}: ${outcome.label}.`);
  const last = steps.length - 1;
  const arrows = [
    { name: t('previous'), icon: ChevronLeft, to: at === undefined ? last : at > 0 ? at - 1 : undefined },
    { name: t('next'), icon: ChevronRight, to: at === undefined ? 0 : at < last ? at + 1 : undefined },
  ];
  arrows.forEach(({ name: label, icon, to }, index) => {
    const box = { x: right + index * (ARROW + 4), y: 1, width: ARROW, height: 24 };
    sheet.thing({ ...box, name: label, onPress: () => go(to) }, () => {
      sheet.shape('box', box, { fill: 'card', stroke: 'edge-strong', strokeWidth: 1, radius: 6 });
      sheet.icon(icon, { x: box.x + 5, y: box.y + 4 });
    });
  });
  return 30;
}

/** The whole path as a row of icons, and the steps that matter. Returns its bottom. */
export function drawSummary(
  sheet: Sheet,
  { stations, steps, end, outcome, isLost }: Journey,
  { at }: Stepper,
  top: number,
): number {
  const width = sheet.room.width - 2 * MARGIN;
  const step = steps[at ?? steps.length - 1]!;
  const pitch = width / stations.length;
  const reached = stations.indexOf(step.station);
  const center = (index: number): Point => ({ x: MARGIN + (index + 0.5) * pitch, y: top + 22 });
  stations.slice(1).forEach((_, index) => {
    const points = [
      { ...center(index), x: center(index).x + 15 },
      { ...center(index), x: center(index + 1).x - 15 },
    ];
    const passed = { stroke: 'accent', strokeWidth: 3, arrow: true } as const;
    const isStopped = stations[index + 1] === end && (isLost || end.fence?.ingress === 'blocked');
    if (index >= reached) sheet.line(points, { stroke: 'wire', dashed: true });
    else sheet.line(points, isStopped ? { stroke: 'bad', strokeWidth: 3, dashed: true } : passed);
  });
  stations.forEach((station, index) => {
    const { x, y } = center(index);
    const { kind, pod, fence, label } = station;
    const fill = pod ? (`workload:${versionOf(pod)}` as const) : 'card';
    if (fence)
      sheet.shape(
        'box',
        { x: x - 20, y: y - 20, width: 40, height: 40 },
        { stroke: 'ink', strokeWidth: 2, dashed: true },
      );
    sheet.shape('box', { x: x - 15, y: y - 15, width: 30, height: 30 }, { fill, stroke: 'edge-strong', radius: 8 });
    sheet.icon(summaryIcons[kind] ?? Box, { x: x - 9, y: y - 9 }, 18, pod ? 'on-accent' : 'ink');
    if (station === end) drawMark(sheet, { x: x + 17, y: y - 13 }, step.tone ?? outcome.tone);
    // Labels alternate between two lines, so that each has twice the width.
    const isLow = pitch < 100 && index % 2 === 1;
    const maxWidth = Math.min(pitch < 100 ? 2 * pitch - 8 : pitch - 6, 2 * Math.min(x, sheet.room.width - x));
    sheet.text(label, { x, y: y + (isLow ? 35 : 20), align: 'center', size: 12, maxWidth, paint: 'ink-soft' });
  });
  // The icons don't show a DNS lookup or a routing rule, so those steps are spelled out before the last one.
  const isLookup = ({ at: place }: Step): boolean => place.kind === 'names' || place.kind === 'routes';
  let y = top + (pitch < 100 ? 78 : 64);
  for (const { text, tone } of at === undefined ? steps.filter((one) => one === step || isLookup(one)) : [step])
    y += 2 + sheet.paragraph(text, { x: MARGIN, y, maxWidth: width, paint: tone === 'bad' ? 'bad' : 'ink' });
  return y + 6;
}

function stepSizes(sheet: Sheet, steps: readonly Step[], air: number) {
  const size = air >= 16 ? 15 : 13;
  const column = isNarrow(sheet) ? 0 : 160;
  const maxWidth = sheet.room.width - 2 * MARGIN - 42 - column;
  const padding = 3 + Math.round(air / 4);
  const heights = steps.map(
    ({ text }) => sheet.wrap(text, maxWidth, { size }).length * (size + 4) + padding + (column ? 0 : 18),
  );
  return { size, column, maxWidth, padding, heights, header: column ? 22 : 4 } as const;
}

export function stepsHeight(sheet: Sheet, steps: readonly Step[], air: number): number {
  const { heights, header } = stepSizes(sheet, steps, air);
  return heights.reduce((sum, height) => sum + height, header + 4);
}

export function drawSteps(sheet: Sheet, steps: readonly Step[], stepper: Stepper, top: number, air: number): void {
  const t = translate('networkView');
  const { size, column, maxWidth, padding, heights, header } = stepSizes(sheet, steps, air);
  const width = sheet.room.width - 2 * MARGIN;
  const [left, right] = [MARGIN + 34, MARGIN + width - column];
  sheet.shape(
    'box',
    { x: MARGIN, y: top, width, height: stepsHeight(sheet, steps, air) },
    { fill: 'card', stroke: 'edge' },
  );
  if (column) {
    sheet.text(t('happens'), { x: left, y: top + 5, size: 12, bold: true, paint: 'ink-soft' });
    sheet.text(t('destination'), { x: right, y: top + 5, size: 12, paint: 'ink-soft', maxWidth: column - 4 });
  }
  let y = top + header;
  steps.forEach(({ text, destination, tone }, at) => {
    const box = { x: MARGIN + 4, y, width: width - 8, height: heights[at]! };
    const isPressed = stepper.at === at;
    const onPress = (): void => stepper.go(isPressed ? undefined : at);
    sheet.say(`${at + 1}. ${text} (${destination})`);
    sheet.thing({ ...box, name: t('stepName', { number: at + 1 }), description: text, onPress, isPressed }, () => {
      const line = box.y + padding / 2;
      if (isPressed || tone === 'bad')
        sheet.shape('box', box, { fill: isPressed ? 'accent-soft' : 'bad-soft', radius: 6 });
      drawNumber(sheet, { x: MARGIN + 18, y: line + (size + 4) / 2 }, at, isPressed);
      const height = sheet.paragraph(text, { x: left, y: line, size, maxWidth });
      const place = column ? { x: right, y: line + (size - 12) / 2 } : { x: left, y: line + height };
      sheet.text(destination, { ...place, maxWidth: 152, paint: 'ink-soft', ...CODE });
    });
    y += box.height;
  });
}

// The words around a request's path: its title, its numbered steps, and the summary that replaces the path in a small room.
import { Box, ChevronLeft, ChevronRight, DoorOpen, ListTree, Split } from 'lucide-react';
import { translate } from '../../i18n/index.ts';
import { inset, squareAt, sum } from '../../kit/look/geometry.ts';
import { versionOf } from '../../kit/look/workload-colors.ts';
import type { Point } from '../drawing/model.ts';
import { across, badgeWidth, CARD, CODE, drawBadge, drawButton, LABEL, NOTE } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import { drawMark, stationIcons } from './draw-station.ts';
import type { Journey, Step } from './model.ts';
import { legStyle, MARGIN } from './place-path.ts';

/** Which step the user is looking at. Without one, the whole path is shown. */
export interface Stepper {
  readonly at: number | undefined;
  readonly go: (at: number | undefined) => void;
  /** A recording has its own clock, so it gets no buttons for the steps. */
  readonly isRecording?: boolean;
}

const BUTTON_WIDTH = 26;
const summaryIcons = { ...stationIcons, balancer: Split, port: DoorOpen, rules: ListTree, pod: Box };

export interface StepsLook {
  readonly size: 13 | 15;
  /** Where the packet's destination goes in each step. */
  readonly destinations: 'beside' | 'under' | 'none';
}

export function drawNumber(sheet: Sheet, { x, y }: Point, at: number, isCurrent: boolean): void {
  const [fill, paint] = isCurrent ? (['accent', 'on-accent'] as const) : (['accent-soft', 'accent'] as const);
  sheet.shape('pill', squareAt({ x, y }, 18), { fill });
  sheet.text(String(at + 1), { x, y: y - 8, align: 'center', ...LABEL, paint });
}

/** Returns its bottom. */
export function drawTitle(
  sheet: Sheet,
  { title, origin, outcome, steps }: Journey,
  { at, go, isRecording }: Stepper,
  size: 13 | 15,
): number {
  const t = translate('networkView');
  const right = sheet.room.width - MARGIN - 2 * BUTTON_WIDTH - 4;
  const badge = badgeWidth(sheet, outcome.label, outcome.tone);
  const name = sheet.text(title, { x: MARGIN, y: 4, size, bold: true, maxWidth: right - MARGIN - badge - 12 });
  const x = name.x + name.width + 8;
  drawBadge(sheet, outcome.label, outcome.tone, { x, y: 3 });
  if (sheet.widthOf(origin) < right - x - badge - 12) sheet.text(origin, { x: x + badge + 8, y: 5, paint: 'ink-soft' });
  sheet.say(`${title}, ${origin}: ${outcome.label}.`);
  if (isRecording) return 30;
  const last = steps.length - 1;
  const arrows = [
    { name: t('previous'), icon: ChevronLeft, to: at === undefined ? last : at > 0 ? at - 1 : undefined },
    { name: t('next'), icon: ChevronRight, to: at === undefined ? 0 : at < last ? at + 1 : undefined },
  ];
  arrows.forEach(({ name: label, icon, to }, index) => {
    const box = { x: right + index * (BUTTON_WIDTH + 4), y: 1, width: BUTTON_WIDTH, height: 24 };
    drawButton(sheet, { ...box, name: label, onPress: () => go(to) }, icon);
  });
  return 30;
}

/** The whole path as a row of icons. Returns its bottom. */
export function drawSummary(sheet: Sheet, journey: Journey, { at }: Stepper, top: number): number {
  const { stations, steps, end, outcome } = journey;
  const width = sheet.room.width - 2 * MARGIN;
  const step = steps[at ?? steps.length - 1]!;
  const pitch = width / stations.length;
  const center = (index: number): Point => ({ x: MARGIN + (index + 0.5) * pitch, y: top + 22 });
  stations.slice(1).forEach((_, index) => {
    const points = across(center(index).y, center(index).x + 15, center(index + 1).x - 15);
    sheet.line(points, legStyle(journey, index, step.station));
  });
  stations.forEach((station, index) => {
    const { x, y } = center(index);
    const { kind, pod, fence, label } = station;
    const fill = pod ? (`workload:${versionOf(pod)}` as const) : 'card';
    const box = squareAt({ x, y }, 30);
    if (fence) sheet.shape('box', inset(box, -5), { stroke: 'done-fill', strokeWidth: 2, dashed: true });
    sheet.thing({ ...box, name: label, description: station.address, part: `network/${kind}` }, () => {
      sheet.shape('box', box, { ...CARD, fill, radius: 8 });
      sheet.icon(summaryIcons[kind] ?? Box, { x: x - 9, y: y - 9 }, 18, pod ? 'on-color' : 'ink');
    });
    if (station === end) drawMark(sheet, { x: x + 17, y: y - 13 }, step.tone ?? outcome.tone);
    // Labels alternate between two lines, so that each has twice the width.
    const isLow = pitch < 100 && index % 2 === 1;
    const maxWidth = Math.min(pitch < 100 ? 2 * pitch - 8 : pitch - 6, 2 * Math.min(x, sheet.room.width - x));
    sheet.text(label, { x, y: y + (isLow ? 35 : 20), align: 'center', size: 12, maxWidth, paint: 'ink-soft' });
  });
  return top + (pitch < 100 ? 75 : 62);
}

/** The step that the user is on, the last one, and those that failed or that looked up a name or a route. */
export function keySteps({ steps }: Journey, { at }: Stepper): Step[] {
  const failures = steps.filter(({ tone }) => tone === 'bad');
  const lookups = steps.filter(({ at: place }) => place.kind === 'names' || place.kind === 'routes');
  return [...new Set([steps.at(at ?? -1)!, steps.at(-1)!, ...failures, ...lookups])];
}

/** Draws the `count` most important steps, in their order. */
export function drawSteps(
  sheet: Sheet,
  journey: Journey,
  stepper: Stepper,
  { size, destinations }: StepsLook,
  { top, air, count }: Readonly<Record<'top' | 'air' | 'count', number>>,
): void {
  const t = translate('networkView');
  const { steps } = journey;
  const shown = [...new Set([...keySteps(journey, stepper), ...steps.toReversed()])].slice(0, count);
  const [width, column] = [sheet.room.width - 2 * MARGIN, destinations === 'beside' ? 160 : 0];
  const [left, right] = [MARGIN + 34, MARGIN + width - column];
  const [maxWidth, padding] = [width - 42 - column, 3 + air / 4];
  const hasHeader = column > 0 && shown.length === steps.length;
  const header = hasHeader ? 22 : 2;
  const heightOf = ({ text }: Step): number =>
    sheet.wrap(text, maxWidth, { size }).length * (size + 4) + padding + (destinations === 'under' ? 18 : 0);
  const total = header + 3 + sum(shown.map(heightOf));
  sheet.omit('steps', steps.length - shown.length);
  sheet.shape('box', { x: MARGIN, y: top, width, height: total }, CARD);
  if (hasHeader) {
    sheet.text(t('happens'), { x: left, y: top + 5, ...LABEL, paint: 'ink-soft' });
    sheet.text(t('destination'), { x: right, y: top + 5, ...NOTE, maxWidth: column - 4 });
  }
  let y = top + header;
  steps.forEach((step, at) => {
    if (!shown.includes(step)) return;
    const { text, destination, tone } = step;
    const box = { x: MARGIN + 4, y, width: width - 8, height: heightOf(step) };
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
      if (destinations !== 'none') sheet.text(destination, { ...place, maxWidth: 152, paint: 'ink-soft', ...CODE });
    });
    y += box.height;
  });
}

import { AlarmClock, AlarmClockOff } from 'lucide-react';
import { clockText, formatNumber, translate } from '../../i18n/index.ts';
import { secondsText, type Lane, type Sample, type TimeChart } from '../drawing/time-chart.ts';
import type { History, Load, Tick } from './facts.ts';
import type { Lifeline, Span } from './lifelines.ts';

/** Draws the users' requests per second. */
export function drawLoad(chart: TimeChart, { rates }: Load, lane: Lane): void {
  const t = translate('history');
  const floor = lane.y + lane.height;
  const most = Math.max(1, chart.peak(rates));
  const yOf = (value: number): number => floor - Math.min(1, value / most) * (lane.height - 4);
  const points = chart.steps(rates, yOf);
  chart.level(floor);
  chart.area(points, floor, { fill: 'ink-soft', opacity: 0.15 });
  chart.guide(points, { stroke: 'ink-soft' });
  const rate = rates.at(-1)?.value ?? 0;
  for (const value of new Set([rate, most, ...rates.filter(({ atUs }) => chart.has(atUs)).map((one) => one.value)])) {
    const y = Math.min(floor - 14, Math.max(lane.y, yOf(value) - 8));
    if (value > 0) chart.label(formatNumber(value), { x: chart.left - 5, y, align: 'end', paint: 'ink-soft' });
  }
  chart.sheet.say(`${t('load.title')}: ${formatNumber(rate)}.`);
}

/** How many pods were in a matching span, over time. */
function countOf(lifelines: readonly Lifeline[], counts: (span: Span) => boolean, nowUs: number): Sample[] {
  const deltas = new Map<number, number>();
  const add = (us: number, delta: number) => deltas.set(us, (deltas.get(us) ?? 0) + delta);
  for (const { fromUs, toUs } of lifelines.flatMap(({ spans }) => spans.filter(counts))) {
    add(fromUs, 1);
    if (toUs < nowUs) add(toUs, -1);
  }
  let value = 0;
  return [...deltas]
    .filter(([, delta]) => delta !== 0)
    .sort(([a], [b]) => a - b)
    .map(([atUs, delta]) => ({ atUs, value: (value += delta) }));
}

/** Areas are pale, unless they have to match the legend's revisions. */
export const areaKind = ({ revisions }: History): 'tint' | 'workload' => (revisions.size > 1 ? 'workload' : 'tint');

/** Draws the Ready pods, stacked by version, against the desired count and a rolling update's bounds. */
export function drawCounts(chart: TimeChart, facts: History, lane: Lane): void {
  const t = translate('history');
  const { lifelines, desired, ready, bounds, nowUs } = facts;
  const floor = lane.y + lane.height;
  const total = countOf(lifelines ?? [], ({ status }) => status !== 'Terminating', nowUs);

  const most = Math.max(1, ...[total, desired, ready, bounds?.most ?? []].map((samples) => chart.peak(samples)));
  const yOf = (value: number): number => floor - (value / most) * (lane.height - 8);
  chart.level(floor);
  chart.area(chart.steps(total, yOf), floor, { fill: 'card', stroke: 'done-fill', strokeWidth: 1 });
  if (!lifelines) chart.area(chart.steps(ready, yOf), floor, { fill: 'accent', opacity: 0.55 });
  const versions = [...new Set(lifelines?.map(({ version }) => version))];
  // Each area includes the versions under it, and those are painted over it.
  versions.toReversed().forEach((version, at) => {
    const stacked = lifelines!.filter((one) => versions.indexOf(one.version) < versions.length - at);
    const samples = countOf(stacked, ({ isReady }) => isReady, nowUs);
    chart.area(chart.steps(samples, yOf), floor, { fill: `${areaKind(facts)}:${version}` });
  });
  chart.guide(chart.steps(desired, yOf), { stroke: 'ink', dashed: true });
  const count = desired.at(-1)?.value ?? 0;
  const levels = [{ value: count, text: t('counts.desired', { count }), shift: 0 }];
  for (const [bound, side] of [
    ['most', -1],
    ['least', 1],
  ] as const) {
    const value = bounds?.[bound].at(-1)?.value;
    if (value === undefined) continue;
    const shift = side * Math.max(0, 16 - Math.abs(yOf(value) - yOf(count)));
    levels.push({ value, text: t(`counts.${bound}`, { count: value }), shift });
    chart.guide(chart.steps(bounds![bound], yOf, chart.range.toUs), { stroke: 'ink', strokeWidth: 0.75 });
  }
  for (const { value, text, shift } of levels) {
    const y = yOf(value) - 8;
    chart.label(text, { x: chart.right + 6, y: y + shift, bold: shift === 0 && value === count });
    chart.sheet.say(text);
  }
  for (const value of [count, most, ...levels.map((level) => level.value)])
    chart.label(formatNumber(value), { x: chart.left - 5, y: yOf(value) - 8, align: 'end', paint: 'ink-soft' });
}

/** Draws an alarm clock for each time at which a CronJob was or will be due. */
export function drawSchedule(chart: TimeChart, ticks: readonly Tick[], lane: Lane, bottom: number): void {
  const t = translate('history');
  const { sheet } = chart;
  for (const { atUs, outcome } of ticks.toReversed()) {
    const text = t(`schedule.${outcome}`, { time: secondsText(atUs - chart.nowUs) });
    const name = `${clockText(atUs)}: ${text}`;
    const box = { x: chart.x(atUs) - 9, y: lane.y + 2, width: 18, height: 18 };
    if (atUs < chart.range.fromUs || !chart.claim(box)) continue;
    const paint = outcome === 'skipped' ? 'wait' : outcome === 'due' ? 'ink-soft' : 'ink';
    if (chart.has(atUs))
      chart.upright(
        atUs,
        { y: box.y + 20, height: bottom - box.y - 20 },
        { stroke: paint, strokeWidth: 1, dashed: true },
      );
    sheet.thing({ ...box, name, ...(outcome === 'due' && { part: 'schedule' }) }, () =>
      sheet.icon(outcome === 'skipped' ? AlarmClockOff : AlarmClock, box, 18, paint),
    );
    if (!chart.label(text, { x: box.x + 23, y: box.y + 1, paint }) && outcome === 'due')
      chart.label(text, { x: box.x - 5, y: box.y + 1, align: 'end', paint });
    sheet.say(name);
  }
}

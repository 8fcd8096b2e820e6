import { conditionOf } from '../../../read-cluster/objects.ts';
import { clockText, formatNumber, translate } from '../../i18n/index.ts';
import { bottomOf, clamp, rightOf, squareAt } from '../../kit/look/geometry.ts';
import type { Point, Rect } from '../drawing/model.ts';
import { CARD, LABEL } from '../drawing/parts.ts';
import { secondsText, type Lane, type TimeChart } from '../drawing/time-chart.ts';
import type { Autoscaler, Calculation } from './facts.ts';
import { missingRequest } from './missing-request.ts';

const CALLOUT_HEIGHT = 38;
/** The distances from its dot at which a callout can be. */
const OFFSETS = [-16, 12, 24, 36, 48, 64, 80, 110];

function amountText(value: number, { unit, resource }: Calculation): string {
  if (unit === 'percent') return `${value}%`;
  return resource === 'cpu' ? `${Math.round(value)}m` : `${Math.round(value / 1_000 / 2 ** 20)}Mi`;
}

type Arithmetic = readonly [formula: string, outcome: string];

/** The HPA's formula with a calculation's numbers, and what it did with the result. */
export function arithmeticOf(one: Calculation): Arithmetic {
  const t = translate('history');
  const { pods, value, target, current, recommended, replicas: count, limit, highest } = one;
  const exact = (pods * value) / target;
  const formula = t(pods < current ? 'hpa.formulaOfSome' : 'hpa.formula', {
    current,
    count: pods,
    value: amountText(value, one),
    target: amountText(target, one),
    result: formatNumber(Math.round(exact * 100) / 100),
  });
  const action = t(`hpa.${count > current ? 'up' : count < current ? 'down' : 'keep'}`, { count });
  const limits: Partial<Record<string, string>> = {
    TooManyReplicas: 'maxReplicas',
    TooFewReplicas: 'minReplicas',
    // Stabilization changed the result. A scale-down has no `window` only if `minReplicas` would stop it anyway.
    DesiredWithinRange: count > recommended ? 'minReplicas' : t('hpa.held'),
  };
  if (highest !== undefined) {
    const cap =
      highest > count
        ? ` (${limit === 'DesiredWithinRange' ? t('hpa.held') : (limits[limit] ?? t('hpa.limited'))})`
        : '';
    return [formula, `${t('hpa.highest', { recommended, highest })} → ${action}${cap}`];
  }
  const reason =
    count !== recommended
      ? (limits[limit] ?? t('hpa.limited'))
      : Math.ceil(exact) !== count && t(value === one.measured ? 'hpa.tolerated' : 'hpa.unmeasured');
  return [formula, reason ? `${action} (${reason})` : action];
}

export function metricTitle({ calculations }: Autoscaler): string {
  const { resource = 'cpu', unit = 'percent' } = calculations.at(-1) ?? {};
  return translate('history')(`hpa.${unit}`, { resource: resource === 'cpu' ? 'CPU' : translate('history')('memory') });
}

/** Shades the periods in which the HPA waited before scaling down, behind all lanes. */
export function drawWindows(chart: TimeChart, { windows }: Autoscaler, lane: Lane): void {
  const t = translate('history');
  for (const window of windows) {
    const box = chart.boxOf(window, lane);
    if (!box) continue;
    chart.sheet.shape('box', box, { fill: 'wait-soft', radius: 0 });
    const isOpen = window.toUs > chart.nowUs;
    const time = secondsText(window.toUs - (isOpen ? chart.nowUs : window.fromUs));
    const text = t(isOpen ? 'hpa.waits' : 'hpa.waited', { time });
    const at = { x: box.x + box.width / 2, y: box.y + 1, maxWidth: box.width + 40 };
    chart.label([text, t('hpa.window')], { ...at, align: 'center', bold: true, paint: 'wait' });
    chart.sheet.say(`${clockText(window.fromUs)}: ${text}`);
  }
}

/** Whether a scale-up only completes an earlier result, which the HPA wasn't allowed to reach in one step. */
const isCatchingUp = ({ highest, replicas, current }: Calculation): boolean =>
  highest !== undefined && replicas > current;

/** The arithmetic of each calculation that changed the replica count, with the later steps that completed it. */
export function decisionsOf(calculations: readonly Calculation[]): Map<Calculation, Arithmetic> {
  const decisions = new Map<Calculation, Arithmetic>();
  let cause: Calculation | undefined;
  for (const one of calculations.filter(({ current, replicas }) => current !== replicas)) {
    if (cause && isCatchingUp(one) && cause.recommended === one.highest) {
      const outcome = translate('history')('hpa.upInSteps', { first: cause.replicas, last: one.replicas });
      decisions.set(cause, [
        arithmeticOf(cause)[0],
        outcome + (one.limit === 'TooManyReplicas' ? ' (maxReplicas)' : ''),
      ]);
    } else decisions.set((cause = one), arithmeticOf(one));
  }
  return decisions;
}

function drawCallout(
  chart: TimeChart,
  [formula, outcome]: Arithmetic,
  dot: Point,
  curve: readonly Point[],
  lane: Lane,
): void {
  const { sheet } = chart;
  const action = `→ ${outcome}`;
  const width = 16 + Math.max(sheet.widthOf(formula, { size: 12 }), sheet.widthOf(action, LABEL));
  const covers = ({ x, y }: Rect): boolean =>
    curve.some((point) => point.x > x - 8 && point.x < x + width + 8 && point.y < y + CALLOUT_HEIGHT + 6);
  // The nearest place along the top of the lane that leaves the curve in sight.
  const box = OFFSETS.flatMap((offset) => [dot.x - width - offset, dot.x + offset])
    .map((x) => ({ x, y: lane.y + 1, width, height: CALLOUT_HEIGHT }))
    .find((place) => place.x >= chart.left && !covers(place) && chart.claim(place));
  if (!box) return;
  const end = { x: clamp(dot.x, box.x, rightOf(box)), y: clamp(dot.y, box.y + 8, bottomOf(box)) };
  chart.guide([dot, end], { stroke: 'ink-soft', strokeWidth: 1 });
  sheet.shape('box', box, CARD);
  sheet.text(formula, { x: box.x + 8, y: box.y + 3, size: 12 });
  sheet.text(action, { x: box.x + 8, y: box.y + 19, ...LABEL });
}

/** Draws the use in the HPA's formula against the target, and the arithmetic of each change of the replica count. */
export function drawMetric(chart: TimeChart, autoscaler: Autoscaler, lane: Lane): void {
  const { record, calculations } = autoscaler;
  const t = translate('history');
  const { sheet, left, right } = chart;
  const floor = lane.y + lane.height;
  const last = calculations.at(-1);
  const active = conditionOf(record, 'ScalingActive');
  chart.level(floor);
  if (last ? active?.status === 'False' : !missingRequest(autoscaler)) {
    const text = active?.reason ? t('hpa.inactive', { reason: active.reason }) : t('hpa.noReading');
    const width = Math.min(right - left - 8, sheet.widthOf(text, { size: 12 }));
    if (chart.claim({ x: left + 8, y: lane.y, width, height: 16 }))
      sheet.text(text, { x: left + 8, y: lane.y, size: 12, paint: 'wait', maxWidth: width });
    sheet.say(text);
  }
  if (!last) return;
  const same = calculations.filter(({ resource, unit }) => resource === last.resource && unit === last.unit);
  const shown = same.slice(
    Math.max(
      0,
      same.findLastIndex(({ atUs }) => atUs <= chart.range.fromUs),
    ),
  );
  const peak = Math.max(...shown.map(({ value }) => value));
  const most = Math.max(peak, ...shown.map(({ target }) => 2 * target));
  const yOf = (value: number): number => floor - (value / most) * (lane.height - 8);
  const targets = shown.map(({ atUs, target }, at) => ({ atUs: at === 0 ? 0 : atUs, value: target }));
  chart.guide(chart.steps(targets, yOf, chart.range.toUs), { stroke: 'ok', dashed: true });
  const target = amountText(last.target, last);
  const ofTarget = { y: yOf(last.target) - 8, bold: true, paint: 'ok' } as const;
  if (!chart.label(t('hpa.target', { target }), { x: right + 6, ...ofTarget }))
    chart.label([t('hpa.target', { target }), target], { x: left - 5, align: 'end', ...ofTarget });
  for (const value of [peak, 0])
    chart.label(amountText(value, last), { x: left - 5, y: yOf(value) - 10, align: 'end', paint: 'ink-soft' });
  const pointOf = ({ atUs, value }: Calculation): Point => ({ x: chart.x(atUs), y: yOf(value) });
  const curve = shown.map(pointOf);
  chart.guide(curve, { stroke: 'accent', strokeWidth: 2 });
  const decisions = decisionsOf(shown.filter(({ atUs }) => chart.has(atUs)));
  const changes = [...decisions.keys()];
  // The first step of each run of changes in one direction explains the run, so those get their callouts first.
  const isUp = (one: Calculation | undefined) => one && one.replicas > one.current;
  const firsts = changes.filter((one, at) => isUp(one) !== isUp(changes[at - 1]));
  if (lane.height >= CALLOUT_HEIGHT + 20)
    for (const one of new Set([...firsts.slice(-2), ...changes.slice(-1), ...firsts]))
      drawCallout(chart, decisions.get(one)!, pointOf(one), curve, lane);
  for (const one of changes) {
    const name = t('hpa.decision', { time: clockText(one.atUs) });
    const assumed =
      one.value === one.measured ? '' : `. ${t('hpa.assumed', { measured: amountText(one.measured, one) })}`;
    const description = decisions.get(one)!.join(' → ') + assumed;
    const dot = squareAt(pointOf(one), 12);
    sheet.thing({ ...dot, name, description }, () => sheet.shape('pill', dot, { fill: 'ink', stroke: 'card' }));
    sheet.say(`${name}: ${description}`);
  }
}

import { translate } from '../../i18n/index.ts';
import type { World } from '../../state/index.ts';
import type { Drawing, Room } from '../drawing/model.ts';
import { Sheet } from '../drawing/sheet.ts';
import { AXIS_HEIGHT, TimeChart, type Lane } from '../drawing/time-chart.ts';
import { drawMetric, drawWindows, metricTitle } from './draw-autoscaler.ts';
import { drawCounts, drawLoad, drawSchedule } from './draw-charts.ts';
import { drawHeader, type Action } from './draw-header.ts';
import { drawRows, rowsOf, styleOf } from './draw-lifelines.ts';
import type { History } from './facts.ts';

const GAP = 8;
const TITLE = 18;
/** The height of a pod's row: the least, the least with text, and the most. */
const [THIN_ROW, TEXT_ROW, TALL_ROW] = [9, 20, 37];
const STAGES = ['starting', 'ready', 'failing', 'terminating'] as const;

interface Plan {
  readonly title: string;
  readonly least: number;
  readonly most: number;
  readonly draw: (lane: Lane, bottom: number) => void;
}

/** The charts above the pods. In a narrow room they come after the pods, except for the one that explains them. */
function chartsOf(chart: TimeChart, facts: History): { main: Plan[]; extra: Plan[]; load: Plan[] } {
  const t = translate('history');
  const { load, autoscaler, desired, workload, ticks } = facts;
  const plan = (title: string, least: number, most: number, draw: Plan['draw']): Plan[] => [
    { title, least, most, draw },
  ];
  const counts = desired.length > 0 ? plan(t('counts.title'), 52, 130, (lane) => drawCounts(chart, facts, lane)) : [];
  const main = autoscaler
    ? plan(metricTitle(autoscaler), 76, 240, (lane) => drawMetric(chart, autoscaler, lane))
    : workload.resource === 'cronjobs'
      ? plan(t('schedule.title'), 24, 24, (lane, bottom) => drawSchedule(chart, ticks, lane, bottom))
      : counts;
  const hasLoad = load && (chart.peak(load.rates) > 0 || autoscaler);
  return {
    main,
    extra: autoscaler ? counts : [],
    load: hasLoad ? plan(t('load.title'), 32, autoscaler ? 90 : 44, (lane) => drawLoad(chart, load, lane)) : [],
  };
}

/** Explains the kinds of bar that are in the picture, and the colors of the revisions. */
function drawLegend(chart: TimeChart, { lifelines = [], workload, revisions }: History, y: number): void {
  const t = translate('history');
  const color = `workload:${lifelines.at(-1)?.version}` as const;
  const colors = revisions.size > 1 ? [...revisions] : [];
  const stages = STAGES.filter((stage) =>
    lifelines.some(({ spans }) => spans.some((span) => span.stage === stage && span.toUs > chart.range.fromUs)),
  ).filter((stage) => stage !== 'ready' || colors.length === 0);
  const entries = [
    ...colors.map(([version, number]) => [t('revision', { number }), styleOf('ready', `workload:${version}`)] as const),
    ...stages.map(
      (stage) =>
        [
          stage === 'ready' && /jobs$/.test(workload.resource) ? 'Running' : t(`stage.${stage}`),
          styleOf(stage, color),
        ] as const,
    ),
  ];
  let x = chart.left;
  for (const [text, style] of entries) {
    if (!chart.label(text, { x: x + 20, y, paint: 'ink-soft' })) continue;
    chart.sheet.shape('box', { x, y: y + 3, width: 16, height: 10 }, { ...style, radius: 3 });
    x += 32 + chart.sheet.widthOf(text, { size: 12 });
  }
}

/** Draws a workload's load, its replica counts and the life of each of its pods on one time axis. */
export function layOutHistory(world: World, facts: History, room: Room, actions: readonly Action[] = []): Drawing {
  const t = translate('history');
  const sheet = new Sheet(room);
  const isNarrow = room.width < 560;
  const top = drawHeader(sheet, facts, actions);
  const [left, margin] = isNarrow ? [86, 12] : [146, facts.desired.length > 0 ? 124 : 84];
  const chart = new TimeChart(sheet, facts.range, facts.nowUs, left, room.width - margin);
  const { rows, hidden } = rowsOf(facts.lifelines ?? []);
  const { main, extra, load } = chartsOf(chart, facts);
  const windowRow = facts.autoscaler?.windows.some((window) => window.toUs > facts.range.fromUs) ? TITLE : 0;
  const titleRow = isNarrow ? TITLE : 0;
  const heightOf = (plans: readonly Plan[]): number =>
    plans.reduce((sum, { least }) => sum + least + GAP + titleRow, 0);
  const space = room.height - top - AXIS_HEIGHT - windowRow - TITLE - 4;
  const fitsExtra = heightOf([...load, ...main, ...extra]) + 60 + rows.length * TEXT_ROW <= space;
  const above = isNarrow ? main : [...load, ...main, ...(fitsExtra || !facts.lifelines ? extra : [])];
  const below = isNarrow ? [...load, ...extra] : [];
  const free = space - heightOf(above);
  // Rows lose their text only if that brings many pods into sight.
  const least = rows.length <= 6 || rows.length * TEXT_ROW <= free ? TEXT_ROW : Math.max(THIN_ROW, free / rows.length);
  const wanted = above.reduce((sum, one) => sum + one.most - one.least, rows.length * (TALL_ROW - least));
  const share = Math.max(0, Math.min(1, (free - rows.length * least) / Math.max(1, wanted)));
  let y = top + AXIS_HEIGHT + windowRow;
  const place = (plan: Plan, grows: number) => {
    const lane = { y: y + titleRow, height: plan.least + grows * (plan.most - plan.least) };
    y = lane.y + lane.height + GAP;
    return { plan, lane };
  };
  const lanes = above.map((plan) => place(plan, share));
  const pods = { y: y + TITLE, height: rows.length * (least + share * (TALL_ROW - least)) };
  // Rows that don't all fit are reversed, so that the newest stay in sight. With an HPA, they pile up like its charts.
  const overflows = pods.y + pods.height > room.height;
  const ordered = overflows || facts.autoscaler ? rows.toReversed() : rows;
  y = pods.y + Math.max(pods.height, TITLE) + (below.length > 0 ? GAP : 0);
  lanes.push(...below.map((plan) => place(plan, 0)));
  const whole = { y: top, height: y - top };
  if (facts.autoscaler)
    drawWindows(chart, facts.autoscaler, { y: top + AXIS_HEIGHT, height: whole.height - AXIS_HEIGHT });
  chart.axis(whole, t('now'));
  for (const { plan, lane } of lanes) {
    const lines = isNarrow ? [plan.title] : sheet.wrap(plan.title, left - 46, { size: 12, bold: true });
    lines.forEach((line, at) => chart.label(line, { x: 0, y: lane.y - titleRow + 16 * at, bold: true }));
  }
  chart.label(hidden > 0 ? t('somePods', { shown: rows.length, total: rows.length + hidden }) : t('pods'), {
    x: 0,
    y: pods.y - TITLE,
    bold: true,
  });
  for (const { plan, lane } of lanes) plan.draw(lane, pods.y + pods.height);
  drawLegend(chart, facts, pods.y - TITLE);
  if (rows.length > 0) drawRows(chart, world, facts, ordered, pods);
  else
    chart.label(t(facts.lifelines ? 'noPods' : 'tooLarge'), {
      x: isNarrow ? 0 : left + 8,
      y: pods.y,
      paint: 'ink-soft',
    });
  chart.cursor(whole);
  return sheet.finish();
}

import { keyOf } from '../../../read-cluster/objects.ts';
import { translate } from '../../i18n/index.ts';
import { clamp, sum } from '../../kit/look/geometry.ts';
import type { World } from '../../state/index.ts';
import type { Figure, Level } from '../drawing/model.ts';
import { onSheet, type Sheet } from '../drawing/sheet.ts';
import { AXIS_HEIGHT, TimeChart, type Lane } from '../drawing/time-chart.ts';
import { drawFold, FOLD_HEIGHT, podsToFold, type Fold } from './deleted-pods.ts';
import { drawMetric, drawWindows, metricTitle } from './draw-autoscaler.ts';
import { areaKind, drawCounts, drawLoad, drawSchedule } from './draw-charts.ts';
import { drawHeader, type Action } from './draw-header.ts';
import { drawRows, rowsOf, styleOf } from './draw-lifelines.ts';
import { drawUsers, USERS_HEIGHT } from './draw-users.ts';
import type { History } from './facts.ts';
import type { Lifeline, Stage } from './lifelines.ts';
import { drawReplicaSets, revisionText } from './replica-sets.ts';
import { drawFraction, missingRequest } from './missing-request.ts';
import { type StagePart } from '../../../protocol/teaching/stage-names.ts';

const GAP = 8;
const TITLE = 18;
/** The height of a pod's row: the least, the least with text, and the most. */
const [THIN_ROW, TEXT_ROW, TALL_ROW] = [10, 20, 44];
/** More rows would be slow to draw, so the title counts the rest. */
const MAX_ROWS = 100;
const STAGES = ['starting', 'ready', 'failing', 'terminating'] as const;

interface Plan {
  readonly title: string;
  readonly part?: StagePart | undefined;
  readonly least: number;
  readonly most: number;
  readonly draw: (lane: Lane, bottom: number) => void;
}

interface FoldedHistory extends History {
  /** The pods that have their own rows, and those that share one. */
  readonly listed: readonly Lifeline[];
  readonly folded: readonly Lifeline[];
  readonly fold: Fold;
}

/** The charts above the pods. `main` is the one that explains them. */
function chartsOf(chart: TimeChart, facts: FoldedHistory): { main: Plan[]; extra: Plan[]; load: Plan[] } {
  const t = translate('history');
  const { load, autoscaler, desired, workload, ticks } = facts;
  const plan = (title: string, least: number, most: number, draw: Plan['draw'], part?: StagePart): Plan[] => [
    { title, least: facts.offersCharts ? least * 0.7 : least, most, draw, part },
  ];
  const tallest = facts.folded.length > 0 && !autoscaler ? 260 : 130;
  const counts =
    desired.length > 0
      ? plan(t('counts.title'), 52, tallest, (lane) => drawCounts(chart, facts, lane), 'history/counts')
      : [];
  const main = autoscaler
    ? plan(metricTitle(autoscaler), 76, 240, (lane) => drawMetric(chart, autoscaler, lane), 'history/metric')
    : workload.resource === 'cronjobs'
      ? plan(t('schedule.title'), 24, 24, (lane, bottom) => drawSchedule(chart, ticks, lane, bottom))
      : counts;
  // The users' strip says enough about a steady load.
  const hasLoad = load && (autoscaler || load.rates.some(({ atUs }, at, all) => chart.has(atUs) && all[at - 1]?.value));
  return {
    main,
    extra: autoscaler ? counts : [],
    load: hasLoad
      ? plan(t('load.title'), 32, autoscaler ? 90 : 44, (lane) => drawLoad(chart, load, lane), 'history/load')
      : [],
  };
}

/** Explains the kinds of bar that are in the picture, and the colors of the revisions. */
function drawLegend(chart: TimeChart, { listed: lifelines, workload, revisions }: FoldedHistory, y: number): void {
  const t = translate('history');
  const color = `workload:${lifelines.at(-1)?.version}` as const;
  const colors = revisions.size > 1 ? [...revisions] : [];
  // A narrow legend has no room for the earlier numbers.
  const named = (numbers: readonly string[]): string =>
    revisionText(chart.right - chart.left < 400 ? [Math.max(...numbers.map(Number))] : numbers);
  const stages = STAGES.filter((stage) =>
    lifelines.some(({ spans }) => spans.some((span) => span.stage === stage && span.toUs > chart.range.fromUs)),
  ).filter((stage) => stage !== 'ready' || colors.length === 0);
  const nameOf = (stage: Stage): string =>
    stage === 'ready' && /jobs$/.test(workload.resource) ? 'Running' : t(`stage.${stage}`);
  const entries = [
    ...colors.map(([version, numbers]) => [named(numbers), styleOf('ready', `workload:${version}`)] as const),
    ...stages.map((stage) => [nameOf(stage), styleOf(stage, color)] as const),
  ];
  let x = chart.left;
  for (const [text, style] of entries) {
    if (!chart.label(text, { x: x + 20, y, paint: 'ink-soft' })) continue;
    chart.sheet.shape('box', { x, y: y + 3, width: 16, height: 10 }, { ...style, radius: 3 });
    x += 32 + chart.sheet.widthOf(text, { size: 12 });
  }
}

interface Detail {
  /** Puts the charts' titles above them, and leaves no margin for notes. */
  readonly isNarrow: boolean;
  /** How many charts are drawn, the most important first. */
  readonly charts: number;
  /** The least height of a pod's row. */
  readonly row: number;
}

function drawPods(chart: TimeChart, world: World, facts: FoldedHistory, rows: readonly Lifeline[][], lane: Lane): void {
  const t = translate('history');
  const total = rowsOf(facts.listed).length;
  chart.sheet.omit('pods', Math.min(MAX_ROWS, total) - rows.length);
  const title = total > MAX_ROWS ? t('somePods', { shown: rows.length, total }) : t('pods');
  chart.label(title, { x: 0, y: lane.y - TITLE, bold: true });
  drawLegend(chart, facts, lane.y - TITLE);
  const hasFold = facts.folded.length > 0;
  if (hasFold) drawFold(chart, facts.folded, lane.y, facts.fold);
  const below = { ...lane, y: lane.y + (hasFold ? FOLD_HEIGHT : 0) };
  // With an HPA, the pods pile up like its charts.
  if (total > 0) drawRows(chart, world, facts, facts.autoscaler ? rows.toReversed() : rows, below);
  else if (!hasFold) chart.label(t(facts.lifelines ? 'noPods' : 'tooLarge'), { x: 0, y: lane.y, paint: 'ink-soft' });
}

/** Draws everything under the header, which ends at `top`. The charts and the rows share the height that is left. */
function drawLanes(
  sheet: Sheet,
  world: World,
  facts: FoldedHistory,
  detail: Detail & { top: number; count: number },
): void {
  const { room } = sheet;
  const { isNarrow, row, top, count } = detail;
  const [left, margin] = isNarrow ? [86, 12] : [146, facts.bounds || facts.autoscaler ? 124 : 84];
  const chart = new TimeChart(sheet, facts.range, facts.nowUs, left, room.width - margin);
  const rows = rowsOf(facts.listed, count);
  const hasPods = count > 0 || facts.listed.length === 0;
  const { main, extra, load } = chartsOf(chart, facts);
  // Two runs of an HPA differ in the pods that the same load gets.
  const byImportance = facts.isCompared && facts.autoscaler ? [...load, ...main] : [...main, ...load];
  const hidden = [...byImportance, ...extra].slice(detail.charts);
  const plans = [...load, ...main, ...extra].filter((plan) => !hidden.includes(plan));
  const windowRow = facts.autoscaler?.windows.some((window) => window.toUs > facts.range.fromUs) ? TITLE : 0;
  const titleRow = isNarrow ? TITLE : 0;
  let y = top + AXIS_HEIGHT + windowRow;
  const foldRow = facts.folded.length > 0 ? FOLD_HEIGHT : 0;
  const podsHeight = (pitch: number): number => (hasPods ? TITLE + Math.max(TITLE, foldRow + rows.length * pitch) : 0);
  const usersHeight = facts.users ? USERS_HEIGHT : 0;
  const needed = y + podsHeight(row) + usersHeight + sum(plans.map(({ least }) => least + GAP + titleRow));
  const wanted = rows.length * (TALL_ROW - row) + sum(plans.map(({ least, most }) => most - least));
  const share = clamp((room.height - needed) / Math.max(1, wanted), 0, 1);
  const lanes = plans.map((plan) => {
    const lane = { y: y + titleRow, height: plan.least + share * (plan.most - plan.least) };
    y = lane.y + lane.height + GAP;
    return { plan, lane };
  });
  const pitch = row + share * (TALL_ROW - row);
  const bottom = y + podsHeight(pitch);
  const whole = { y: top, height: bottom + usersHeight - top };
  if (facts.autoscaler)
    drawWindows(chart, facts.autoscaler, { y: top + AXIS_HEIGHT, height: bottom - top - AXIS_HEIGHT });
  chart.axis(whole, translate('history')('now'));
  for (const { plan, lane } of lanes) {
    const lines = isNarrow ? [plan.title] : sheet.wrap(plan.title, left - 46, { size: 12, bold: true });
    lines.forEach((line, at) => chart.label(line, { x: 0, y: lane.y - titleRow + 16 * at, bold: true }));
  }
  for (const { plan, lane } of lanes) {
    if (plan.part && facts.offersCharts)
      sheet.thing({ ...lane, x: left, width: chart.right - left, name: plan.title, part: plan.part });
    plan.draw(lane, bottom);
  }
  if (hasPods) drawPods(chart, world, facts, rows, { y: y + TITLE, height: rows.length * pitch });
  else sheet.omit('pods', rowsOf(facts.listed).length);
  if (!facts.isCompared) sheet.omit('details', hidden.length);
  if (facts.users) drawUsers(chart, facts.users, bottom, areaKind(facts));
  chart.cursor(whole);
  const missing = facts.autoscaler?.calculations.length === 0 && missingRequest(facts.autoscaler);
  const metric = lanes.find(({ plan }) => plan === main[0]);
  if (missing && metric) drawFraction(chart, missing, metric.lane);
}

/** A workload's load, its replica counts, the life of each of its pods and the users' requests, on one time axis. */
export function historyFigure(
  world: World,
  history: History,
  actions: readonly Action[] = [],
  fold: Fold = {},
): Figure {
  const folded = podsToFold(history.lifelines);
  const hidden = new Set(fold.isOpen ? [] : folded);
  const facts = { ...history, listed: history.lifelines?.filter((one) => !hidden.has(one)) ?? [], folded, fold };
  const most = Math.min(MAX_ROWS, rowsOf(facts.listed).length);
  // An HPA's measurements and a CronJob's schedule are the point of their pictures. Otherwise the pods are.
  const needsChart = facts.autoscaler !== undefined || facts.workload.resource === 'cronjobs' || !facts.lifelines;
  const levels = [false, true].flatMap((isNarrow) => {
    const level = (charts: number, row: number, least = most): Level => ({
      minWidth: isNarrow ? 0 : 560,
      counts: { least, most },
      draw: onSheet((sheet, count) => {
        const top = drawReplicaSets(sheet, facts.replicaSets, drawHeader(sheet, facts, actions));
        drawLanes(sheet, world, facts, { isNarrow, charts, row, count, top });
      }),
    });
    const fewest = Number(needsChart);
    // Bars lose their text only if that brings many pods into sight.
    const thin = most > 6 ? [level(2, THIN_ROW), level(fewest, THIN_ROW)] : [];
    // Both runs get the same chart, however many pods each has.
    if (facts.isCompared) return [level(1, TEXT_ROW), level(1, THIN_ROW), level(1, THIN_ROW, 0)];
    return [
      ...[3, 2, 1].map((charts) => level(charts, TEXT_ROW, facts.offersCharts ? 0 : most)),
      ...(needsChart ? [...thin, level(1, TEXT_ROW, 0)] : [level(0, TEXT_ROW), ...thin]),
      level(0, TEXT_ROW, 1),
    ];
  });
  return { subject: keyOf(facts.workload), levels };
}

import { SECOND_US } from '../../../protocol/time.ts';
import { clockText, translate } from '../../i18n/index.ts';
import { clamp, squareAt, sum } from '../../kit/look/geometry.ts';
import { versionOf } from '../../kit/look/workload-colors.ts';
import type { Rect } from '../drawing/model.ts';
import { down, LABEL } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import { AXIS_HEIGHT, secondsText, TimeChart, type Lane, type Sample } from '../drawing/time-chart.ts';
import { phaseTones } from './cards.ts';
import type { ContainerFacts, Phase, ProbeFacts } from './containers.ts';
import type { PodFacts } from './facts.ts';
import { mebibytes } from './spec.ts';
import { type StagePart } from '../../../protocol/teaching/stage-names.ts';

/** The row under a container's bars that says why each run ended. */
const NOTES = 18;
const GAP = 4;
const MAX_SPOKEN = 12;

interface Plan {
  readonly title: string;
  readonly part?: StagePart;
  readonly least: number;
  readonly most: number;
  /** Returns what it drew, in words. */
  readonly draw: (lane: Lane) => string[];
}

function phaseTexts({ state, delayUs = 0 }: Phase): string[] {
  const t = translate('podView');
  const time = secondsText(delayUs);
  return state === 'backOff' ? [t('backOff', { time }), time] : [t(`phase.${state}`)];
}

/** Why each of a container's runs ended, from the longest text to the shortest. */
function notesOf({ kills, exits, restarts, probes }: ContainerFacts, nowUs: number) {
  const t = translate('podView');
  const ofKills = kills.map(({ atUs, signalUs, cause }) => {
    const probe = probes.find(({ type }) => type === cause);
    const text = t(cause === 'deleted' ? 'kill.deleted' : 'kill.other');
    if (!probe && signalUs !== undefined && signalUs <= nowUs)
      return { atUs: signalUs, isBad: false, texts: [text, 'SIGTERM'] };
    if (!probe) return { atUs, isBad: false, texts: [t('kill.other')] };
    const values = { count: probe.threshold, probe: probe.type };
    return { atUs, isBad: true, texts: [t('kill.probe', values), t('kill.short', values)] };
  });
  const ofExits = exits
    .filter(({ kill, code }) => !kill || code !== 0)
    .map(({ atUs, code, reason }) => {
      const texts = [t('exit', { reason, code }), reason];
      return { atUs, isBad: code !== 0, texts: reason === 'OOMKilled' ? [t('oom', { code }), ...texts] : texts };
    });
  const ofRestarts = restarts.map(({ atUs, attempt }) => ({
    atUs,
    isBad: false,
    texts: [t('restart', { number: attempt })],
  }));
  return [ofKills, ofExits, ofRestarts].flatMap((notes) => notes.toReversed());
}

function drawRuns(chart: TimeChart, container: ContainerFacts, whole: Lane, hasNotes: boolean): string[] {
  const lane = { y: whole.y, height: whole.height - (hasNotes ? NOTES : 0) };
  const waiting = container.waiting && chart.boxOf(container.waiting, lane);
  if (waiting) chart.bar(waiting, { stroke: 'edge-strong', strokeWidth: 1, dashed: true }, ['Waiting'], 'ink-soft');
  const phases = container.phases.filter(({ toUs }) => toUs >= chart.range.fromUs);
  const y = lane.y + lane.height / 2;
  const claim = (x: number): boolean => chart.claim({ x: x - 5, y: y - 8, width: 10, height: 16 });
  const exits = container.exits.filter(({ atUs, code, kill }) => chart.has(atUs) && (code !== 0 || !kill));
  const exitXs = exits.map(({ atUs }) => chart.x(atUs));
  exitXs.forEach(claim);
  // A restart that follows an exit at once goes beside it, unless that run is too short for it.
  const restartXs = container.restarts.flatMap(({ atUs }) => {
    const before = exits.findLastIndex((exit) => exit.atUs <= atUs);
    const x = Math.max(chart.x(atUs), (exitXs[before] ?? -Infinity) + 15);
    return chart.has(atUs) && x + 15 <= (exitXs[before + 1] ?? Infinity) && claim(x) ? [x] : [];
  });
  for (const phase of phases) {
    const tone = phaseTones[phase.state];
    const box = chart.boxOf(phase, lane);
    const dashed = phase.state === 'backOff';
    if (box)
      chart.bar(box, { fill: `${tone}-soft`, stroke: `${tone}-fill`, strokeWidth: 1, dashed }, phaseTexts(phase), tone);
  }
  exits.forEach(({ code }, at) => chart.result(code === 0, { x: exitXs[at]!, y }, 14));
  for (const x of restartXs) chart.restart({ x, y });
  const notes = notesOf(container, chart.nowUs).filter(({ atUs }) => chart.has(atUs));
  const arrowXs: number[] = [];
  for (const { atUs, isBad, texts } of notes) {
    const [x, bottom] = [chart.x(atUs), lane.y + lane.height];
    const look = { y: bottom + 1, bold: true, paint: isBad ? 'bad' : 'ink-soft' } as const;
    const arrow = { x: x - 2, y: look.y, width: 4, height: 16 };
    // A restart that follows its exit at once shares that arrow.
    const hasArrow = arrowXs.some((other) => Math.abs(other - x) < 5);
    const isSaid =
      (hasArrow || chart.isFree(arrow)) &&
      texts.some(
        (text) =>
          chart.label(text, { ...look, x: x - 7, align: 'end', maxWidth: x - chart.left }) ||
          chart.label(text, { ...look, x: x + 7 }),
      );
    if (!isSaid || hasArrow) continue;
    arrowXs.push(x);
    chart.claim(arrow);
    chart.guide(down(x, bottom + NOTES, bottom), { stroke: look.paint, arrow: true });
  }
  return [...phases.map((phase) => ({ atUs: phase.fromUs, texts: phaseTexts(phase) })), ...notes]
    .sort((a, b) => a.atUs - b.atUs)
    .map(({ atUs, texts }) => `${clockText(atUs)} ${texts[0]}`);
}

/** Draws a dot for each run of a probe that passed, and a cross for each that failed. */
function drawBeats(chart: TimeChart, { beats, spec, type }: ProbeFacts, lane: Lane): string[] {
  const shown = beats.filter(({ atUs }) => chart.has(atUs));
  const y = lane.y + lane.height / 2;
  const pitch = chart.x(chart.range.fromUs + (spec.periodSeconds ?? 10) * SECOND_US) - chart.left;
  const size = Math.max(5, Math.min(type === 'readiness' ? 14 : 18, pitch - 1));
  let lastX = -Infinity;
  shown.forEach(({ atUs, passed }, at) => {
    const x = chart.x(atUs);
    if (x - lastX < (passed || size < 12 ? 5 : size - 1) && passed === shown[at - 1]?.passed) return;
    lastX = x;
    const side = passed ? Math.min(8, size - 1) : size;
    const box = squareAt({ x, y }, side);
    if (passed) chart.sheet.shape('pill', box, { fill: 'ok-fill' });
    else if (size >= 12) chart.result(false, { x, y }, size);
    else
      chart.sheet.shape('box', { ...box, y: y - 7, height: 14, width: Math.min(4, side) }, { fill: 'bad', radius: 1 });
  });
  const failed = shown.filter(({ passed }) => !passed).length;
  return [translate('podView')('beats', { passed: shown.length - failed, failed })];
}

function drawReadiness(chart: TimeChart, { readiness, pod }: PodFacts, lane: Lane): string[] {
  const t = translate('podView');
  return readiness.flatMap((period) => {
    const box = chart.boxOf(period, lane);
    if (!box) return [];
    const texts = period.isReady ? [t('ready'), 'Ready'] : [t('notReadyLong'), t('notReady')];
    const color = `workload:${versionOf(pod)}` as const;
    chart.bar(
      box,
      period.isReady ? { fill: color } : { fill: 'card', stroke: color },
      texts,
      period.isReady ? 'on-color' : 'ink-soft',
    );
    return [`${clockText(period.fromUs)} ${texts[0]}`];
  });
}

interface Use {
  readonly samples: readonly Sample[];
  /** 0 without one. */
  readonly limit: number;
  readonly format: (value: number) => string;
  /** Marks the times at which the limit killed it. */
  readonly killsUs?: readonly number[];
  readonly note?: string;
}

function drawUse(
  chart: TimeChart,
  { samples, limit, format, killsUs = [], note }: Use,
  lane: Lane,
  endUs: number,
): string[] {
  const floor = lane.y + lane.height;
  const most = limit || Math.max(1, 2 * chart.peak(samples));
  const top = lane.y + (limit > 0 ? 18 : 4);
  const yOf = (value: number): number => floor - Math.min(1, value / most) * (floor - top);
  const points = chart.steps(samples, yOf, endUs);
  chart.level(floor);
  chart.area(points, floor, { fill: 'accent', opacity: 0.18 });
  chart.guide(points, { stroke: 'accent', strokeWidth: 2 });
  const words = [format(samples.at(-1)?.value ?? 0), note ?? ''];
  if (limit > 0) {
    const text = translate('podView')('limit', { limit: format(limit) });
    words.push(text);
    chart.level(top, { stroke: 'bad', dashed: true });
    chart.label(text, { x: chart.left + 2, y: top - 17, bold: true, paint: 'bad' });
    if (note) chart.label(note, { x: chart.right - 6, y: top - 17, align: 'end', bold: true, paint: 'wait' });
  }
  for (const atUs of killsUs) if (chart.has(atUs)) chart.result(false, { x: chart.x(atUs), y: top }, 14);
  const end = points.at(-1);
  if (end) chart.label(words[0]!, { x: end.x + 5, y: Math.min(floor - 16, end.y), paint: 'accent', bold: true });
  return words.filter(Boolean);
}

function plansOf(chart: TimeChart, facts: PodFacts): { plans: Plan[]; optional: Plan[] } {
  const t = translate('podView');
  const { containers, focus, cpu, pod, endUs } = facts;
  const fits = (text: string): boolean => chart.sheet.widthOf(text, LABEL) <= chart.left - 8;
  const names = containers.map(({ spec }) => spec.name);
  const short = chart.sheet.shortNames(names, chart.left - 8, LABEL);
  const runs = [
    ...containers.filter((one) => one !== focus || focus.probes.length === 0),
    ...(focus.probes.length > 0 ? [focus] : []),
  ].map((one): Plan => {
    const notes = notesOf(one, chart.nowUs).some(({ atUs }) => chart.has(atUs)) ? NOTES : 0;
    const title = t('container', { name: one.spec.name });
    return {
      title: fits(title) ? title : short.get(one.spec.name)!,
      part: `runs/${one.spec.name}`,
      least: 18 + notes,
      most: 32 + notes,
      draw: (lane) => drawRuns(chart, one, lane, notes > 0),
    };
  });
  const probes = focus.probes.map((probe): Plan => {
    const title = t(`probe.${probe.type}`);
    return {
      title: fits(title) ? title : title.split(' ')[0]!,
      part: `probe/${probe.type}`,
      least: 18,
      most: 34,
      draw: (lane) => drawBeats(chart, probe, lane),
    };
  });
  const ready = { title: t('pod'), least: 18, most: 32, draw: (lane: Lane) => drawReadiness(chart, facts, lane) };
  const chartOf = (title: string, use: Use): Plan => ({
    title,
    least: use.limit > 0 ? 56 : 30,
    most: use.limit > 0 ? 260 : 60,
    draw: (lane) => drawUse(chart, use, lane, endUs),
  });
  const killsUs = focus.exits.filter(({ reason }) => reason === 'OOMKilled').map(({ atUs }) => atUs);
  const memory = chartOf(t('memory'), { samples: focus.memory, limit: focus.limitBytes, format: mebibytes, killsUs });
  const limit = pod.pod?.limits.cpuMillicores ?? 0;
  const isThrottled = (cpu.at(-1)?.value ?? 0) >= 0.97 * limit;
  const format = (value: number): string => `${Math.round(value)}m`;
  const cpus =
    cpu.length > 0
      ? [chartOf('CPU', { samples: cpu, limit, format, ...(isThrottled && { note: t('throttled') }) })]
      : [];
  const isMemoryKey = killsUs.length > 0 || (focus.limitBytes > 0 && chart.peak(focus.memory) > focus.limitBytes / 2);
  const idle = [...(isMemoryKey || focus.memory.length === 0 ? [] : [memory]), ...(isThrottled ? [] : cpus)];
  return {
    plans: [...runs, ...probes, ...(isMemoryKey ? [memory] : []), ...(isThrottled ? cpus : []), ready],
    optional: facts.hasUsage ? idle : [],
  };
}

export interface TimelineDetail {
  /** Leaves less room for the lanes' titles. */
  readonly isNarrow: boolean;
  /** Every lane, those that tell something, or of these only the ones of the container in focus. */
  readonly lanes: 'all' | 'telling' | 'focus';
}

/** Draws each container's runs, and one container's probes and memory, on a time axis. */
export function drawTimeline(
  sheet: Sheet,
  facts: PodFacts,
  area: Rect,
  { isNarrow, lanes: shown }: TimelineDetail,
): void {
  const t = translate('podView');
  const chart = new TimeChart(sheet, facts.range, facts.nowUs, isNarrow ? 74 : 128, area.width - (isNarrow ? 10 : 44));
  const containers = shown === 'focus' ? [facts.focus] : facts.containers;
  const { plans, optional } = plansOf(chart, { ...facts, containers });
  const spare = (): number => area.height - AXIS_HEIGHT - sum(plans.map(({ least }) => least + GAP));
  if (shown === 'all') plans.push(...optional);
  else sheet.omit('details', optional.length);
  const wanted = sum(plans.map(({ least, most }) => most - least + GAP));
  const share = clamp(spare() / wanted, 0, 1);
  let y = area.y + AXIS_HEIGHT;
  const lanes = plans.map((plan) => {
    const lane = { y, height: plan.least + share * (plan.most - plan.least) };
    y += lane.height + GAP * (1 + share);
    return { plan, lane };
  });
  const whole = { y: area.y, height: y - area.y - GAP };
  chart.axis(whole, t('now'));
  for (const { plan, lane } of lanes) {
    const inset = plan.least <= 36 ? 7 * share + 1 : lane.height / 2;
    chart.label(plan.title, { x: 0, y: lane.y + inset, bold: true });
  }
  for (const { plan, lane } of lanes) {
    const description = plan.draw(lane).slice(-MAX_SPOKEN).join(', ');
    sheet.thing({
      ...lane,
      x: chart.left,
      width: chart.right - chart.left,
      name: t('overTime', { name: plan.title }),
      description,
      ...(plan.part && { part: plan.part }),
    });
    sheet.say(`${plan.title}: ${description}`);
  }
  chart.cursor(whole);
}

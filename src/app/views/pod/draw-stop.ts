// How a pod stops: one lane for each thing that reacts to its deletion, on a time axis that counts from there.
import type { StagePart } from '../../../protocol/teaching/stage-names.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { formatSpan, translate } from '../../i18n/index.ts';
import { clamp, sum } from '../../kit/look/geometry.ts';
import { versionOf } from '../../kit/look/workload-colors.ts';
import type { Paint, Rect } from '../drawing/model.ts';
import { down, LABEL } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import { AXIS_HEIGHT, secondsText, TimeChart, type Lane } from '../drawing/time-chart.ts';
import type { ContainerFacts } from './containers.ts';
import type { PodFacts } from './facts.ts';
import type { EndpointFacts, StopFacts } from './stop.ts';

/** A bar that lasts until the next one starts. Its texts go from the longest to the shortest. */
type Bar = readonly [fromUs: number, look: 'active' | 'wait' | 'bad' | 'over', ...texts: string[]];

interface Row {
  readonly titles: readonly string[];
  readonly part: StagePart;
  readonly bars: readonly Bar[];
  /** The signals that a container got. */
  readonly signals?: readonly (readonly [atUs: number, name: string])[];
}

/** The axis grows in these steps, in seconds after the deletion, so that stops of a similar length can be compared. */
const SPANS = [10, 15, 24, 40, 60, 120, 300, 900, 3_600, 86_400];
const [TEXT_HEIGHT, GAP, REQUEST_PITCH] = [18, 4, 4];
const HELD_US = 50 * SECOND_US;
const EXIT_KILLED = 137;

function podRow({ isGone, endUs }: PodFacts, { deletedUs = Infinity, finalizers }: StopFacts, exitUs: number): Row {
  const t = translate('podView');
  const [name] = finalizers;
  const held: Bar[] = name ? [[Math.max(deletedUs, exitUs), 'wait', t('stop.heldBy', { name }), t('stop.held')]] : [];
  const bars: Bar[] = [[0, 'active', t('stop.exists')], [deletedUs, 'wait', 'Terminating'], ...held];
  const gone: Bar = [isGone ? endUs : Infinity, 'over', t('stop.removed')];
  return {
    titles: [t('stop.object'), t('pod')],
    part: 'stop/object',
    bars: [...bars.filter(([us]) => us <= gone[0]), gone],
  };
}

/** When a container's last run ended. Infinity while it runs, and 0 if it never has. */
const exitUsOf = ({ last, exits }: ContainerFacts): number =>
  last && !last.exit ? Infinity : (exits.at(-1)?.atUs ?? 0);

function containerRow(container: ContainerFacts, { deletedUs = Infinity }: StopFacts, isAlone: boolean): Row {
  const t = translate('podView');
  const { spec, last, kills, phases } = container;
  const exitUs = exitUsOf(container);
  const kill = kills.find(({ deadlineUs, atUs }) => deadlineUs >= deletedUs && atUs >= (last?.startedAtUs ?? 0));
  const { atUs: stopUs = Infinity, signalUs = Infinity } = kill ?? {};
  const isKilled = kill !== undefined && last?.exit?.code === EXIT_KILLED;
  const isHook = spec.lifecycle?.preStop && signalUs > stopUs;
  const outage = phases.findLast(({ state }) => state === 'noPower' || state === 'running');
  const bars: Bar[] = [
    [last?.startedAtUs ?? 0, 'active', t('phase.running')],
    isHook ? [stopUs, 'active', t('stop.hook'), 'preStop'] : [stopUs, 'wait', t('phase.stopping')],
    [signalUs, 'wait', t('stop.signaled'), t('phase.running')],
  ];
  const [code, verb] = [last?.exit?.code, isKilled ? 'killed' : 'exited'] as const;
  const end: Bar =
    outage?.state === 'noPower'
      ? [outage.fromUs, 'over', t('phase.noPower')]
      : [exitUs, 'over', ...(last ? [t(`stop.${verb}Code`, { code }), t(`stop.${verb}`)] : [])];
  const signals = [[signalUs, 'SIGTERM'] as const, [isKilled ? exitUs : Infinity, 'SIGKILL'] as const];
  return {
    titles: isAlone ? [t('stop.container')] : [t('container', { name: spec.name }), spec.name],
    part: `runs/${spec.name}`,
    bars: [...bars.filter(([us]) => us < end[0]), end],
    signals: signals.filter(([us]) => us <= exitUs),
  };
}

/** Of more than `mostNodes` nodes, only the quickest and the slowest get a lane. */
function endpointRows({ changes, rules }: EndpointFacts, exitUs: number, mostNodes: number): Row[] {
  const t = translate('podView');
  const looks = { ready: 'active', notReady: 'wait', terminating: 'wait', none: 'over' } as const;
  const bars = changes.map(({ atUs, state }): Bar => [atUs, looks[state], t(`stop.endpoint.${state}`)]);
  const shown = rules.length > mostNodes ? [rules[0]!, rules.at(-1)!] : rules;
  const nodes = shown
    .toSorted((a, b) => a.node.localeCompare(b.node))
    .map(({ node, addedUs, updatedUs }): Row => {
      const late: Bar[] = exitUs < updatedUs ? [[exitUs, 'bad', t('stop.stillSends'), t('stop.stale')]] : [];
      return {
        titles: [t('stop.rules', { node }), node],
        part: `stop/${node}`,
        bars: [[addedUs, 'active', t('stop.sends'), t('stop.send')], ...late, [updatedUs, 'over', t('stop.updated')]],
      };
    });
  return [{ titles: ['EndpointSlice', t('stop.endpointShort')], part: 'stop/endpoint', bars }, ...nodes];
}

/** Returns what it drew, in words. */
function drawRow(chart: TimeChart, { bars, signals }: Row, lane: Lane, color: Paint): string[] {
  const { nowUs, range } = chart;
  const timeOf = (us: number): string =>
    us < range.originUs! ? '' : `${formatSpan(Math.round((us - range.originUs!) / 100_000) * 100_000)}: `;
  // The last bar points back at one that is too short for its text. What follows a signal needs no text.
  let unsaid: readonly [text: string, paint: Paint] | undefined;
  const words = bars.flatMap(([fromUs, look, ...texts], at) => {
    const toUs = Math.min(nowUs, bars[at + 1]?.[0] ?? nowUs);
    const box = fromUs < toUs && chart.boxOf({ fromUs, toUs }, lane);
    if (!box) return [];
    const [fill, ink]: [Paint, Paint] =
      look === 'active' ? [color, 'on-color'] : look === 'over' ? ['done-soft', 'ink-soft'] : [`${look}-soft`, look];
    const stroke = look === 'wait' || look === 'bad' ? (`${look}-fill` as const) : fill;
    chart.bar({ ...box, width: Math.max(1, box.width - 2) }, { fill, stroke, strokeWidth: 1 });
    const font = { y: box.y + box.height / 2 - 8, bold: true, maxWidth: box.width - 10, paint: ink };
    if (unsaid && look === 'over') chart.label(`← ${unsaid[0]}`, { ...font, x: box.x + 3, paint: unsaid[1] });
    const isSaid =
      chart.label(texts, { ...font, x: box.x + box.width / 2 - 1, align: 'center' }) ||
      chart.label(texts, { ...font, x: box.x + box.width - 7, align: 'end' });
    if (isSaid) unsaid = undefined;
    else if (fromUs >= range.originUs! && !(signals && look === 'wait'))
      unsaid = [texts.at(-1) ?? '', look === 'active' ? 'ink' : ink];
    return texts.slice(0, 1).map((text) => timeOf(fromUs) + text);
  });
  const bottom = lane.y + lane.height;
  const sent = (signals ?? []).filter(([us]) => us <= nowUs && chart.has(us));
  for (const [atUs] of sent) chart.claim({ x: chart.x(atUs) - 1, y: bottom, width: 2, height: TEXT_HEIGHT });
  for (const [atUs, name] of sent) {
    const [x, paint] = [chart.x(atUs), name === 'SIGKILL' ? 'bad' : 'wait'] as const;
    const look = { y: bottom + 1, bold: true, paint };
    chart.guide(down(x, bottom + TEXT_HEIGHT - 2, bottom), { stroke: paint, strokeWidth: 2, arrow: true });
    if (!chart.label(name, { ...look, x: x + 7 })) chart.label(name, { ...look, x: x - 7, align: 'end' });
    words.push(timeOf(atUs) + name);
  }
  return words;
}

/** Draws a mark for each request, spread over the time in which it can have been sent. Returns the result in words. */
function drawRequests(chart: TimeChart, { requests, rules }: EndpointFacts, exitUs: number, lane: Lane): string[] {
  const t = translate('podView');
  const lastUs = Math.max(...rules.map(({ updatedUs }) => updatedUs));
  const shown = requests.filter(({ toUs }) => toUs > chart.range.fromUs);
  for (const { count, hasFailed, fromUs: startUs, toUs: endUs } of shown) {
    const fromUs = hasFailed && exitUs < endUs ? Math.max(startUs, exitUs) : startUs;
    const toUs = Math.max(fromUs, Math.min(endUs, lastUs, hasFailed ? Infinity : exitUs));
    const width = chart.x(chart.range.fromUs + toUs - fromUs) - chart.left;
    const marks = clamp(Math.floor(width / REQUEST_PITCH), 1, count);
    for (let at = 0; at < marks; at++) {
      const us = fromUs + ((at + 0.5) * (toUs - fromUs)) / marks;
      const inset = hasFailed ? 0 : lane.height / 5;
      const box = { x: chart.x(us) - 1.5, y: lane.y + inset, width: 3, height: lane.height - 2 * inset };
      if (chart.has(us)) chart.sheet.shape('box', box, { fill: hasFailed ? 'bad' : 'accent-edge', radius: 1 });
    }
  }
  const count = sum(shown.map((one) => (one.hasFailed ? one.count : 0)));
  if (count === 0 && lastUs >= Math.min(exitUs, chart.nowUs)) return [];
  const texts =
    count > 0 ? [t('stop.failedHere', { amount: count }), t('stop.failed', { amount: count })] : [t('stop.noneFailed')];
  const x = chart.x(Math.min(lastUs, chart.nowUs)) + 8;
  const look = { y: lane.y + lane.height / 2 - 8, bold: true, paint: count > 0 ? 'bad' : 'ok' } as const;
  if (!chart.label(texts, { ...look, x }))
    chart.label(texts, { ...look, x: chart.right, y: lane.y + lane.height, align: 'end' });
  return texts.slice(0, 1);
}

/** Marks the deletion and the end of the grace period above the lanes, and counts the seconds under them. */
function drawAxis(chart: TimeChart, { deletedUs, graceUs }: StopFacts, exitUs: number, lanes: Lane): void {
  const t = translate('podView');
  const mark = (us: number, texts: readonly string[]): void => {
    chart.cursor({ y: lanes.y - AXIS_HEIGHT, height: lanes.height + AXIS_HEIGHT }, us, {
      strokeWidth: 1,
      dashed: true,
    });
    const look = { x: chart.x(us), y: lanes.y - TEXT_HEIGHT - 2, bold: true };
    if (!chart.label(texts, { ...look, align: 'center' }))
      chart.label(texts, { ...look, x: chart.right, align: 'end' });
  };
  if (deletedUs === undefined) return mark(chart.nowUs, [t('now')]);
  mark(deletedUs, [t('stop.deleted')]);
  const time = secondsText(graceUs);
  const isDue = graceUs > 0 && chart.has(deletedUs + graceUs) && exitUs > deletedUs + graceUs / 2;
  if (isDue) mark(deletedUs + graceUs, [t('stop.graceEnds', { time }), t('stop.grace')]);
  const now = { x: chart.x(chart.nowUs), y: lanes.y - TEXT_HEIGHT - 2, align: 'center', paint: 'ink-soft' } as const;
  if (chart.has(chart.nowUs)) chart.label(t('now'), now);
  const isWide = (seconds: number): boolean => chart.x(deletedUs + seconds * SECOND_US) - chart.x(deletedUs) >= 44;
  const stepUs = ([1, 2, 5, 10, 30, 60, 300, 1_800].find(isWide) ?? 21_600) * SECOND_US;
  for (let us = 0; chart.has(deletedUs + us); us += stepUs) {
    const at = { x: chart.x(deletedUs + us), y: lanes.y + lanes.height + 1 };
    chart.label(secondsText(us), { ...at, align: 'center', paint: 'ink-soft' });
  }
}

export function drawStop(sheet: Sheet, facts: PodFacts, stop: StopFacts, area: Rect, isNarrow: boolean): void {
  const t = translate('podView');
  const { nowUs, endUs, isGone, pod } = facts;
  const { deletedUs: originUs = nowUs, endpoint } = stop;
  const containers = facts.containers.filter(({ spec }) => spec.role === 'app' || spec.role === 'sidecar');
  const exitUs = Math.max(...containers.map(exitUsOf));
  // The axis stops growing for a pod that only a finalizer holds.
  const isHeld = !isGone && stop.finalizers.length > 0;
  const updatesUs = (endpoint?.rules ?? []).map(({ updatedUs }) => updatedUs).filter((us) => us < nowUs);
  const lastUs = Math.max(isHeld ? Math.min(nowUs, Math.max(exitUs, originUs + HELD_US)) : endUs, ...updatesUs);
  const spanUs = (SPANS.find((seconds) => seconds * 0.9 * SECOND_US > lastUs - originUs) ?? SPANS.at(-1)!) * SECOND_US;
  const leadUs = stop.deletedUs === undefined ? spanUs : spanUs * 0.3;
  const range = { fromUs: originUs - leadUs, toUs: originUs - leadUs + 1.3 * spanUs, originUs };
  const chart = new TimeChart(sheet, range, nowUs, isNarrow ? 70 : 112, area.width - (isNarrow ? 4 : 16));
  const rows = [
    podRow(facts, stop, exitUs),
    ...containers.map((one) => containerRow(one, stop, containers.length === 1)),
    ...(endpoint ? endpointRows(endpoint, exitUs, isNarrow ? 2 : 3) : []),
    ...(endpoint?.requests.length
      ? [{ titles: [t('stop.requests'), t('stop.requestsShort')], part: 'stop/requests', bars: [] } as const]
      : []),
  ];
  const top = area.y + TEXT_HEIGHT + 2;
  const height = clamp((area.height - (containers.length + 2) * TEXT_HEIGHT - 6) / rows.length - GAP, 15, 36);
  let y = top;
  const lanes = rows.map((row: Row) => {
    const lane = { y, height };
    y += height + GAP + (row.signals ? TEXT_HEIGHT - 2 : 0);
    return { row, lane };
  });
  const titleOf = ({ titles }: Row): string =>
    titles.find((one) => sheet.widthOf(one, LABEL) <= chart.left - 6) ?? titles.at(-1)!;
  for (const { row, lane } of lanes) {
    const description = (
      row.part === 'stop/requests'
        ? drawRequests(chart, endpoint!, exitUs, lane)
        : drawRow(chart, row, lane, `workload:${versionOf(pod)}`)
    ).join('; ');
    sheet.text(titleOf(row), { x: 0, y: lane.y + height / 2 - 8, maxWidth: chart.left - 6, ...LABEL });
    const name = t('overTime', { name: row.titles[0] });
    sheet.thing({ ...lane, x: chart.left, width: chart.right - chart.left, name, description, part: row.part });
    sheet.say(`${row.titles[0]}: ${description}`);
  }
  drawAxis(chart, stop, exitUs, { y: top, height: y - top });
}

import { X } from 'lucide-react';
import { groupBy } from '../../../protocol/collections.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { isTerminating } from '../../../read-cluster/objects.ts';
import { ownerKeyOf } from '../../../read-cluster/owners.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { clockText, translate } from '../../i18n/index.ts';
import { nameParts } from '../../../read-cluster/pod-names.ts';
import { shortNames } from '../../kit/names/short-names.ts';
import type { World } from '../../state/index.ts';
import type { Paint, Rect, Style } from '../drawing/model.ts';
import type { Sheet } from '../drawing/sheet.ts';
import { across, CODE, down, drawPod, LABEL } from '../drawing/parts.ts';
import { secondsText, type Lane, type TimeChart } from '../drawing/time-chart.ts';
import { keepFirst } from '../drawing/values.ts';
import type { History } from './facts.ts';
import type { Lifeline, Span, Stage } from './lifelines.ts';
import { revisionText } from './replica-sets.ts';

const MAX_SPOKEN_SPANS = 8;

/** One row for each pod name, oldest first. Of more than `count`, those in trouble stay, and then the newest. */
export function rowsOf(lifelines: readonly Lifeline[] = [], count = Infinity): Lifeline[][] {
  const all = [...groupBy(lifelines, ({ key }) => key).values()];
  const rank = (row: Lifeline[]): number => (row.at(-1)!.isGone ? 0 : podStatusOf(row.at(-1)!.pod).ready ? 1 : 2);
  return keepFirst(all.toReversed(), count, (row) => -rank(row)).reverse();
}

export function styleOf(stage: Stage, color: Paint): Style {
  const styles: Record<Stage, Style> = {
    ready: { fill: color },
    starting: { fill: 'card', stroke: color },
    failing: { fill: 'bad-soft', stroke: 'bad-fill' },
    terminating: { fill: 'card', stroke: color, dashed: true },
    noPower: { fill: 'no-power', stroke: 'done-fill', dashed: true },
  };
  return styles[stage];
}

function wordOf({ stage, status, isReady, toleratedFromUs }: Span): string {
  const t = translate('history');
  const word = status === 'Running' ? t(toleratedFromUs ? 'tolerated' : 'notReady') : status;
  if (stage === 'noPower') return `${t('stage.noPower')} (${isReady ? 'Ready' : word})`;
  return stage === 'ready' ? 'Ready' : word;
}

/** What a pod without power waits for: to be noticed, for its node's taint, or for its toleration to run out. */
const waitOf = ({ stage, status, isReady, toleratedFromUs }: Span) =>
  stage === 'noPower' && status === 'Running' && (isReady ? 'unnoticed' : toleratedFromUs ? 'tolerated' : 'noticed');

/** What a span's bar can say, from the longest text to the shortest. */
function textsOf(span: Span, { pod, version, revisions }: Lifeline, facts: History): string[] {
  const { lifelines = [], workload, namesImage } = facts;
  if (span.stage === 'noPower') {
    const t = translate('history');
    // Each wait has its own name and plain seconds, so that neither is taken for the whole outage.
    const time = t('seconds', { seconds: Math.round((span.toUs - (span.toleratedFromUs ?? span.fromUs)) / SECOND_US) });
    const kind = waitOf(span);
    const wait = kind ? t(`wait.${kind}`) : span.status;
    return [`${translate('views')('noPower')} · ${wait} ${time}`, `${wait} ${time}`, time];
  }
  if (span.stage !== 'ready') return [wordOf(span)];
  if (/jobs$/.test(workload.resource)) return ['Running'];
  const { name, tag } = podStatusOf(pod).image;
  if (lifelines.every((one) => one.version === version)) return namesImage ? [name + tag, 'Ready'] : ['Ready'];
  if (revisions.length === 0) return [name + tag];
  return [`${revisionText(revisions)} · ${name}${tag}`, revisionText(revisions), revisionText(revisions.slice(-1))];
}

/** Of the bars that would say the same, only the longest does, unless they are in trouble. Returns the others. */
function repeatsIn(chart: TimeChart, lifelines: readonly Lifeline[], facts: History): Set<Span> {
  const widthOf = ({ fromUs, toUs }: Span): number => chart.x(toUs) - chart.x(fromUs);
  const bars = lifelines
    .flatMap((one) => one.spans.map((span) => ({ span, text: textsOf(span, one, facts)[0] })))
    .filter(({ span }) => span.stage !== 'failing' && span.stage !== 'noPower')
    .sort((a, b) => widthOf(b.span) - widthOf(a.span));
  const repeats = [...groupBy(bars, ({ text }) => text).values()].flatMap((same) => same.slice(1));
  return new Set(repeats.map(({ span }) => span));
}

/** Draws how a pod finished and the back-off that followed, and returns them in words. */
function drawEnding(chart: TimeChart, lifeline: Lifeline, facts: History, lane: Lane): string {
  const t = translate('history');
  const { result, endUs, pod, isGone } = lifeline;
  const beside = { y: lane.y + lane.height / 2 - 8 };
  const hasRoom = lane.height >= 15;
  if (!result) {
    // A deleted pod has its icon.
    if (!isGone || isTerminating(pod)) return isGone ? t('deleted') : '';
    if (hasRoom) chart.label(t('left'), { ...beside, x: chart.x(endUs) + 8, paint: 'ink-soft' });
    return t('left');
  }
  const failures = facts.lifelines!.filter((one) => one.result?.isSuccess === false);
  const backOff = facts.backOffs.find(
    ({ job, fromUs }) =>
      job === ownerKeyOf(pod) &&
      failures.findLast((one) => one.endUs <= fromUs && ownerKeyOf(one.pod) === job) === lifeline,
  );
  const outcome = result.exit ? t('exited', { status: result.status, code: result.exit.code }) : result.status;
  const box = backOff && chart.boxOf({ fromUs: endUs, toUs: backOff.toUs }, lane);
  // The controller counts from `finishedAt`, and its mark rounds the rest up to a whole second.
  const time =
    backOff && secondsText(Math.floor((backOff.toUs - (result.exit?.atUs || backOff.fromUs)) / SECOND_US) * SECOND_US);
  const wait = time && t('backOff', { time });
  const isLabeled = box && chart.bar(box, { fill: 'wait-soft' }, [wait!, time!], 'wait', 10);
  const x = chart.x(endUs);
  chart.result(result.isSuccess, { x, y: beside.y + 8 }, Math.min(18, lane.height));
  const texts = [wait && !isLabeled ? `${outcome} · ${wait}` : outcome, result.status];
  const look = { ...beside, bold: true, paint: result.isSuccess ? 'ok' : 'bad' } as const;
  const after = Math.max(x + 14, box ? box.x + box.width + 6 : 0);
  if (hasRoom) texts.some((text) => chart.label(text, { ...look, x: after }));
  return [outcome, wait].filter(Boolean).join(', ');
}

/** The height of the text under a bar, and the gap above it for the outline of a question's choice. */
const [CAPTION, CAPTION_GAP] = [15, 5];

/** The waits without power whose names don't fit into their bars, and the lane that this leaves for the bars. */
function captionsOf(chart: TimeChart, lifeline: Lifeline, facts: History, lane: Lane) {
  const isTooShort = (span: Span): boolean =>
    (chart.boxOf(span, lane)?.width ?? Infinity) < chart.sheet.widthOf(textsOf(span, lifeline, facts)[1]!, LABEL) + 8;
  // The few seconds before the taint would take the room of the other captions.
  const waits = lifeline.spans.filter((span) => span.stage === 'noPower' && waitOf(span) !== 'noticed');
  const captioned = lane.height >= 2 * CAPTION ? waits.filter(isTooShort) : [];
  const height = captioned.length > 0 ? Math.max(CAPTION, lane.height - CAPTION - CAPTION_GAP) : lane.height;
  return { captioned, bars: { ...lane, height } };
}

/** Centers the text under its bar, or else aligns it with one of the bar's ends. A tick joins the two. */
function drawCaption(chart: TimeChart, text: string, bar: Rect, lane: Lane): void {
  const [{ x, width }, y] = [bar, lane.y + lane.height - CAPTION + 1];
  const spare = width - chart.sheet.widthOf(text, LABEL);
  const crossesNow = x + width - spare / 2 > chart.x(chart.nowUs);
  const isDrawn = (crossesNow ? [1] : [0.5, 1, 0]).some((share) =>
    chart.label(text, { x: x + spare * share, y, bold: true, paint: 'ink-soft' }),
  );
  if (isDrawn) chart.guide(down(x + width / 2, bar.y + bar.height, y + 2), { stroke: 'ink-soft' });
}

function drawLifeline(chart: TimeChart, lifeline: Lifeline, facts: History, lane: Lane, repeats: Set<Span>): string[] {
  const { spans, version, endUs } = lifeline;
  const restarts = spans.filter(
    (span, at) => span.restarts > (spans[at - 1] ?? span).restarts && chart.has(span.fromUs),
  );
  const marks = restarts
    .map(({ fromUs }): Rect => ({ x: chart.x(fromUs) - 8, y: lane.y + lane.height / 2 - 8, width: 16, height: 16 }))
    .filter((box) => lane.height >= 15 && chart.claim(box));
  const { captioned, bars } = captionsOf(chart, lifeline, facts, lane);
  for (const span of spans) {
    const box = chart.boxOf(span, bars);
    const paint = span.stage === 'ready' ? 'on-color' : span.stage === 'failing' ? 'bad' : 'ink-soft';
    if (!box) continue;
    const [texts, hasCaption] = [textsOf(span, lifeline, facts), captioned.includes(span)];
    chart.bar(box, styleOf(span.stage, `workload:${version}`), hasCaption || repeats.has(span) ? [] : texts, paint);
    if (hasCaption) drawCaption(chart, texts[1]!, box, lane);
  }
  for (const { x, y } of marks) chart.restart({ x: x + 8, y: y + 8 });
  const ending = drawEnding(chart, lifeline, facts, lane);
  const words = spans.slice(-MAX_SPOKEN_SPANS).map((span) => `${clockText(span.fromUs)} ${wordOf(span)}`);
  return ending ? [...words, `${clockText(endUs)} ${ending}`] : words;
}

/** Names the waits of a pod whose node has no power, and offers two of them to a question. */
function offerWaits(chart: TimeChart, lifeline: Lifeline, facts: History, lane: Lane): void {
  const waits = lifeline.spans.filter(waitOf);
  for (const span of waits) {
    const box = chart.boxOf(span, captionsOf(chart, lifeline, facts, lane).bars);
    const part = span.isReady ? 'history/unnoticed' : 'history/tolerated';
    const isOffered = waitOf(span) !== 'noticed' || span === waits.at(-1);
    const description = textsOf(span, lifeline, facts)[1]!;
    if (box) chart.sheet.thing({ ...box, name: wordOf(span), description, ...(isOffered && { part }) });
  }
}

/** A lower row has no room for a name. */
const NAMED_ROW = 18;

/** The label of a thin row. The labels alternate between two columns, so each is as high as two rows. */
function staggered(sheet: Sheet, row: Rect, pitch: number, index: number): Rect {
  const [width, height] = [row.width / 2 - 1, Math.min(NAMED_ROW, 2 * pitch - 2)];
  const middle = row.y + row.height / 2;
  const x = index % 2 === 0 ? 0 : row.width - width;
  sheet.line(across(middle, x + width, row.width + 8), { stroke: 'edge-strong', strokeWidth: 1 });
  return { x, y: middle - height / 2, width, height };
}

function drawBriefName(sheet: Sheet, name: string, { x, y, width, height }: Rect, isFailing: boolean): void {
  const inset = isFailing && width >= 60 ? 12 : 0;
  if (inset > 0) sheet.icon(X, { x: x + 5, y: y + height / 2 - 6 }, 12);
  const center = { x: x + (width + inset) / 2, y: y + height / 2 - 8.5 };
  sheet.text(name, { ...center, align: 'center', ...CODE, maxWidth: width - inset });
}

/** Draws each pod at the left, and its life on the time axis. */
export function drawRows(
  chart: TimeChart,
  world: World,
  facts: History,
  rows: readonly Lifeline[][],
  lane: Lane,
): void {
  const t = translate('history');
  const { sheet } = chart;
  // Staggered labels reach beyond their rows.
  const margin = lane.height / rows.length - 2 < NAMED_ROW ? 4 : 0;
  const pitch = (lane.height - 2 * margin) / rows.length;
  const height = pitch - (pitch >= 24 ? 4 : 2);
  const width = chart.left - 8;
  const fits = (text: string): boolean => sheet.widthOf(text, { bold: true }) <= width - 30;
  const pods = rows.map((row) => row.at(-1)!.pod);
  const names = pods.map((pod) => Object.values(nameParts(pod)).filter(Boolean).join('-'));
  const labels = names.every(fits) ? names : pods.map((pod, at) => nameParts(pod).suffix || names[at]!);
  const short = shortNames(labels, fits);
  const repeats = repeatsIn(chart, rows.flat(), facts);
  rows.forEach((row, at) => {
    const y = lane.y + margin + pitch * at;
    const { key, pod, revisions } = row.at(-1)!;
    const current = world.object(key);
    const place = { x: 0, y, width, height };
    const box = height < NAMED_ROW ? staggered(sheet, place, pitch, at) : place;
    const draw = (): void =>
      drawBriefName(sheet, nameParts(pod).suffix || names[at]!, box, !!current && podStatusOf(current).tone === 'bad');
    chart.claim(box);
    const options = { label: short.get(labels[at]!)!, detail: '', ...(!current && ({ state: 'gone' } as const)) };
    drawPod(sheet, world, current ?? pod, box, box === place ? options : { ...options, draw });
    const words = row.flatMap((one) => drawLifeline(chart, one, facts, { y, height }, repeats));
    const { name, restarts } = podStatusOf(pod);
    const count = restarts > 0 ? translate('stage')('pod.restarts', { count: restarts }) : '';
    if (count && height >= 15) chart.label(count, { x: chart.right + 6, y: y + height / 2 - 8, paint: 'bad' });
    const revision = facts.revisions.size > 1 && revisions.length > 0 && revisionText(revisions);
    const description = [revision, ...words, count].filter(Boolean).join(', ');
    sheet.thing({ x: chart.left, y, width: chart.right - chart.left, height, name: t('life', { name }), description });
    offerWaits(chart, row.at(-1)!, facts, { y, height });
    sheet.say(`${name}: ${description}`);
  });
}

import { ChevronDown, ChevronRight } from 'lucide-react';
import { isTerminating } from '../../../read-cluster/objects.ts';
import { translate } from '../../i18n/index.ts';
import { CARD } from '../drawing/parts.ts';
import type { Period, TimeChart } from '../drawing/time-chart.ts';
import { rowsOf } from './draw-lifelines.ts';
import type { Lifeline } from './lifelines.ts';

export const FOLD_HEIGHT = 28;
/** So many deleted pods keep their own rows, as do those of a single rollout. */
const MOST_UNFOLDED = 6;

/** Whether the deleted pods have their own rows. */
export interface Fold {
  readonly isOpen?: boolean;
  readonly onToggle?: () => void;
}

/** The deleted pods, if they would crowd out the others. A Job's pod that finished stays, for its result. */
export function podsToFold(lifelines: readonly Lifeline[] | undefined): readonly Lifeline[] {
  const rows = rowsOf(lifelines);
  const deleted = rows.filter((row) => row.every(({ isGone, result, pod }) => isGone && !result && isTerminating(pod)));
  return deleted.length > Math.max(MOST_UNFOLDED, rows.length - deleted.length) ? deleted.flat() : [];
}

/** The periods in which any of the pods existed, each with its number of pods. */
function periodsOf(pods: readonly Lifeline[]): readonly (Period & { readonly count: number })[] {
  const lives = pods.map(({ spans, endUs }) => ({ fromUs: spans[0]?.fromUs ?? endUs, toUs: endUs, count: 1 }));
  const periods: typeof lives = [];
  for (const life of lives.sort((a, b) => a.fromUs - b.fromUs)) {
    const last = periods.at(-1);
    if (last && life.fromUs <= last.toUs) [last.toUs, last.count] = [Math.max(last.toUs, life.toUs), last.count + 1];
    else periods.push(life);
  }
  return periods;
}

/** Draws one row for all of these pods, with a button that shows or hides their own rows. */
export function drawFold(
  chart: TimeChart,
  pods: readonly Lifeline[],
  y: number,
  { isOpen = false, onToggle }: Fold,
): void {
  const t = translate('history');
  const { sheet } = chart;
  const box = { x: 0, y, width: chart.left - 8, height: FOLD_HEIGHT - 4 };
  const name = t('fold.name', { number: pods.length });
  const description = t(isOpen ? 'fold.hide' : 'fold.show');
  const left = sheet.widthOf(name, { size: 12 }) <= box.width - 28 ? 25 : 4;
  chart.claim(box);
  sheet.thing({ ...box, name, ...(onToggle && { description, onPress: onToggle, isPressed: isOpen }) }, () => {
    sheet.shape('box', box, { ...CARD, radius: 6 });
    if (left > 4) sheet.icon(isOpen ? ChevronDown : ChevronRight, { x: 7, y: y + 5 }, 14, 'ink-soft');
    sheet.text(name, { x: left, y: y + 4, size: 12, maxWidth: box.width - left - 2 });
  });
  for (const { count, ...period } of periodsOf(pods)) {
    const bar = chart.boxOf(period, box);
    if (bar) chart.bar(bar, { fill: 'well', stroke: 'edge-strong' }, [t('fold.pods', { count })], 'ink-soft');
  }
  sheet.say(`${t('pods')}: ${name}`);
}

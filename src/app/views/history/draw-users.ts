import { Users as UsersIcon } from 'lucide-react';
import type { TallyRecord } from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { clockText, formatNumber, translate } from '../../i18n/index.ts';
import { sumOf } from '../../kit/traffic/request-outcomes.ts';
import { answersByVersion } from '../../kit/traffic/version-shares.ts';
import type { Paint, Point } from '../drawing/model.ts';
import { down, LABEL } from '../drawing/parts.ts';
import type { Lane, TimeChart } from '../drawing/time-chart.ts';
import type { Users } from './facts.ts';

export const USERS_HEIGHT = 34;
/** The least width of a bar with its gap. */
const PITCH = 7;
const GAP = 2;

interface Bar {
  readonly from: number;
  to: number;
  readonly tallies: TallyRecord[];
}

/** Each tally covers the second before it. Neighbors share a bar until that is wide enough. */
function barsOf(chart: TimeChart, tallies: readonly TallyRecord[]): Bar[] {
  const bars: Bar[] = [];
  for (const tally of tallies) {
    const from = chart.x(tally.atUs - SECOND_US);
    if (from >= (bars.at(-1)?.from ?? -Infinity) + PITCH) bars.push({ from, to: from, tallies: [] });
    bars.at(-1)!.to = chart.x(tally.atUs);
    bars.at(-1)!.tallies.push(tally);
  }
  return bars;
}

/** Draws all bars as one area per color: failures at the top, and under them the versions that answered. */
function drawBars(chart: TimeChart, users: Users, { y, height }: Lane, kind: 'tint' | 'workload'): void {
  const areas = new Map<Paint, Point[]>();
  for (const { from, to, tallies } of barsOf(chart, users.tallies)) {
    const [answered, failed] = sumOf(tallies);
    const known = answersByVersion(tallies, users.versions).map(
      ([version, count]) => [`${kind}:${version}`, count] as const,
    );
    const unknown = known.reduce((rest, [, count]) => rest - count, answered);
    const right = Math.max(from + 1, to - GAP);
    // A single failure is still visible, and a gap keeps it apart from the answers without relying on color.
    const lost = failed === 0 ? 0 : Math.max(4, (height * failed) / (answered + failed));
    const served = Math.max(0, height - (lost && lost + 1.5));
    const add = (paint: Paint, top: number, bottom: number): void => {
      if (!areas.has(paint)) areas.set(paint, []);
      areas.get(paint)!.push(...down(from, y, top), ...down(right, top, bottom), ...down(from, bottom, y));
    };
    if (failed > 0) add('bad-fill', y, y + lost);
    let top = y + height - served;
    for (const [paint, count] of [...known, ['wire', unknown] as const])
      if (count > 0) add(paint, top, (top += (served * count) / answered));
  }
  for (const [fill, points] of areas) chart.guide(points, { fill });
}

/** Draws the users' request strip on the time axis, so that a failure is under its cause. */
export function drawUsers(chart: TimeChart, users: Users, y: number, kind: 'tint' | 'workload'): void {
  const { sheet } = chart;
  const [t, tStage] = [translate('history'), translate('stage')];
  const { fromUs, originUs = 0 } = chart.range;
  const [, failed] = sumOf(users.tallies.filter(({ atUs }) => atUs > originUs));
  const outcome = failed > 0 ? t('load.failed', { number: formatNumber(failed) }) : t('load.noneFailed');
  const name = tStage('users');
  // The guide counts from an action, so this total says where it starts.
  const time = clockText(Math.max(0, fromUs - originUs));
  const period = t('load.usersSince', { time });
  const description = tStage('traffic.description', { count: users.rate, failed: users.failedLastMinute });
  const box = { x: 0, y, width: chart.right, height: USERS_HEIGHT };
  sheet.thing({ ...box, name, description, target: { kind: 'actor', key: 'users/traffic' } }, () => {
    const look = { ...LABEL, paint: failed > 0 ? 'bad' : 'ok' } as const;
    const fits = (text: string, x: number): boolean => x + sheet.widthOf(text, look) + 6 <= chart.left;
    const title = fits(period, 0) ? period : t('load.since', { time });
    const x = fits(title, 34) && fits(outcome, 34) ? 34 : 0;
    if (x > 0) sheet.icon(UsersIcon, { x: 2, y: y + 5 }, 24, 'ink');
    sheet.text(title, { x, y, ...LABEL, maxWidth: chart.left - x - 2 });
    sheet.text(outcome, { x, y: y + 17, maxWidth: chart.left - x - 2, ...look });
    drawBars(chart, users, { y: y + 3, height: USERS_HEIGHT - 6 }, kind);
  });
  sheet.say(`${name}: ${description}. ${t('load.since', { time })}: ${outcome}`);
}

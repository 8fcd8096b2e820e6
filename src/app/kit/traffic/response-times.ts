import type { TallyRecord } from '../../../protocol/index.ts';
import { translate } from '../../i18n/index.ts';

/** Response times are averaged over this long. */
export const LATELY_US = 3_000_000;

type Count = 'answered' | 'failed' | 'slow' | 'timedOut' | 'sent' | 'waiting';

export const countOf = (tallies: readonly TallyRecord[], what: Count): number =>
  tallies.reduce((sum, tally) => sum + (tally[what] ?? 0), 0);

export function sumText(tallies: readonly TallyRecord[]): string {
  const counts = {
    answered: countOf(tallies, 'answered'),
    failed: countOf(tallies, 'failed'),
    slow: countOf(tallies, 'slow'),
  };
  return translate('stage')(counts.slow > 0 ? 'traffic.sumSlow' : 'traffic.sum', counts);
}

export interface ResponseTimes {
  /** The average of the successful requests. Undefined if there were none. */
  readonly latencyUs: number | undefined;
  /** Whether at least a quarter of them were slow. */
  readonly isSlow: boolean;
  /** Whether requests failed, and all of those by timing out. */
  readonly timesOut: boolean;
}

export function responseTimesOf(tallies: readonly TallyRecord[]): ResponseTimes {
  const [answered, failed] = [countOf(tallies, 'answered'), countOf(tallies, 'failed')];
  const totalUs = tallies.reduce((sum, tally) => sum + tally.answered * (tally.latencyUs ?? 0), 0);
  return {
    latencyUs: totalUs > 0 ? totalUs / answered : undefined,
    isSlow: answered > 0 && countOf(tallies, 'slow') >= answered / 4,
    timesOut: failed > 0 && countOf(tallies, 'timedOut') === failed,
  };
}

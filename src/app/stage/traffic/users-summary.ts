import type { TallyRecord } from '../../../protocol/index.ts';
import { formatSpan, translate } from '../../i18n/index.ts';
import { failingShare, RECENT_US, requestOutcomesOf } from '../../kit/traffic/request-outcomes.ts';
import { countOf, LATELY_US, responseTimesOf } from '../../kit/traffic/response-times.ts';

/** How the users' requests are doing. */
export interface UsersSummary {
  readonly tone: 'ok' | 'wait' | 'bad';
  readonly text: string;
}

/** A smaller share is only called "some". */
const LEAST_SHARE = 0.1;
/** Long enough to contain each stream's latest tally. */
const LATEST_US = 1_500_000;

/** The text is empty while nothing is known. With `isInDoubt`, the latest tally may already be outdated. */
export function usersSummary(
  tallies: readonly TallyRecord[],
  nowUs: number,
  rate: number,
  isInDoubt = false,
): UsersSummary {
  const t = translate('stage');
  const share = failingShare(tallies, nowUs);
  const outcomes = requestOutcomesOf(share);
  const within = (spanUs: number) => tallies.filter(({ atUs }) => atUs > nowUs - spanUs && atUs <= nowUs);
  if (share) {
    const { timesOut } = responseTimesOf(within(RECENT_US));
    const how = timesOut ? 'timeOut' : 'fail';
    const isVague =
      outcomes === 'none' || outcomes === 'most' || (outcomes === 'few' && (!timesOut || share < LEAST_SHARE));
    return { tone: 'bad', text: t(`traffic.${how}.${isVague ? outcomes : 'oneIn'}`, { total: Math.round(1 / share) }) };
  }
  const latest = within(LATEST_US);
  if (latest.length === 0 && rate === 0) return { tone: 'ok', text: t('traffic.noTraffic') };
  if (within(RECENT_US).length === 0) return { tone: 'ok', text: '' };
  // A second in which no request ended has no tally.
  if (latest.length === 0) return { tone: 'wait', text: t('traffic.noAnswer') };
  const { latencyUs = 0, isSlow } = responseTimesOf(within(LATELY_US));
  if (isSlow) return { tone: 'wait', text: t('traffic.slow', { time: formatSpan(latencyUs) }) };
  if (countOf(latest, 'waiting') > 0) return { tone: 'wait', text: t('traffic.waiting') };
  return { tone: 'ok', text: isInDoubt ? '' : t('traffic.allAnswered') };
}

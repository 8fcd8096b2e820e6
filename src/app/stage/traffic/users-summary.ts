import type { TallyRecord } from '../../../protocol/index.ts';
import { formatSpan, translate } from '../../i18n/index.ts';
import { failingShare, RECENT_US, requestOutcomesOf } from './request-outcomes.ts';
import { LATELY_US, responseTimesOf } from './response-times.ts';

/** How the users' requests are doing. */
export interface UsersSummary {
  readonly tone: 'ok' | 'wait' | 'bad';
  readonly text: string;
  /** For a narrow row, or one that already shows the rate. */
  readonly short: string;
  /** For a line that has the slider's label too. It doesn't say how the requests fail. */
  readonly shortest?: string;
  /** While some requests fail, says that the others are slow, which explains the chart's amber. */
  readonly others?: string;
}

/** A smaller share is only called "some". */
const LEAST_SHARE = 0.1;

export function usersSummary(tallies: readonly TallyRecord[], nowUs: number, rate: number): UsersSummary {
  const t = translate('stage');
  const share = failingShare(tallies, nowUs);
  const outcomes = requestOutcomesOf(share);
  if (outcomes === 'quiet' && rate > 0) return { tone: 'ok', text: t('traffic.rate', { count: rate }), short: '' };
  if (outcomes === 'quiet') return { tone: 'ok', text: t('traffic.quiet'), short: t('traffic.quiet') };
  const { latencyUs = 0, isSlow } = responseTimesOf(tallies.filter(({ atUs }) => atUs > nowUs - LATELY_US));
  if (outcomes === 'healthy') {
    const slow = t('traffic.slow', { time: formatSpan(latencyUs) });
    if (isSlow) return { tone: 'wait', text: slow, short: slow };
    return { tone: 'ok', text: t('traffic.healthy', { count: rate }), short: t('traffic.noneFailing') };
  }
  const { timesOut } = responseTimesOf(tallies.filter(({ atUs }) => atUs > nowUs - RECENT_US));
  const shortOf = (how: 'timeOut' | 'fail'): string =>
    outcomes === 'none' || outcomes === 'most' || (outcomes === 'few' && (!timesOut || share! < LEAST_SHARE))
      ? t(`traffic.${how}.${outcomes}`)
      : t(`traffic.${how}.oneIn`, { total: Math.round(1 / share!) });
  const short = shortOf(timesOut ? 'timeOut' : 'fail');
  const others = isSlow && outcomes !== 'none' && { others: t('traffic.othersSlow') };
  return {
    ...others,
    tone: 'bad',
    text: timesOut ? short : t(`traffic.${outcomes}`),
    short,
    shortest: shortOf('fail'),
  };
}

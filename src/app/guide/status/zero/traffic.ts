// The users' requests around a node's loss of power, as the card of a win compares them.
import type { ActionRecord } from '../../../../protocol/index.ts';
import { stepOf } from '../../../kit/steps/names.ts';
import { BAR_US, marksOf, type Mark } from '../../../kit/traffic/request-outcomes.ts';
import type { Store } from '../../../state/index.ts';

/** A chart's bars before and after the fault. With a second each, they outlast the node's grace period. */
export const [BARS_BEFORE, BARS_AFTER] = [10, 56];

export type Bar = Pick<Mark, 'answered' | 'failed'>;

/** What is kept of a run in which requests failed. Rewinding removes its records. */
export interface LostRun {
  readonly failed: number;
  readonly bars: readonly Bar[];
  /** The time span of a bar, in µs. */
  readonly spanUs: number;
  /** How many of the node's pods left their Services, and how long after the fault, in µs. */
  readonly unlisted?: { readonly count: number; readonly afterUs: number } | undefined;
}

export const isLostRun = ({ failed, bars, spanUs, unlisted }: LostRun): boolean =>
  [failed, spanUs, unlisted?.afterUs ?? 0, ...bars.flatMap((bar) => [bar.answered, bar.failed])].every(Number.isFinite);

/** The bars around a fault. Those after `untilUs` or the present are empty. */
export function barsAround(tallies: Store['tallies'], faultUs: number, spanUs: number, untilUs = Infinity): Bar[] {
  const endUs = (Math.floor(faultUs / spanUs) + BARS_AFTER) * spanUs;
  const count = BARS_BEFORE + BARS_AFTER;
  const marks = marksOf(tallies.between(endUs - count * spanUs, Math.min(endUs, untilUs)), endUs, count, spanUs);
  return marks.map(({ answered, failed }) => ({ answered, failed }));
}

/** Its bars are as wide as it takes to show every failure. */
export function lostRunOf({ tallies }: Store, fault: ActionRecord, failed: number): LostRun {
  const failingUs = (fault.requests?.lastFailedUs ?? fault.atUs) - fault.atUs;
  const spanUs = BAR_US * Math.max(1, Math.ceil(failingUs / (BARS_AFTER - 1) / BAR_US));
  const step = stepOf(fault, 'unlisted');
  const unlisted = step && { count: step.count, afterUs: step.atUs - fault.atUs };
  return { failed, spanUs, unlisted, bars: barsAround(tallies, fault.atUs, spanUs) };
}

import type { TrafficMinute } from '../../../protocol/index.ts';

/** In hundredths of a coin: what an answered request earns, what a lost one costs, and what stands ready costs a minute. */
const EARNED = 2;
const LOST = 5;
const POD = 10;
const PROCESSOR = 100;
const MACHINE = 150;

/** What stands ready costs a minute, in coins. */
export const costOf = ({ pods, millicores, machines }: Omit<TrafficMinute, 'answered' | 'failed'>): number =>
  (pods * POD + (millicores * PROCESSOR) / 1_000 + machines * MACHINE) / 100;

/** What a minute has earned, in coins; below zero when it cost more. */
const coinsOf = (minute: TrafficMinute): number =>
  (minute.answered * EARNED - minute.failed * LOST) / 100 - costOf(minute);

export const scoreOf = (minutes: readonly TrafficMinute[]): number =>
  Math.round(minutes.reduce((sum, minute) => sum + coinsOf(minute), 0));

/** How a minute went: hardly anybody was lost, some, many, or nearly everybody. */
export type Mood = 'good' | 'fair' | 'poor' | 'bad';

export function moodOf({ answered, failed }: TrafficMinute): Mood {
  const lost = failed / Math.max(1, answered + failed);
  return lost < 0.01 ? 'good' : lost < 0.15 ? 'fair' : lost < 0.5 ? 'poor' : 'bad';
}

const squares: Readonly<Record<Mood, string>> = { good: '🟩', fair: '🟨', poor: '🟧', bad: '🟥' };

/** The minutes as a text that can be pasted anywhere. */
export const stripOf = (minutes: readonly TrafficMinute[]): string =>
  minutes.map((minute) => squares[moodOf(minute)]).join('');

import { SECOND_US } from '../../../protocol/time.ts';

/** The virtual time that is shown after `ms` of real time. */
export interface Keyframe {
  readonly ms: number;
  readonly us: number;
}

/** A change has at most this many stretches between events, so that each can be seen. */
const MAX_STRETCHES = 8;
/** The real time for a stretch, and what each tenfold of its virtual seconds adds. */
const STRETCH_MS = 450;
const WAIT_MS = 650;
const MAX_MS = 5_000;
/** How long a message takes to reach its receiver, in real ms. */
const FLIGHT_MS = 1_300;
/** If less virtual time than this passes without an event, there is nothing to see. */
const LEAST_US = 1_000_000;

/** Drops the times that are closest to the one before them. The first event stays, because it starts the change. */
function thinned(times: readonly number[]): number[] {
  const gaps = times.map((us, at) => ({ us, gap: at < 2 || at === times.length - 1 ? Infinity : us - times[at - 1]! }));
  const kept = gaps.toSorted((a, b) => (a.gap === b.gap ? 0 : b.gap - a.gap)).slice(0, MAX_STRETCHES + 1);
  return kept.map(({ us }) => us).toSorted((a, b) => a - b);
}

/**
 * Spreads a few real seconds over the time from `fromUs` to `toUs`. Events that are milliseconds apart get nearly as
 * long as a wait of minutes. `eventsUs` is in order. A single keyframe means that there is nothing to play.
 */
export function timingOf(fromUs: number, toUs: number, eventsUs: readonly number[]): Keyframe[] {
  if (toUs <= fromUs || (eventsUs.length === 0 && toUs - fromUs < LEAST_US)) return [{ ms: 0, us: toUs }];
  const times = thinned([...new Set([fromUs, ...eventsUs, toUs])]);
  let totalMs = 0;
  const keyframes = times.map((us, at) => {
    if (at > 0) totalMs += STRETCH_MS + WAIT_MS * Math.log10(1 + (us - times[at - 1]!) / SECOND_US);
    return { ms: totalMs, us };
  });
  return keyframes.map(({ ms, us }) => ({ ms: ms * Math.min(1, MAX_MS / totalMs), us }));
}

/** Like `timingOf`, but each of the `flights` gets the time to be followed to its receiver. They are in order. */
export function timingWithFlights(
  fromUs: number,
  toUs: number,
  eventsUs: readonly number[],
  flights: readonly { readonly sentUs: number; readonly receivedUs: number }[],
): Keyframe[] {
  if (flights.length === 0) return timingOf(fromUs, toUs, eventsUs);
  const keyframes: Keyframe[] = [{ ms: 0, us: fromUs }];
  const runTo = (endUs: number): void => {
    const { ms, us } = keyframes.at(-1)!;
    const between = eventsUs.filter((one) => one >= us && one <= endUs);
    if (endUs > us) keyframes.push(...timingOf(us, endUs, between).map((one) => ({ ...one, ms: ms + one.ms })));
  };
  for (const { sentUs, receivedUs } of flights) {
    runTo(sentUs);
    const { ms, us } = keyframes.at(-1)!;
    if (receivedUs > us) keyframes.push({ ms: ms + FLIGHT_MS, us: receivedUs });
  }
  runTo(toUs);
  return keyframes;
}

function interpolate(
  keyframes: readonly Keyframe[],
  given: keyof Keyframe,
  wanted: keyof Keyframe,
  value: number,
): number {
  const next = keyframes.findIndex((keyframe) => keyframe[given] > value);
  if (next <= 0) return keyframes.at(next)![wanted];
  const [from, to] = [keyframes[next - 1]!, keyframes[next]!];
  return from[wanted] + ((to[wanted] - from[wanted]) * (value - from[given])) / (to[given] - from[given]);
}

/** The virtual time that is shown after `ms` of real time. */
export const timeAt = (keyframes: readonly Keyframe[], ms: number): number => interpolate(keyframes, 'ms', 'us', ms);

/** The reverse of `timeAt`. */
export const elapsedAt = (keyframes: readonly Keyframe[], us: number): number => interpolate(keyframes, 'us', 'ms', us);

import type { PlaybackState } from '../../state/index.ts';

/** Auto speed changes with every message, so it's averaged over this many real milliseconds. */
const WINDOW_MS = 3_000;
/** The first measurement is shorter, so that it doesn't keep the user waiting. */
const FIRST_WINDOW_MS = 1_000;
/** Speeds below this are reported as a number of times slower than real time. */
const SLOW = 0.1;

/**
 * Returns a function that measures the clock's speed from successive states, to one significant digit. 0 means paused
 * or not yet measured, and -n means n times slower than real time. A fixed speed is reported immediately.
 * Other speeds are averaged over a few seconds of `nowMs`, which is real time.
 */
export function paceMeter(nowMs: () => number): (state: Pick<PlaybackState, 'clock' | 'nowUs' | 'branch'>) => number {
  let from: { readonly atMs: number; readonly nowUs: number; readonly branch: number } | undefined;
  let speed = 0;
  return ({ clock, nowUs, branch }) => {
    const atMs = nowMs();
    if (clock.paused || clock.mode === 'fixed') [from, speed] = [undefined, clock.paused ? 0 : clock.speed];
    else if (from?.branch !== branch) from = { atMs, nowUs, branch };
    else if (atMs - from.atMs >= (speed === 0 ? FIRST_WINDOW_MS : WINDOW_MS)) {
      speed = (nowUs - from.nowUs) / 1_000 / (atMs - from.atMs);
      from = { atMs, nowUs, branch };
    }
    return speed <= 0 ? 0 : speed > SLOW ? oneDigit(speed) : -oneDigit(1 / speed);
  };
}

const oneDigit = (value: number): number => Number(value.toPrecision(1));

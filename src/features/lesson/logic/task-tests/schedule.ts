// How the virtual time of a test is spread over the real time in which it's played.
import { SECOND_US } from '../../../../protocol/time.ts';
import type { TestResult } from './result.ts';

/** A test plays in at most this much real time. */
const PLAY_MS = 10_000;
/** A step that is over at once, such as one request, takes this long, and a long one at least this. */
const MIN_STEP_MS = 2_000;
/** No wait plays more slowly than this many virtual seconds per real one. */
const MIN_SPEED = 3;
/** A command's output is left on the screen for this long before the next step starts. */
const READING_MS = 1_200;

/** A part of the playback with a steady speed. It starts where the one before it ends. */
export interface Stretch {
  /** In real time since the start of the playback. */
  readonly endMs: number;
  /** In virtual time since the start of the test. */
  readonly endUs: number;
}

/** Follows the steps of the first run, and then the rest of any longer one. It has at least one stretch. */
export function scheduleOf(runs: readonly TestResult[]): Stretch[] {
  const { fromUs, steps } = runs[0]!;
  const ends = steps.map((step) => ({ us: step.endUs - fromUs, isRead: step.isChecked === true }));
  ends.push({ us: Math.max(...runs.map((run) => run.endUs - run.fromUs)), isRead: false });
  const stretches: Stretch[] = [];
  for (const [at, { us, isRead }] of ends.entries()) {
    const { endMs = 0, endUs = 0 } = stretches.at(-1) ?? {};
    // A test spends its first millisecond on its shell.
    if (us - endUs <= 1_000 && (at < ends.length - 1 || stretches.length > 0)) continue;
    const ms = Math.min(PLAY_MS, Math.max(MIN_STEP_MS, (1_000 * (us - endUs)) / SECOND_US / MIN_SPEED));
    stretches.push({ endMs: endMs + ms, endUs: us });
    if (isRead && us < ends.at(-1)!.us) stretches.push({ endMs: endMs + ms + READING_MS, endUs: us });
  }
  const scale = Math.min(1, PLAY_MS / stretches.at(-1)!.endMs);
  return stretches.map(({ endMs, endUs }, at) => ({
    endMs: endMs * scale,
    endUs: at === stretches.length - 1 ? ends.at(-1)!.us : endUs,
  }));
}

/** The virtual time since the start of the test, after a share of its playback from 0 to 1. */
export function elapsedAt(schedule: readonly Stretch[], share: number): number {
  const ms = share * schedule.at(-1)!.endMs;
  const at = schedule.findIndex(({ endMs }) => endMs >= ms);
  const [from = { endMs: 0, endUs: 0 }, to] = [schedule[at - 1], schedule[at]!];
  return Math.round(from.endUs + ((to.endUs - from.endUs) * (ms - from.endMs)) / (to.endMs - from.endMs));
}

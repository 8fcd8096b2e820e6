// What a scripted learner does, whether its cluster runs in this thread or in a worker.
import { SECOND_US } from '../../../protocol/time.ts';
import { SETUP_TERMINAL } from './actions.ts';
import type { ClusterView } from './conditions/view.ts';
import type { Step } from './lesson.ts';
import type { Approach, Playthrough } from './playthrough.ts';
import type { Action } from './schema.ts';
import { durationUs } from './values.ts';

/** The time that passes after a command is given, before anything is evaluated. */
const GAP_US = 1_000;
/** A command that runs longer than this is interrupted. */
export const COMMAND_TIMEOUT_US = 90 * SECOND_US;
/** A setup may never end, such as a loop that sends requests. */
export const MAX_SETUP_WAIT_US = 10 * SECOND_US;
/** A task must be complete this long after its solution, unless it has a `timeout`. */
const DEFAULT_TASK_TIMEOUT = '2m';

/** Yields the virtual µs by which its driver must advance the cluster before it continues. */
export type Script<T> = Generator<number, T, void>;

/** The cluster that a script acts on. */
export interface ScriptTarget {
  readonly view: ClusterView;
  /** The longest time between two evaluations, once a wait has lasted `waitedUs`. */
  maxStepUs(waitedUs: number): number;
  /** Starts an action, by default in the learner's terminal. Returns a function that says whether it has ended. */
  start(action: Action, terminal?: string): () => boolean;
  /** Presses Ctrl+C in the learner's terminal. */
  interrupt(): void;
}

export const taskTimeoutUs = ({ timeout = DEFAULT_TASK_TIMEOUT }: Step): number => durationUs(timeout);

/** Lets time pass until a condition is true, and returns whether it is. */
export function* waitUntil(target: ScriptTarget, holds: () => boolean, limitUs: number): Script<boolean> {
  const fromUs = target.view.nowUs;
  while (!holds()) {
    const waitedUs = target.view.nowUs - fromUs;
    if (waitedUs >= limitUs) return false;
    // Like the page, start slowly and speed up.
    const firstUs = target.maxStepUs(0) / 10;
    yield Math.round(Math.min(target.maxStepUs(waitedUs), Math.max(firstUs, waitedUs / 10)));
  }
  return true;
}

/** Performs an action and waits for its end. Returns false if it timed out. `watch` is called as time passes. */
export function* perform(target: ScriptTarget, action: Action, watch: () => void): Script<boolean> {
  if (typeof action === 'object' && 'sleep' in action) {
    yield* waitUntil(target, () => (watch(), false), durationUs(action.sleep));
    return true;
  }
  const hasEnded = target.start(action);
  yield GAP_US;
  if (yield* waitUntil(target, () => (watch(), hasEnded()), COMMAND_TIMEOUT_US)) return true;
  if (typeof action === 'string') {
    target.interrupt();
    yield* waitUntil(target, hasEnded, SECOND_US);
  }
  return false;
}

/** Whether a step still waits for these unfinished actions of its setup. One with its own timing doesn't. */
export const waitsForSetup = (
  { wait, message, countdown }: Step,
  running: readonly Action[],
  waitedUs: number,
): boolean =>
  wait.length === 0 &&
  !message &&
  !countdown &&
  waitedUs < MAX_SETUP_WAIT_US &&
  running.some((action) => typeof action === 'string' || 'apply' in action);

/** Goes to the next step, and waits until it's reached or the lesson is stuck. */
export function* goToNextStep(target: ScriptTarget, playthrough: Playthrough): Script<Approach> {
  const [step, leftUs] = [playthrough.lesson.steps[playthrough.index + 1]!, target.view.nowUs];
  const setup = playthrough.leave(leftUs);
  const hasEnded = setup.map((action) => target.start(action, SETUP_TERMINAL));
  const running = (): Action[] => setup.filter((_, index) => !hasEnded[index]!());
  if (setup.length > 0) yield GAP_US;
  yield* waitUntil(target, () => !waitsForSetup(step, running(), target.view.nowUs - leftUs), Infinity);
  let approach: Approach = { state: 'waiting' };
  yield* waitUntil(target, () => (approach = playthrough.approach(target.view)).state !== 'waiting', Infinity);
  return approach;
}

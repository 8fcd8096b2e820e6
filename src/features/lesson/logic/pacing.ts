// How a lesson directs the clock. The page sends these directions to its worker, and `lesson check` times them.
import type { Direction } from '../../../protocol/index.ts';
import { cuesBefore, cuesDuring } from './cues.ts';
import { isTask, type Step } from './lesson.ts';
import type { Playthrough } from './playthrough.ts';
import { taskTimeoutUs } from './script.ts';

/** Slow enough that the reader misses nothing, while messages still move. */
const READING_SPEED = 0.01;
/** Outside a task, the effect of a change plays for this long, so that the step's text doesn't go out of date. */
export const READING_EFFECT_US = 12_000_000;
const STRIDE_US = 500_000;

/** Nearly stops the clock. */
export const READING: Direction = { cues: [], restSpeed: READING_SPEED };
/** Races with nothing slow, at any tempo. */
export const SKIPPING: Direction = { cues: [], skips: true };

/** The direction while the latest step is shown: real time in a task, and nearly still for reading. */
export function directionDuring({ lesson: { steps }, index, values }: Playthrough): Direction {
  const [step, next] = [steps[index]!, steps[index + 1]];
  if (step.speed) return { cues: [], restSpeed: step.speed };
  if (!isTask(step)) return { cues: cuesDuring(step, values), restSpeed: READING_SPEED };
  // What the next step is about can start before the task is complete.
  const coming = next && next.setup.length === 0 ? cuesBefore(next, values) : [];
  return { cues: [...coming, ...cuesDuring(step, values)], restSpeed: 1, ...strideTo(steps, next) };
}

/** A step that a later one looks back at is about one moment, which the clock must not race past. */
function strideTo(steps: readonly Step[], next: Step | undefined): Pick<Direction, 'strideUs'> {
  return next && steps.some(({ looksBack }) => looksBack === next.id) ? { strideUs: STRIDE_US } : {};
}

/** Races to the next step with nothing slow, at any tempo. */
export const directionSkipping = ({ lesson: { steps }, index }: Playthrough): Direction => ({
  ...SKIPPING,
  ...strideTo(steps, steps[index + 1]),
});

/** The direction on the way to the next step. */
export function directionToNext({ lesson: { steps }, index, values }: Playthrough): Direction {
  const next = steps[index + 1]!;
  // Racing would use up some of the round before it has started.
  if (next.countdown && next.wait.length === 0) return READING;
  const cues = cuesBefore(next, values);
  return { ...(cues.length === 0 && next.setup.length > 0 ? SKIPPING : { cues }), ...strideTo(steps, next) };
}

/** The most virtual time for which the effect of a change plays during a step. */
export const effectUsIn = (step: Step): number =>
  step.speed ? 0 : isTask(step) ? taskTimeoutUs(step) : READING_EFFECT_US;

import { durationUs } from '../../logic/values.ts';
import { isTask, type Step } from '../../logic/lesson.ts';
import type { Visit } from '../../logic/playthrough.ts';

/** When the events that a step is about began. The stage leaves out the decisions and errors before that. */
export function stepStartUs(steps: readonly Step[], visits: readonly Visit[], at: number): number | undefined {
  const [step, visit, previous] = [steps[at], visits[at], visits[at - 1]];
  if (!step || !visit || !previous) return visit?.us;
  const leftUs = previous.leftUs ?? visit.us;
  // A setup is the subject only if the learner watches it.
  if (step.setup.length > 0) return step.reveal || step.message || step.slow?.length ? leftUs : visit.us;
  // A step explains the result of the task before it, unless it sets a new one.
  if (isTask(steps[at - 1]!)) return isTask(step) ? leftUs : previous.us;
  return step.message ? stepStartUs(steps, visits, at - 1) : leftUs;
}

/** When the latest setup up to a step ended. The first step's is the starting cluster. */
export const setupEndUs = (steps: readonly Step[], visits: readonly Visit[], at: number): number | undefined =>
  visits.findLast((_, index) => index <= at && (index === 0 || steps[index]!.setup.length > 0))?.us;

/** Since when users have had answers, if the latest setup, or else the first step, waited for that. */
export function recoveryUs(steps: readonly Step[], visits: readonly Visit[], at: number): number | undefined {
  const index = steps.findLastIndex(({ setup }, position) => position <= at && (position === 0 || setup.length > 0));
  const span = steps[index]?.wait.find(({ answered }) => answered === '100%')?.for;
  return span && visits[index] ? visits[index].us - durationUs(span) : undefined;
}

/** Where the History view starts in a task to which earlier failures would seem to belong. */
export function chartStartUs(steps: readonly Step[], visits: readonly Visit[], at: number): number | undefined {
  const step = steps[at];
  if (!step || !isTask(step)) return undefined;
  // A permanent condition judges what happens from this step on.
  if (step.keep.some(({ permanent }) => permanent)) return visits[at]?.us;
  return (step.reveal || step.slow?.length) && step.setup.length > 0 ? stepStartUs(steps, visits, at) : undefined;
}

/** When the events began that a step explains. Undefined if it replays a message, or only asks for something new. */
export function explainedFromUs(steps: readonly Step[], visits: readonly Visit[], at: number): number | undefined {
  const step = steps[at];
  if (!step || step.message || at === steps.length - 1) return undefined;
  if (!step.reveal && (isTask(step) || step.choices)) return undefined;
  // During the wait for it, the step has no visit yet.
  const all = visits[at] ? visits : [...visits, { us: Infinity, values: {} }];
  const fromUs = stepStartUs(steps, all, at)!;
  return fromUs < all[at]!.us ? fromUs : undefined;
}

import { isTask, type Lesson } from './lesson.ts';
import type { Visit } from './playthrough.ts';

/** The virtual time from a step's setup until it was shown, or for a task until it was complete. Infinity if it isn't yet. */
export function periodOf({ steps }: Lesson, visits: readonly Visit[], at: number): { fromUs: number; toUs: number } {
  const { us, passedUs = Infinity } = visits[at]!;
  return { fromUs: Math.min(us, visits[at - 1]?.leftUs ?? us), toUs: isTask(steps[at]!) ? passedUs : us };
}

/** The position of the step whose moment the stage shows at a step: the one that it looks back at, or else its own. */
export function picturedAt({ steps }: Pick<Lesson, 'steps'>, at: number): number {
  const earlier = steps[at]?.looksBack;
  return earlier === undefined ? at : steps.findIndex(({ id }) => id === earlier);
}

import { actionOf } from './actions.ts';
import { isTask, type Lesson, type Step, type StepText } from './lesson.ts';
import type { Action } from './schema.ts';

export const hasChecklist = (step: Step): boolean =>
  isTask(step) &&
  (step.manifest !== undefined ||
    step.tests.length > 0 ||
    [...step.check, ...step.keep].some(({ label }) => label !== undefined));

const isSame = (one: Action, other: Action): boolean =>
  JSON.stringify(one).replaceAll('\\n"', '"') === JSON.stringify(other).replaceAll('\\n"', '"');

/** Whether the Run and Apply buttons in a step's text complete its task. */
export const isSolvedByButtons = ({ solution }: Step, { blocks }: StepText): boolean =>
  solution.every((action) => blocks.some((block) => block.kind === 'code' && isSame(actionOf(block) ?? '', action)));

/** A goal is a task with `solved`, or with a checklist and a solution that the learner has to find. */
export function isGoal({ steps, text }: Lesson, at: number): boolean {
  const step = steps[at]!;
  if (step.solved !== undefined) return true;
  return (
    hasChecklist(step) && !step.showSolution && !(step.solution.length > 0 && isSolvedByButtons(step, text.steps[at]!))
  );
}

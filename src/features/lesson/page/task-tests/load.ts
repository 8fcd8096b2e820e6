import { lazyAction, lazyModule } from '../../../../app/ui/lazy.tsx';
import { actionOf } from '../../logic/actions.ts';
import { isTask, type Lesson, type Step, type StepText } from '../../logic/lesson.ts';
import type { Action } from '../../logic/schema.ts';
import { goalTexts, taskTestsTexts } from '../../text/index.ts';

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

/** A goal is a task with a checklist, whose solution the learner has to find. */
export function isGoal({ steps, text }: Lesson, at: number): boolean {
  const step = steps[at]!;
  return (
    hasChecklist(step) && !step.showSolution && !(step.solution.length > 0 && isSolvedByButtons(step, text.steps[at]!))
  );
}

/** The code and text for checklists and tests. The player loads it a step before it's needed. */
export const checklists = lazyModule(() => import('./checklists.ts').then((module) => module.parts), {
  needs: [goalTexts, taskTestsTexts],
});

/** Tells the user if the download fails. */
export const loadChecklists = lazyAction(() => checklists.load().then((parts) => () => parts));

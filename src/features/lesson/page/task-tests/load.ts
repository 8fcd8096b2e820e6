import { lazyAction, lazyModule } from '../../../../app/ui/lazy.tsx';
import { isTask, type Step } from '../../logic/lesson.ts';
import { taskTestsTexts } from '../../text/index.ts';

export const hasChecklist = (step: Step): boolean =>
  isTask(step) && (step.tests.length > 0 || [...step.check, ...step.keep].some(({ label }) => label !== undefined));

/** The code and text for checklists and tests. The player loads it a step before it's needed. */
export const checklists = lazyModule(() => import('./checklists.ts').then((module) => module.parts), {
  needs: [taskTestsTexts],
});

/** Tells the user if the download fails. */
export const loadChecklists = lazyAction(() => checklists.load().then((parts) => () => parts));

import { lazyAction, lazyModule } from '../../../../app/ui/lazy.tsx';
import { goalTexts, taskTestsTexts } from '../../text/index.ts';

/** The code and text for checklists and tests. The player loads it a step before it's needed. */
export const checklists = lazyModule(() => import('./checklists.ts').then((module) => module.parts), {
  needs: [goalTexts, taskTestsTexts],
});

/** Tells the user if the download fails. */
export const loadChecklists = lazyAction(() => checklists.load().then((parts) => () => parts));

// This runs on every visit, so it loads the lessons only if one was open.
import type { LastOpen } from '../../../../app/feature-api/feature.ts';
import { keep, kept, store } from '../../../../app/state/index.ts';
import { lazyAction } from '../../../../app/ui/lazy.tsx';
import { resumeAttempt } from '../graded/entry.ts';

const resumeLesson = lazyAction(() => import('../progress/place.ts').then((module) => module.resumeLesson), {
  skipsText: true,
});

/** The attempt that this tab showed, or else the lesson that was in progress. */
export const lastLesson: LastOpen = {
  resume: (isWanted) => {
    const attempt = kept('kubeglass.attempt', 'tab');
    if (attempt !== undefined) void resumeAttempt(attempt, isWanted);
    else if (kept('kubeglass.lesson', 'tab') ?? kept('kubeglass.lesson')) void resumeLesson(store(), isWanted);
  },
  usesSavedCluster: () => kept('kubeglass.attempt', 'tab') === undefined && Boolean(kept('kubeglass.lesson', 'tab')),
  forget: () => {
    keep('kubeglass.attempt', undefined, 'tab');
    // Without a value of its own, this tab would take another tab's position.
    keep('kubeglass.lesson', '', 'tab');
  },
};

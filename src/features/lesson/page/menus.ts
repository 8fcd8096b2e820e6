import { givenBefore } from '../../../protocol/index.ts';
import { translate } from '../../../app/i18n/index.ts';
import type { MenuAction, Menus } from '../../../app/feature-api/feature.ts';
import { learnLink } from '../../../app/shell/rail/learn-link.ts';
import { store } from '../../../app/state/index.ts';
import { workKeys } from '../../../app/state/storage/stored-work.ts';
import { lazyAction } from '../../../app/ui/lazy.tsx';
import { CAPSTONE, FIRST_LESSON, FIRST_OUTAGE, TOUR } from '../logic/first-lessons.ts';
import { enterLesson, showLesson } from './open/activity.ts';
import { progress } from './progress/progress.ts';

export const startTour = (): void => showLesson(TOUR);
const continueCourse = lazyAction(() => import('./map/useCourse.ts').then((module) => module.continueCourse));

/** Starts the first lesson. For a learner who has begun any lesson, continues the course. */
function courseAction(): MenuAction {
  const t = translate('lessonMenu');
  const unfinished = workKeys().flatMap((key) => /^kubeglass\.unfinished:(.+)/.exec(key)?.[1] ?? []);
  const begun = [...Object.keys(progress().getState().finished), ...unfinished];
  return begun.some((id) => id !== TOUR)
    ? { id: 'course', label: t('continueCourse'), run: () => void continueCourse() }
    : { id: 'course', label: t('course'), run: () => enterLesson(FIRST_LESSON) };
}

export const lessonMenus: Menus = {
  more: () => [{ id: 'tour', before: 'inspector', label: translate('lessonMenu')('tour'), run: startTour }],
  status: () => {
    const t = translate('lessonMenu');
    const { session, settings } = store();
    const offersTour = givenBefore(session.file) === 0 && !settings.getState().tourSeen;
    return [
      offersTour && { id: 'tour', label: t('quickTour'), run: () => enterLesson(TOUR) },
      { ...courseAction(), place: 'link' },
    ];
  },
  next: () => [
    { id: 'outage', before: 'live-ha', label: translate('lessonMenu')('outage'), run: () => showLesson(FIRST_OUTAGE) },
    { id: 'capstone', label: translate('lessonMenu')('capstone'), run: () => showLesson(CAPSTONE) },
  ],
  learn: () =>
    (['hour', 'lessons', 'challenges'] as const).map((id) =>
      learnLink(id, translate('lesson')(`contents.${id}`), 'stories'),
    ),
};

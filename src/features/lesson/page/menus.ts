import { givenBefore } from '../../../protocol/index.ts';
import { translate } from '../../../app/i18n/index.ts';
import type { Menus } from '../../../app/registry/feature/feature.ts';
import { openRail } from '../../../app/shell/column/panes.ts';
import { learnLink } from '../../../app/shell/rail/learn-link.ts';
import { store } from '../../../app/state/index.ts';
import { CAPSTONE, FIRST_LESSON, FIRST_OUTAGE, TOUR } from '../logic/first-lessons.ts';
import { enterLesson, showLesson } from './activity.ts';

export const startTour = (): void => showLesson(TOUR);
const startCourse = (): void => enterLesson(FIRST_LESSON);

export const lessonMenus: Menus = {
  more: () => [{ id: 'tour', before: 'inspector', label: translate('lessonMenu')('tour'), run: startTour }],
  status: () => {
    const t = translate('lessonMenu');
    const { session, settings } = store();
    const offersTour = givenBefore(session.file) === 0 && !settings.getState().tourSeen;
    return [
      offersTour && { id: 'tour', label: t('quickTour'), run: () => enterLesson(TOUR) },
      { id: 'course', label: t('course'), run: startCourse },
      { id: 'lessons', label: t('lessons'), run: () => openRail('learn') },
    ];
  },
  next: () => [
    { id: 'outage', before: 'live-ha', label: translate('lessonMenu')('outage'), run: () => showLesson(FIRST_OUTAGE) },
    { id: 'capstone', label: translate('lessonMenu')('capstone'), run: () => showLesson(CAPSTONE) },
  ],
  ending: () => [{ id: 'course', isNext: true, label: translate('lessonMenu')('firstLesson'), run: startCourse }],
  learn: () =>
    (['lessons', 'challenges'] as const).map((id) => learnLink(id, translate('lesson')(`contents.${id}`), 'stories')),
};

// What the browser's Back and Forward buttons do with lessons and exams. This file is part of the first download.
import type { PlacePart } from '../../../../app/shell/history/place.ts';
import { store } from '../../../../app/state/index.ts';
import { lazyAction } from '../../../../app/ui/lazy.tsx';
import { closeAttempt, resumeAttempt } from '../graded/entry.ts';
import { shownRun } from '../graded/shown.ts';

const moveToLesson = lazyAction(() => import('../progress/place.ts').then((module) => module.moveToLesson), {
  skipsText: true,
});

export const ATTEMPT_PART = 'attempt';

export const lessonParts: readonly PlacePart[] = [
  {
    name: 'lesson',
    sources: () => [store().activity.state],
    read: () => store().activity.current.lesson,
    show: (key) => moveToLesson(store(), key),
  },
  {
    name: ATTEMPT_PART,
    sources: () => [shownRun],
    read: () => shownRun.getState()?.key,
    show: (key) => (key === undefined ? closeAttempt() : resumeAttempt(key)),
  },
];

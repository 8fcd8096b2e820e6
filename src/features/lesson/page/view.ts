import { lazy } from '../../../app/ui/lazy.tsx';

export const OpenLesson = lazy(() => import('./Lesson.tsx').then((module) => module.OpenLesson));

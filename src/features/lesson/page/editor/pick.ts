import { navigate } from '../../../../app/state/index.ts';
import { lazyAction } from '../../../../app/ui/lazy.tsx';

export const openLessonFiles = lazyAction(() => import('./open.ts').then((module) => module.openLessonFiles));

export const openLessonEditor = (): void => navigate({ dialog: 'lessonEditor' });

/** Asks for a lesson file, its translation and its images, and opens them or passes on the lesson's key. Call it from a user gesture. */
export function pickLesson(use?: (key: string) => void): void {
  const input = Object.assign(document.createElement('input'), {
    type: 'file',
    accept: '.md,.markdown,.txt,image/*',
    multiple: true,
  });
  input.addEventListener('change', () => {
    void openLessonFiles([...(input.files ?? [])], use);
  });
  input.click();
}

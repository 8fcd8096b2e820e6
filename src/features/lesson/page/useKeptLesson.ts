import { useEffect } from 'react';
import { useStore } from 'zustand';
import { store, kept } from '../../../app/state/index.ts';
import { lazyAction } from '../../../app/ui/lazy.tsx';

const resumeLesson = lazyAction(() => import('./place.ts').then((module) => module.resumeLesson), { skipsText: true });

/** Whether a lesson was in progress. This runs on every visit, so it avoids loading the lessons. */
const wasLearning = (): boolean =>
  !store().options.embedded && (kept('kubeglass.lesson', 'tab') ?? kept('kubeglass.lesson')) !== undefined;

/** Resumes the lesson after a reload if its cluster was restored. */
export function useKeptLesson(): void {
  const ready = useStore(store().playback, (playback) => playback.ready);
  useEffect(() => {
    if (!ready || !wasLearning()) return;
    void resumeLesson(store());
  }, [ready]);
}

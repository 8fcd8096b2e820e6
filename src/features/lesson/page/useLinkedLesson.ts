import { useEffect } from 'react';
import { useStore } from 'zustand';
import { linked } from './linked.ts';
import { setPage } from '../../../app/state/index.ts';

/** Starts the lesson requested by a link once its cluster has loaded. */
export function useLinkedLesson(): void {
  const lesson = useStore(linked, (state) => state.lesson);
  useEffect(() => {
    if (lesson === null) return;
    setPage({ lesson, mode: 'stage' });
    linked.setState({ lesson: null });
  }, [lesson]);
}

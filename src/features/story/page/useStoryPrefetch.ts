import { useEffect } from 'react';
import { loadTexts } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';

/** Prefetches a story, its view and its text as soon as the user is likely to open it. */
export function useStoryPrefetch(): void {
  useEffect(
    () =>
      store().storyPlayer.state.subscribe(({ likely }, before) => {
        if (!likely || likely === before.likely) return;
        void import('./prefetch.ts').then(({ prefetchStory }) => prefetchStory(likely));
        void Promise.all([import('./Story.tsx'), loadTexts()]);
      }),
    [],
  );
}

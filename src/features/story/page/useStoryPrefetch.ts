import { useEffect } from 'react';
import { store } from '../../../app/state/index.ts';
import { lazyModule } from '../../../app/ui/lazy.tsx';
import { OpenStory } from './view.ts';

const prefetcher = lazyModule(() => import('./prefetch.ts'), { skipsText: true });

/** Prefetches a story, its view and its text as soon as the user is likely to open it. */
export function useStoryPrefetch(): void {
  useEffect(
    () =>
      store().storyPlayer.state.subscribe(({ likely }, before) => {
        if (!likely || likely === before.likely) return;
        // Opening the story reports a failed download.
        prefetcher.load().then(
          ({ prefetchStory }) => prefetchStory(likely),
          () => undefined,
        );
        OpenStory.prefetch();
      }),
    [],
  );
}

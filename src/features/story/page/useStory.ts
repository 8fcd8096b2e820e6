import { useEffect, useState } from 'react';
import { store, type StoryRef } from '../../../app/state/index.ts';
import { takeStory } from './prefetch.ts';
import type { LoadedStory } from './build.ts';

/** Undefined while the story loads. It has no steps if its history is lost. */
export function useStory({ id, about }: StoryRef): LoadedStory | undefined {
  const [story, setStory] = useState<LoadedStory>();
  useEffect(() => {
    const controller = new AbortController();
    takeStory({ id, about }, controller.signal)
      .then((loaded) => controller.signal.aborted || setStory(loaded))
      // The simulation was closed before it answered, so the story's object is gone too.
      .catch(() => controller.signal.aborted || store().storyPlayer.over());
    return () => controller.abort();
  }, [id, about]);
  return story?.ref.id === id && story.ref.about === about ? story : undefined;
}

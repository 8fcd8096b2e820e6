import { useStore } from 'zustand';
import { useOpenSources } from '../feature-api/index.ts';
import { isPast, store } from '../state/index.ts';

/** Whether the user has gone back in time. Stories and slides move through the past by themselves. */
export function useIsRewound(): boolean {
  const hasScene = useStore(store().storyPlayer.state, ({ scene }) => scene !== null);
  const isNarrated = useOpenSources().some(({ role }) => role === 'story');
  return useStore(store().playback, isPast) && !isNarrated && !hasScene;
}

import { useStore } from 'zustand';
import { store } from '../../../app/state/index.ts';

/** The slide that is shown; undefined when the page shows something else. */
export function useSlide() {
  const { deck, playback } = store();
  const { at, shown, open } = useStore(deck.state);
  const slide = useStore(playback, (state) => state.ownBookmarks[at]);
  return shown && slide ? { slide, at, open } : undefined;
}

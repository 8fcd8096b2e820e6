import { useStore } from 'zustand';
import { store, viewUsEvery } from '../../state/index.ts';

const everySecond = viewUsEvery(1_000_000);

/** While a slide is shown, the timeline doesn't give away what happens after it. Returns that time, or Infinity. */
export function useHiddenAfter(): number {
  const shown = useStore(store().deck.state, (state) => state.shown);
  return useStore(store().playback, (state) => (shown && state.playheadUs !== null ? everySecond(state) : Infinity));
}

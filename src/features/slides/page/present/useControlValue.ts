import { useStore } from 'zustand';
import { store, type Store } from '../../../../app/state/index.ts';
import { playerOf } from '../deck-player.ts';

/** Renders again whenever the deck, the clock or the view changes what `read` returns. */
export function useControlValue(read: (store: Store) => boolean): boolean {
  const select = (): boolean => read(store());
  useStore(playerOf(store()).target, select);
  useStore(store().deck.state, select);
  useStore(store().replay.playing, select);
  useStore(store().view, select);
  return useStore(store().playback, select);
}

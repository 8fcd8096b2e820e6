import { useStore } from 'zustand';
import type { DeckView } from '../../../protocol/index.ts';
import { store } from '../../../app/state/index.ts';

export const useClassView = () => useStore(store().options.feed!, (facts) => facts.class);

export const useDeckView = (): DeckView | undefined => useStore(store().options.feed!, ({ deck }) => deck);

/** Whether the page runs a cluster of its own instead of showing the shared one. */
export const usePrivate = (): boolean =>
  useStore(store().playback, ({ topology }) => topology !== null && !store().session.isServed);

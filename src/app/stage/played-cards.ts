import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { store, useAppStore } from '../state/index.ts';
import type { PlayedCards } from './layout/played.ts';

interface Played {
  /** The `playedCard` slot draws these. */
  readonly cards?: PlayedCards | undefined;
  /** Assigns a pod to a node, while the user is the scheduler. */
  readonly bind?: ((podKey: string, node: string) => void) | undefined;
}

/** The components whose job the user is doing. */
export const played = createStore<Played>()(() => ({}));

/** Undefined if the user has no role, and on the stage of any other cluster. */
export function usePlayedCards(): PlayedCards | undefined {
  const isOwn = useAppStore() === store();
  return useStore(played, ({ cards }) => (isOwn ? cards : undefined));
}

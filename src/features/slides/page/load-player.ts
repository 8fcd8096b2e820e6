import type { StoreOptions } from '../../../app/state/index.ts';

export const loadSlidePlayer: StoreOptions['loadSlidePlayer'] = async (store) =>
  (await import('./deck-player.ts')).playerOf(store);

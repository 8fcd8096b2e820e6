import type { StoreOptions } from '../../../app/state/index.ts';
import { lazyModule } from '../../../app/ui/lazy.tsx';

const playerOf = lazyModule(() => import('./deck-player.ts').then((module) => module.playerOf), { skipsText: true });

export const loadSlidePlayer: StoreOptions['loadSlidePlayer'] = async (store) => (await playerOf.load())(store);

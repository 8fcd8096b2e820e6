import { LazyModule } from '../../loading/lazy-module.ts';

export const configurationModule = new LazyModule('component configuration', () => import('./index.ts'));

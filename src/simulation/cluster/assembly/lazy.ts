import { LazyModule } from '../../loading/lazy-module.ts';

export const cloudModule = new LazyModule('cloud controllers', () => import('./cloud-module.ts'));

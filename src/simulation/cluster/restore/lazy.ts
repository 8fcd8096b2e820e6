import { LazyModule } from '../../loading/lazy-module.ts';

export const restoreModule = new LazyModule('running workloads', () => import('./restore.ts'));

import { LazyModule } from '../../loading/lazy-module.ts';

export const terminalsModule = new LazyModule('terminal', () => import('./terminals.ts'));

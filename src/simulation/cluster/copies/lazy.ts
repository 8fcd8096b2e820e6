import { LazyModule } from '../../loading/lazy-module.ts';

export const copiesModule = new LazyModule('copied objects', () => import('./copied-objects.ts'));

import { LazyModule } from '../../loading/lazy-module.ts';

export const importModule = new LazyModule('import', () => import('./import.ts'));
export const standInsModule = new LazyModule('stand-ins', () => import('./stand-ins.ts'));

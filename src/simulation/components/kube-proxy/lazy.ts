import { LazyModule } from '../../loading/lazy-module.ts';

export const proxyModesModule = new LazyModule('proxy modes', () => import('./other-modes.ts'));

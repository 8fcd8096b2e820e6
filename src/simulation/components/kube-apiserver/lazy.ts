import { LazyModule } from '../../loading/lazy-module.ts';

/** The handlers and admission checks that the opening cluster doesn't use. */
export const apiFeaturesModule = new LazyModule('more API features', () => import('./rare-features.ts'));

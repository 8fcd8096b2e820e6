import { LazyModule } from '../../loading/lazy-module.ts';

export const kubeletFeaturesModule = new LazyModule('more kubelet features', () => import('./rare-features.ts'));

import { LazyModule } from '../../loading/lazy-module.ts';

export const largeClusterModule = new LazyModule('large clusters', () => import('./large-cluster.ts'));

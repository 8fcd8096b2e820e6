import { LazyModule } from '../../loading/lazy-module.ts';

export const kubectlModule = new LazyModule('kubectl', () => import('./kubectl-module.ts'));

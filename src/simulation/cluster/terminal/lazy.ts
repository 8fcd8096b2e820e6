import { LazyModule } from '../../loading/lazy-module.ts';

export const terminalsModule = new LazyModule('terminal', () => import('./terminals.ts'));
export const helmModule = new LazyModule('Helm', () => import('../../components/helm/run.ts'));

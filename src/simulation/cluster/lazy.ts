import { LazyModule } from '../loading/lazy-module.ts';

export const kubectlModule = new LazyModule('kubectl', () => import('./kubectl/kubectl-module.ts'));
export const kubeadmModule = new LazyModule('kubeadm', () => import('../components/kubeadm/index.ts'));
export const cloudModule = new LazyModule('cloud controllers', () => import('./assembly/cloud-module.ts'));
export const restoreModule = new LazyModule('running workloads', () => import('./restore/restore.ts'));
export const importModule = new LazyModule('import', () => import('./commands/import.ts'));
export const standInsModule = new LazyModule('stand-ins', () => import('./commands/stand-ins.ts'));
export const terminalsModule = new LazyModule('terminal', () => import('./terminal/terminals.ts'));
export const completionsModule = new LazyModule('completions', () => import('./queries/completions.ts'));
export const manifestAnswersModule = new LazyModule('manifest checks', () => import('./queries/manifest-answers.ts'));
export const schemaAnswersModule = new LazyModule('schemas', () => import('./queries/schema-answers.ts'));
export const configurationModule = new LazyModule('component configuration', () => import('./configuration/index.ts'));

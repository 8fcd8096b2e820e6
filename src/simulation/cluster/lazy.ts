import { LazyModule } from '../loading/lazy-module.ts';

export const kubectlModule = new LazyModule('kubectl', () => import('./kubectl-module.ts'));
export const kubeadmModule = new LazyModule('kubeadm', () => import('../components/kubeadm/index.ts'));
export const cloudModule = new LazyModule('cloud controllers', () => import('./cloud-module.ts'));
export const restoreModule = new LazyModule('running workloads', () => import('./running/restore.ts'));
export const importModule = new LazyModule('import', () => import('./import/create.ts'));
export const standInsModule = new LazyModule('stand-ins', () => import('./stand-ins.ts'));
export const terminalsModule = new LazyModule('terminal', () => import('./terminals.ts'));
export const completionsModule = new LazyModule('completions', () => import('./completions.ts'));
export const manifestAnswersModule = new LazyModule('manifest checks', () => import('./manifest-answers.ts'));
export const schemaAnswersModule = new LazyModule('schemas', () => import('./schema-answers.ts'));
export const configurationModule = new LazyModule('component configuration', () => import('./configuration/index.ts'));

import { LazyModule } from '../../loading/lazy-module.ts';

export const completionsModule = new LazyModule('completions', () => import('./completions.ts'));
export const manifestAnswersModule = new LazyModule('manifest checks', () => import('./manifest-answers.ts'));
export const schemaAnswersModule = new LazyModule('schemas', () => import('./schema-answers.ts'));

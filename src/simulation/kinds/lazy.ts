import { LazyModule } from '../loading/lazy-module.ts';
import type * as validators from './rare-validation.ts';

type Validators = Omit<typeof validators, 'ephemeralContainers' | 'resize'>;

/** The validation of the kinds that the opening cluster doesn't write, and of changes to a pod's spec. */
export const rareValidationModule = new LazyModule('more validation', () => import('./rare-validation.ts'));

/** Returns a function of `rareValidationModule`. `modulesToWrite` must list the module for the kind that uses it. */
export function deferred<Name extends keyof Validators>(name: Name): Validators[Name] {
  return ((...args: unknown[]): unknown =>
    Reflect.apply(rareValidationModule.get()[name], undefined, args)) as Validators[Name];
}

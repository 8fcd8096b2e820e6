import { regexpModule } from '../apimachinery/regexp/lazy.ts';
import type { LazyModule } from '../loading/lazy-module.ts';
import { definitionValidationModule } from './apiextensions/lazy.ts';
import { celModule } from './cel/lazy.ts';

/** The lazily loaded modules that CRDs and admission policies need for their CEL expressions and patterns. */
export const validationModules: readonly LazyModule[] = [definitionValidationModule, celModule, regexpModule];

/**
 * Whether a write to this API group needs `validationModules`. Custom resources and requests that a policy checks need
 * them too, but their definition or policy was written first.
 */
export const needsValidationModules = (group: string): boolean =>
  group === 'apiextensions.k8s.io' || group === 'admissionregistration.k8s.io';

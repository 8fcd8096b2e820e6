import { regexpModule } from '../apimachinery/regexp/lazy.ts';
import type { LazyModule } from '../loading/lazy-module.ts';
import { definitionValidationModule } from './apiextensions/lazy.ts';
import { celModule } from './cel/lazy.ts';

/** The lazily loaded modules that CRDs and admission policies need for their CEL expressions and patterns. */
export const validationModules: readonly LazyModule[] = [definitionValidationModule, celModule, regexpModule];

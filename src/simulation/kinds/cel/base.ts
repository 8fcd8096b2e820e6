import { Environment } from '@marcbachmann/cel-js';
import { registerExtensions } from './extensions/registry.ts';
import { registerLimits } from './limits.ts';

const made: { base?: Environment } = {};

/** Returns the base environment that all others are cloned from. */
export function base(): Environment {
  if (made.base === undefined) {
    made.base = new Environment({ enableOptionalTypes: true, homogeneousAggregateLiterals: false });
    registerExtensions(made.base);
    registerLimits(made.base);
  }
  return made.base;
}

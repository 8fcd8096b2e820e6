import type { Environment } from '@marcbachmann/cel-js';
import { registerFormats } from './formats.ts';
import { registerLists } from './lists.ts';
import { registerNetwork } from './network.ts';
import { registerQuantity } from './quantity.ts';
import { registerSets } from './sets.ts';
import { registerStrings } from './strings.ts';
import { registerUrls } from './urls.ts';

/**
 * Registers the libraries that Kubernetes adds to CEL. Source: kubernetes v1.32
 * staging/src/k8s.io/apiserver/pkg/cel/environment/base.go.
 */
export function registerExtensions(environment: Environment): void {
  for (const register of [
    registerStrings,
    registerLists,
    registerSets,
    registerQuantity,
    registerUrls,
    registerNetwork,
    registerFormats,
  ])
    register(environment);
}

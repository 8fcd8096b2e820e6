import { getOrInsert } from '../../../protocol/collections.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import type { ResourceList } from '../core/pod/amounts.ts';
import { claimEvaluator } from './claims.ts';
import { podEvaluator } from './pods.ts';
import { serviceEvaluator } from './services.ts';

/** One requirement of a quota's scope selector. */
export interface ScopeSelector {
  readonly scopeName: string;
  readonly operator: string;
  readonly values?: readonly string[];
}

/**
 * Computes quota usage for one API resource. Source: kubernetes v1.32 staging apiserver pkg/quota/v1/interfaces.go,
 * Evaluator.
 */
export interface Evaluator {
  /** Returns the quota resource names that apply to this API resource. */
  matchingResources(names: readonly string[]): string[];
  /** What one object uses. */
  usage(object: KubeObject, nowUs: number): ResourceList;
  /** If undefined, no object is in any scope. */
  inScope?(scope: ScopeSelector, object: KubeObject): boolean;
  /** Returns an error message if the object doesn't specify all `required` resources, or undefined if it does. */
  constraints?(required: readonly string[], object: KubeObject): string | undefined;
  /** Whether an update can increase usage. A create always can. */
  readonly growsOnUpdate?: boolean;
}

/** Never counted. Source: kubernetes v1.32 pkg/quota/v1/install/registry.go, ignoredResources. */
const ignored = new Set([
  'bindings',
  'componentstatuses',
  'events',
  'events.events.k8s.io',
  'tokenreviews.authentication.k8s.io',
  'selfsubjectreviews.authentication.k8s.io',
  'subjectaccessreviews.authorization.k8s.io',
  'selfsubjectaccessreviews.authorization.k8s.io',
  'localsubjectaccessreviews.authorization.k8s.io',
  'selfsubjectrulesreviews.authorization.k8s.io',
]);

/**
 * These are also counted under their plain names, which predate the `count/` syntax. Source:
 * pkg/quota/v1/evaluator/core/registry.go.
 */
const plainlyCounted = new Set(['configmaps', 'secrets', 'replicationcontrollers', 'resourcequotas']);

const special = new Map<string, Evaluator>([
  ['pods', podEvaluator],
  ['services', serviceEvaluator],
  ['persistentvolumeclaims', claimEvaluator],
]);

/** Returns the evaluator for a resource such as `deployments.apps`, or undefined if it's never counted. */
export function evaluatorFor(qualified: string): Evaluator | undefined {
  if (ignored.has(qualified)) return undefined;
  return getOrInsert(special, qualified, counter);
}

/** Source: kubernetes v1.32 staging apiserver pkg/quota/v1/generic/evaluator.go, objectCountEvaluator. */
function counter(qualified: string): Evaluator {
  const names = [`count/${qualified}`, ...(plainlyCounted.has(qualified) ? [qualified] : [])];
  const one = Object.fromEntries(names.map((name) => [name, '1']));
  return { matchingResources: (asked) => asked.filter((name) => names.includes(name)), usage: () => one };
}

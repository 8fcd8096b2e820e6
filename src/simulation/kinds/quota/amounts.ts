import type { ResourceQuotaSpec } from 'kubernetes-types/core/v1.d.ts';
import { compareStrings } from '../../apimachinery/equality.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { addQuantities, canonicalQuantity, compareQuantities, subQuantities } from '../../apimachinery/quantity.ts';
import type { ResourceList } from '../core/pod/amounts.ts';
import type { Evaluator, ScopeSelector } from './evaluator.ts';

// Sums of resource lists. Source: kubernetes v1.32 staging apiserver pkg/quota/v1/resources.go.

/** a + b, name by name. */
export function addLists(a: ResourceList, b: ResourceList): ResourceList {
  const sum: Record<string, string> = { ...a };
  for (const [name, amount] of Object.entries(b)) sum[name] = addQuantities(sum[name], amount);
  return sum;
}

/** Keeps only the resources in `names`. */
export function mask(list: ResourceList, names: readonly string[]): ResourceList {
  return Object.fromEntries(names.filter((name) => list[name] !== undefined).map((name) => [name, list[name]]));
}

/** Returns `now` minus `before` for each resource, but at least 0. */
export function growth(now: ResourceList, before: ResourceList): ResourceList {
  return Object.fromEntries(
    Object.entries(now).map(([name, amount]) => [
      name,
      compareQuantities(amount, before[name]) > 0 ? subQuantities(amount, before[name]) : '0',
    ]),
  );
}

export function withoutZeros(list: ResourceList): ResourceList {
  return Object.fromEntries(Object.entries(list).filter(([, amount]) => compareQuantities(amount, '0') !== 0));
}

/** Returns the resources whose `used` exceeds `hard`. Resources without a hard limit are ignored. */
export function exceeding(used: ResourceList, hard: ResourceList): string[] {
  return namesOf(used).filter((name) => hard[name] !== undefined && compareQuantities(used[name], hard[name]) > 0);
}

export const namesOf = (list: ResourceList): string[] => Object.keys(list).sort(compareStrings);

/** `pods=1,requests.cpu=200m` */
export const listText = (list: ResourceList): string =>
  namesOf(list)
    .map((name) => `${name}=${canonicalQuantity(list[name])}`)
    .join(',');

/** Whether an object is in all the scopes of a quota. */
export function inAllScopes(evaluator: Evaluator, spec: ResourceQuotaSpec | undefined, object: KubeObject): boolean {
  return scopesOf(spec).every((scope) => evaluator.inScope?.(scope, object) ?? false);
}

function scopesOf(spec: ResourceQuotaSpec | undefined): ScopeSelector[] {
  const plain = (spec?.scopes ?? []).map((scopeName): ScopeSelector => ({ scopeName, operator: 'Exists' }));
  return [...plain, ...(spec?.scopeSelector?.matchExpressions ?? [])];
}

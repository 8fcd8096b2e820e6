import type { Container, PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { memoized } from '../../../../protocol/collections.ts';
import { addQuantities, compareQuantities } from '../../../apimachinery/quantity.ts';
import { podLevelResources } from './pod-level-resources.ts';

/** Resource quantities by name, in the format in which they were requested. */
export type ResourceList = Readonly<Record<string, string>>;

type Mutable = Record<string, string>;

/**
 * Returns a pod's total requests: the sum of its containers and sidecars, or the largest init container plus the
 * sidecars before it if that is more. A pod-level request replaces that, and the RuntimeClass overhead is added.
 * Memoized per spec object. Source: kubernetes v1.34 component-helpers resource/helpers.go, PodRequests.
 */
export const podRequestList = memoized((spec: PodSpec): ResourceList => total(spec, 'requests'));

/**
 * Like podRequestList, for limits. Overhead is added only to resources that have a limit. Source: the same file,
 * PodLimits.
 */
export const podLimitList = memoized((spec: PodSpec): ResourceList => total(spec, 'limits'));

function total(spec: PodSpec, field: 'requests' | 'limits'): ResourceList {
  const sum: Mutable = { ...containerTotal(spec, field), ...podLevelResources(spec)?.[field] };
  for (const [name, amount] of Object.entries(spec.overhead ?? {}))
    if (field === 'requests' || sum[name] !== undefined) sum[name] = addQuantities(sum[name], amount as string);
  return sum;
}

/** Returns the total of the containers alone, without pod-level resources and overhead. */
export function containerTotal(spec: PodSpec, field: 'requests' | 'limits'): ResourceList {
  const of = (container: Container): ResourceList => (container.resources?.[field] ?? {}) as ResourceList;
  const sum: Mutable = {};
  for (const container of spec.containers ?? []) add(sum, of(container));
  const sidecars: Mutable = {};
  const atStart: Mutable = {};
  for (const container of spec.initContainers ?? []) {
    if (container.restartPolicy === 'Always') {
      add(sum, of(container));
      add(sidecars, of(container));
      raise(atStart, sidecars);
    } else {
      const needed: Mutable = { ...of(container) };
      add(needed, sidecars);
      raise(atStart, needed);
    }
  }
  raise(sum, atStart);
  return sum;
}

function add(into: Mutable, more: ResourceList): void {
  for (const [name, amount] of Object.entries(more))
    into[name] = into[name] === undefined ? amount : addQuantities(into[name], amount);
}

function raise(into: Mutable, to: ResourceList): void {
  for (const [name, amount] of Object.entries(to))
    if (into[name] === undefined || compareQuantities(amount, into[name]) > 0) into[name] = amount;
}

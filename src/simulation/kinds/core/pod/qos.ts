import type { Container, PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { memoized } from '../../../../protocol/collections.ts';
import { compareQuantities, isPositiveQuantity } from '../resources.ts';
import { podLevelResources } from './pod-level-resources.ts';

type QosClass = 'Guaranteed' | 'Burstable' | 'BestEffort';

/**
 * BestEffort: no container asks for cpu or memory. Guaranteed: every container limits both and requests as much.
 * Pod-level resources count instead of the containers'. Source: kubernetes v1.34 pkg/apis/core/v1/helper/qos/qos.go, ComputePodQOS.
 */
export const podQosClass = memoized((spec: PodSpec): QosClass => {
  const resources = podLevelResources(spec);
  const containers = resources ? [{ resources }] : [...(spec.containers ?? []), ...(spec.initContainers ?? [])];
  if (!containers.some(asksForAnything)) return 'BestEffort';
  return containers.every(isGuaranteed) ? 'Guaranteed' : 'Burstable';
});

const counted = ['cpu', 'memory'] as const;

function asksForAnything(container: Pick<Container, 'resources'>): boolean {
  const { requests, limits } = container.resources ?? {};
  return counted.some(
    (name) => isPositiveQuantity(requests?.[name] ?? '0') || isPositiveQuantity(limits?.[name] ?? '0'),
  );
}

function isGuaranteed(container: Pick<Container, 'resources'>): boolean {
  const { requests, limits } = container.resources ?? {};
  return counted.every((name) => {
    const limit = limits?.[name] ?? '0';
    return isPositiveQuantity(limit) && compareQuantities(requests?.[name] ?? limit, limit) === 0;
  });
}

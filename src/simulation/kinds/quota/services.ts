import type { Service } from 'kubernetes-types/core/v1.d.ts';
import type { ResourceList } from '../core/pod/amounts.ts';
import type { Evaluator } from './evaluator.ts';

const NAMES = ['count/services', 'services', 'services.nodeports', 'services.loadbalancers'];

/** Source: kubernetes v1.32 pkg/quota/v1/evaluator/core/services.go. */
export const serviceEvaluator: Evaluator = {
  growsOnUpdate: true,
  matchingResources: (names) => names.filter((name) => NAMES.includes(name)),
  usage: (object) => usageOf(object as Service),
};

function usageOf({ spec = {} }: Service): ResourceList {
  const balanced = spec.type === 'LoadBalancer';
  return {
    'count/services': '1',
    services: '1',
    'services.loadbalancers': balanced ? '1' : '0',
    'services.nodeports': String(nodePortsOf(spec)),
  };
}

/** Counts the ports that have or will be allocated a node port. */
function nodePortsOf({ type, ports = [], allocateLoadBalancerNodePorts }: NonNullable<Service['spec']>): number {
  if (type === 'NodePort') return ports.length;
  if (type !== 'LoadBalancer') return 0;
  return allocateLoadBalancerNodePorts === false
    ? ports.filter(({ nodePort }) => Boolean(nodePort)).length
    : ports.length;
}

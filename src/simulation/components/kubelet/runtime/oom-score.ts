import type { Container as ContainerSpec } from 'kubernetes-types/core/v1.d.ts';
import { value } from '../../../apimachinery/quantity.ts';
import { podQosClass } from '../../../kinds/core/pod/qos.ts';
import type { KubeletContext, PodObject } from '../context.ts';

const GUARANTEED = -997;
const BEST_EFFORT = 1000;

/**
 * Returns a container's OOM score adjustment. BestEffort containers are killed first, and those that request more of
 * the node's memory are killed later. Source: kubernetes v1.32 pkg/kubelet/qos/policy.go, GetContainerOOMScoreAdjust.
 */
export function oomScoreAdj({ options }: KubeletContext, { spec }: PodObject, { resources }: ContainerSpec): number {
  const qosClass = spec!.priorityClassName === 'system-node-critical' ? 'Guaranteed' : podQosClass(spec!);
  if (qosClass !== 'Burstable') return qosClass === 'Guaranteed' ? GUARANTEED : BEST_EFFORT;
  const requested = resources?.requests?.memory;
  const score =
    BEST_EFFORT - Math.floor((BEST_EFFORT * (requested ? value(requested) : 0)) / value(options.capacity.memory));
  return Math.min(Math.max(score, BEST_EFFORT + GUARANTEED), BEST_EFFORT - 1);
}

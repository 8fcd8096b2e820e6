import type { Release } from '../../versions/index.ts';
import type { PostFilterResult } from './framework/interface.ts';

/**
 * Preemption's message, and what the DynamicResources plugin, which isn't simulated, says about a pod without claims.
 * If a PreFilter plugin rejected the pod, that plugin fails instead. Source: a real kube-scheduler v1.34 and v1.37.
 */
export function postFilterMessage(outcome: PostFilterResult, failedPreFilter: boolean, release: Release): string {
  const { status, nominatedNode, victims } = outcome;
  if (victims.length > 0 && release.has('NamesPreemptionNode'))
    return `preemption: found a potential placement for pod on node ${nominatedNode}, preempting ${victims.length} victims`;
  const preemption = status?.message ?? '';
  if (preemption === '' || !release.has('DynamicResourceAllocation')) return preemption;
  if (failedPreFilter) return 'not found';
  return release.has('QuietClaimsPostFilter') ? preemption : `no new claims to deallocate, ${preemption}`;
}

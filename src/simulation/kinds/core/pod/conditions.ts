import type { Pod, PodCondition } from 'kubernetes-types/core/v1.d.ts';

/** The condition of that type, if the pod has it. Source: kubernetes v1.32 pkg/api/v1/pod/util.go, GetPodCondition. */
function getCondition(pod: Pod, type: string): PodCondition | undefined {
  const conditions = pod.status?.conditions;
  if (conditions === undefined || conditions === null) return undefined;
  for (const condition of conditions) if (condition.type === type) return condition;
  return undefined;
}

/** Whether the condition is there and True. */
export function isConditionTrue(pod: Pod, type: string): boolean {
  return getCondition(pod, type)?.status === 'True';
}

/** Whether the pod's Ready condition is True. Source: kubernetes v1.32 pkg/api/v1/pod/util.go, IsPodReady. */
export function isPodReady(pod: Pod): boolean {
  return isConditionTrue(pod, 'Ready');
}

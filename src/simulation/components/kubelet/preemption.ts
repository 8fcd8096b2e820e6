import { podQosClass } from '../../kinds/core/pod/qos.ts';
import { podRequests } from '../../kinds/core/pod/requests.ts';
import type { Rejection } from './admission.ts';
import { isStaticPod } from './config/static-pod.ts';
import type { PodObject } from './context.ts';
import type { PodWorker } from './pod-workers.ts';
import type { Eviction } from './status/generate.ts';

/** A resource that the node lacks for a pod. */
export interface Shortage {
  readonly resource: string;
  readonly requested: number;
  readonly used: number;
  readonly capacity: number;
}

export const PREEMPTED: Eviction = Object.freeze({
  reason: 'Preempting',
  message: 'Preempted in order to admit critical pod',
  isDisruption: true,
  conditionMessage: 'Pod was preempted by Kubelet to accommodate a critical pod.',
});

const SYSTEM_CRITICAL = 2_000_000_000;
const priorityOf = ({ spec }: PodObject): number => spec!.priority ?? 0;

/** Source: kubernetes v1.32 pkg/kubelet/types/pod_update.go, IsCriticalPod. */
export const isCritical = (pod: PodObject): boolean => priorityOf(pod) >= SYSTEM_CRITICAL || isStaticPod(pod);

/**
 * Returns the pods to preempt so that a critical pod fits, or a rejection if preempting all of them isn't enough.
 * Guaranteed pods are chosen only if preempting all others wouldn't suffice, then Burstable pods in the same way, then
 * BestEffort pods. Behaves like kubernetes v1.32 pkg/kubelet/preemption/preemption.go.
 */
export function victimsFor(
  pod: PodObject,
  shortages: readonly Shortage[],
  workers: Iterable<PodWorker>,
): readonly PodWorker[] | Rejection {
  const candidates = [...workers].filter(
    (worker) => (worker.state === 'sync' || worker.state === 'terminating') && mayGo(worker.pod, pod),
  );
  const missing = new Map(
    shortages.map(({ resource, requested, used, capacity }) => [resource, requested + used - capacity]),
  );
  const hopeless = without(missing, candidates);
  if (hopeless.size > 0) return refusal(hopeless);
  const victims: PodWorker[] = [];
  for (const [promise, cheaper] of [
    ['Guaranteed', ['Burstable', 'BestEffort']],
    ['Burstable', ['BestEffort']],
    ['BestEffort', []],
  ] as const) {
    const others = candidates.filter((worker) =>
      (cheaper as readonly string[]).includes(podQosClass(worker.pod.spec!)),
    );
    const group = candidates.filter((worker) => podQosClass(worker.pod.spec!) === promise);
    for (
      let left = without(missing, [...victims, ...others]);
      left.size > 0;
      left = without(missing, [...victims, ...others])
    ) {
      const next = mostHelpful(group, left);
      victims.push(next);
      group.splice(group.indexOf(next), 1);
    }
  }
  return victims;
}

function refusal(missing: ReadonlyMap<string, number>): Rejection {
  const list = [...missing].map(([resource, amount]) => `(res: ${resource}, q: ${amount}), `).join('');
  return {
    reason: 'UnexpectedAdmissionError',
    message: `Unexpected error while attempting to recover from admission failure: preemption: error finding a set of pods to preempt: no set of running pods found to reclaim resources: [${list}]`,
  };
}

function mayGo(other: PodObject, pod: PodObject): boolean {
  return !isCritical(other) || priorityOf(pod) > priorityOf(other);
}

function requestOf({ pod }: PodWorker, resource: string): number {
  const { milliCpu, memoryBytes, ephemeralBytes, scalars } = podRequests(pod.spec!);
  const known: Readonly<Record<string, number>> = {
    pods: 1,
    cpu: milliCpu,
    memory: memoryBytes,
    'ephemeral-storage': ephemeralBytes,
  };
  return known[resource] ?? scalars.get(resource) ?? 0;
}

/** Returns the resources still missing after these pods are removed. */
function without(missing: ReadonlyMap<string, number>, gone: readonly PodWorker[]): ReadonlyMap<string, number> {
  const left = [...missing].map(
    ([resource, amount]) =>
      [resource, gone.reduce((rest, worker) => rest - requestOf(worker, resource), amount)] as const,
  );
  return new Map(left.filter(([, amount]) => amount > 0));
}

/**
 * Returns the pod that leaves the smallest remaining shortage. Ties go to the lower memory request, then the lower CPU.
 */
function mostHelpful(group: readonly PodWorker[], left: ReadonlyMap<string, number>): PodWorker {
  const open = (worker: PodWorker): number => {
    const parts = [...left].map(([resource, amount]) => Math.max(0, amount - requestOf(worker, resource)) / amount);
    return parts.reduce((sum, part) => sum + part * part, 0);
  };
  const rank = (worker: PodWorker): readonly number[] => [
    open(worker),
    requestOf(worker, 'memory'),
    requestOf(worker, 'cpu'),
  ];
  return group
    .map((worker) => ({ worker, rank: rank(worker) }))
    .sort((a, b) => a.rank[0]! - b.rank[0]! || a.rank[1]! - b.rank[1]! || a.rank[2]! - b.rank[2]!)[0]!.worker;
}

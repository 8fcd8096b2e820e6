import type { Obstacle } from '../../../protocol/insides/cluster-autoscaler.ts';
import type { Pod, Volume } from 'kubernetes-types/core/v1.d.ts';
import type { PodDisruptionBudget } from 'kubernetes-types/policy/v1.d.ts';
import { selectorFromLabelSelector } from '../../apimachinery/labels.ts';
import { controllerOf, type Typed } from '../../apimachinery/meta.ts';
import { timeToUs } from '../../apimachinery/time.ts';

type PodObject = Typed<Pod>;
export type Budget = Typed<PodDisruptionBudget>;

const SAFE = 'cluster-autoscaler.kubernetes.io/safe-to-evict';
const SAFE_VOLUMES = 'cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes';
/**
 * How long a terminating pod still counts after its grace period ends. Source: kubernetes autoscaler v1.32
 * cluster-autoscaler/utils/drain/drain.go, PodLongTerminatingExtraThreshold.
 */
const LATE_US = 30_000_000;

const isMirror = ({ metadata }: PodObject): boolean =>
  metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined;
/** Mirror pods and DaemonSet pods are tied to their node and are deleted with it. */
export const belongsToNode = (pod: PodObject): boolean => isMirror(pod) || controllerOf(pod)?.kind === 'DaemonSet';

/** Returns whether the pod is so far past its grace period that the autoscaler no longer waits for it. */
export const isLate = ({ metadata, spec }: PodObject, nowUs: number): boolean => {
  const deletedUs = timeToUs(metadata.deletionTimestamp);
  return deletedUs !== undefined && nowUs > deletedUs + (spec?.terminationGracePeriodSeconds ?? 30) * 1e6 + LATE_US;
};

/** Returns the pods that must fit elsewhere before their node can be removed. */
export const toMove = (pods: readonly PodObject[], nowUs: number): readonly PodObject[] =>
  pods.filter((pod) => !belongsToNode(pod) && !isLate(pod, nowUs));

const isLocal = ({ hostPath, emptyDir }: Volume): boolean => !!hostPath || (!!emptyDir && emptyDir.medium !== 'Memory');

function keepsLocalData({ metadata, spec }: PodObject): boolean {
  const safe = new Set(metadata.annotations?.[SAFE_VOLUMES]?.split(','));
  return (spec?.volumes ?? []).some((volume) => isLocal(volume) && !safe.has(volume.name));
}

/**
 * Returns the upstream reason why a pod can't be moved, or undefined if it can. Source: kubernetes autoscaler v1.32
 * cluster-autoscaler/FAQ.md, "What types of pods can prevent CA from removing a node?"; utils/drain, BlockingPodReason.
 */
export function obstacle(pod: PodObject, budgets: readonly Budget[]): Obstacle | undefined {
  const own = budgets.filter(
    ({ metadata, spec }) =>
      metadata.namespace === pod.metadata.namespace &&
      selectorFromLabelSelector(spec?.selector).matches(pod.metadata.labels ?? {}),
  );
  const safe = pod.metadata.annotations?.[SAFE];
  if (safe === 'false') return 'NotSafeToEvictAnnotation';
  if (safe !== 'true') {
    if (!controllerOf(pod)) return 'NotReplicated';
    if (pod.metadata.namespace === 'kube-system' && own.length === 0) return 'UnmovableKubeSystemPod';
    if (keepsLocalData(pod)) return 'LocalStorageRequested';
  }
  return own.some(({ status }) => (status?.disruptionsAllowed ?? 0) < 1) ? 'NotEnoughPdb' : undefined;
}

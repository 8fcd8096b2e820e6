import type { Deployment } from 'kubernetes-types/apps/v1.d.ts';
import { getScaledValueFromIntOrPercent } from '../../../apimachinery/int-or-string.ts';

/** How far a rolling update may go above and below spec.replicas, in pods. */
interface Fenceposts {
  readonly maxSurge: number;
  readonly maxUnavailable: number;
}

/**
 * Resolves maxSurge (rounded up) and maxUnavailable (rounded down) for `desired` pods. If both are 0, maxUnavailable
 * becomes 1. Source: kubernetes v1.32 pkg/controller/deployment/util/deployment_util.go, ResolveFenceposts.
 */
export function resolveFenceposts(
  maxSurge: number | string | undefined,
  maxUnavailable: number | string | undefined,
  desired: number,
): Fenceposts {
  const surge = getScaledValueFromIntOrPercent(maxSurge ?? 0, desired, true) ?? 0;
  const unavailable = getScaledValueFromIntOrPercent(maxUnavailable ?? 0, desired, false) ?? 0;
  return surge === 0 && unavailable === 0
    ? { maxSurge: 0, maxUnavailable: 1 }
    : { maxSurge: surge, maxUnavailable: unavailable };
}

/**
 * Returns a Deployment's resolved maxSurge and maxUnavailable. Both are 0 for Recreate. Source: kubernetes v1.32
 * pkg/controller/deployment/util, MaxSurge, MaxUnavailable.
 */
export function fencepostsOf(deployment: Deployment): Fenceposts {
  const rolling = deployment.spec?.strategy?.rollingUpdate;
  const desired = deployment.spec?.replicas ?? 1;
  if (deployment.spec?.strategy?.type !== 'RollingUpdate' || desired === 0)
    return { maxSurge: surgeOf(deployment, desired), maxUnavailable: 0 };
  const posts = resolveFenceposts(rolling?.maxSurge, rolling?.maxUnavailable, desired);
  return posts.maxUnavailable > desired ? { ...posts, maxUnavailable: desired } : posts;
}

function surgeOf(deployment: Deployment, desired: number): number {
  if (deployment.spec?.strategy?.type !== 'RollingUpdate') return 0;
  const rolling = deployment.spec.strategy.rollingUpdate;
  return resolveFenceposts(rolling?.maxSurge, rolling?.maxUnavailable, desired).maxSurge;
}

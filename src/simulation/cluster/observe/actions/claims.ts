import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Action } from './action.ts';
import { conditionOf, isTrue, type Objects } from './objects.ts';

/** `up` explains new pods and `down` deleted ones. A `rollout` explains both until the workload is up to date. */
export type Direction = 'up' | 'down' | 'rollout';

interface Claim {
  /** Undefined if no action is the reason, as when a pod crashed. */
  readonly action: Action | undefined;
  readonly direction: Direction;
}

/** Whether a rollout or a Job has ended without success. */
export const hasFailed = (workload: KubeObject | undefined): boolean =>
  isTrue(workload, 'Failed') || conditionOf(workload, 'Progressing')?.reason === 'ProgressDeadlineExceeded';

/** Whether `kubectl rollout status` would return, or a Job has ended. */
function isComplete(workload: KubeObject): boolean {
  const { kind, metadata, spec, status = {} } = workload;
  if (kind === 'Job') return isTrue(workload, 'Complete') || hasFailed(workload) || spec.suspend === true;
  if ((status.observedGeneration ?? 0) < (metadata.generation ?? 0)) return false;
  if (kind === 'DaemonSet')
    return [status.updatedNumberScheduled, status.numberAvailable].every(
      (count = 0) => count >= status.desiredNumberScheduled,
    );
  const updated = spec.replicas - (spec.updateStrategy?.rollingUpdate?.partition ?? 0);
  const { replicas = 0, updatedReplicas = 0, availableReplicas = 0 } = status;
  return spec.paused || (updatedReplicas >= updated && replicas <= spec.replicas && availableReplicas >= spec.replicas);
}

/**
 * Remembers why each controller has work to do. The trace can't tell, because a work queue keeps only its first cause
 * and a timer has none. A claim ends when the controller has done that work.
 */
export class Claims {
  private readonly byOwner = new Map<string, Claim[]>();
  private readonly objects: Objects;

  constructor(objects: Objects) {
    this.objects = objects;
  }

  add(owner: string, direction: Direction, actions: readonly (Action | undefined)[]): void {
    const claims = this.byOwner.get(owner) ?? [];
    for (const action of actions)
      if (!claims.some((one) => one.action === action && one.direction === direction))
        claims.push({ action, direction });
    this.byOwner.set(owner, claims);
  }

  /** Everything that could explain why the owner created or deleted something. */
  explain(owner: string, direction: 'up' | 'down'): (Action | undefined)[] {
    const claims = (this.byOwner.get(owner) ?? []).filter((one) => [direction, 'rollout'].includes(one.direction));
    // A Deployment whose replicas have changed only scales its ReplicaSets, before it goes on with a rollout.
    const isUnderWay = (one: Claim): boolean => one.direction === 'rollout' && !!one.action?.step('replicaset');
    const scaling = claims.filter((one) => !isUnderWay(one));
    return [...new Set((scaling.length > 0 ? scaling : claims).map(({ action }) => action))];
  }

  /** The owners that still have work to do for an action. */
  ownersOf(action: Action): string[] {
    return [...this.byOwner].flatMap(([key, claims]) => (claims.some((one) => one.action === action) ? key : []));
  }

  /** Ends the owner's claims that are met. `hasCreated` says that it has just created a pod. */
  review(owner: string, hasCreated = false): void {
    if (this.byOwner.has(owner)) this.keep(owner, (claim) => !this.isMet(owner, claim, hasCreated));
  }

  release(action: Action): void {
    for (const owner of this.ownersOf(action)) this.keep(owner, (claim) => claim.action !== action);
  }

  private keep(owner: string, passes: (claim: Claim) => boolean): void {
    const claims = this.byOwner.get(owner)!.filter(passes);
    if (claims.length > 0) this.byOwner.set(owner, claims);
    else this.byOwner.delete(owner);
  }

  private isMet(key: string, { direction }: Claim, hasCreated: boolean): boolean {
    const { objects } = this;
    const owner = objects.get(key);
    if (!owner || owner.metadata.deletionTimestamp)
      return direction !== 'down' || objects.byWorkload.get(key).size === 0;
    if (direction === 'rollout') return isComplete(owner);
    if (owner.kind === 'Deployment') return owner.status?.observedGeneration >= owner.metadata.generation!;
    const wanted: number | undefined = owner.spec.replicas;
    if (wanted === undefined) return hasCreated || (owner.kind === 'Job' && isComplete(owner));
    const active = objects.byOwner.get(key).size;
    return direction === 'up' ? active >= wanted : active <= wanted;
  }
}

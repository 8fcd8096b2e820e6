import type { ContainerStatus } from 'kubernetes-types/core/v1.d.ts';
import { STAND_IN_DIGEST } from '../../../protocol/behaviors/stand-in.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { timeToUs } from '../../apimachinery/time.ts';
import type { MarkSpan } from '../../engine/index.ts';

/**
 * The type of a wait. `cloud-refusal` ends when the autoscaler retries a refused machine, and `silence` when a node
 * whose Lease isn't renewed is marked NotReady.
 */
export type WaitKey =
  | 'eviction'
  | 'back-off'
  | 'image-pull-back-off'
  | 'grace'
  | 'job-back-off'
  | 'cloud-refusal'
  | 'silence'
  | 'progress-deadline';

/** The end of a wait: `[atUs, key, about]`, where `about` is an object's key. */
export type Upcoming = readonly [number, WaitKey, string];

/** The reasons that start a wait, each with the parameter that holds its length in seconds. */
const begins: Readonly<Record<string, readonly [WaitKey, string]>> = {
  'tainteviction.scheduled': ['eviction', 'seconds'],
  'kubelet.back-off': ['back-off', 'seconds'],
  'kubelet.image-pull-back-off': ['image-pull-back-off', 'seconds'],
  'kubelet.killing': ['grace', 'gracePeriodSeconds'],
  'job.backoff': ['job-back-off', 'seconds'],
  'cluster-autoscaler.scale-up-failed': ['cloud-refusal', 'seconds'],
};
/** The reasons that end a wait early. */
const ends: Readonly<Record<string, WaitKey>> = {
  'tainteviction.cancelled': 'eviction',
  'tainteviction.evicted': 'eviction',
  'kube-scheduler.bound': 'cloud-refusal',
  'kube-scheduler.bound-only': 'cloud-refusal',
};

const GRACE_MS = 50_000;
/** A Lease is renewed every 10 s, so at this age a renewal has been missed. */
const MISSED_US = 14_000_000;
const SHOWN = 12;
const LEASES = 'leases/kube-node-lease/';

function hasStartedStandIn({ metadata, status }: KubeObject): boolean {
  const containers: readonly ContainerStatus[] | undefined = status?.containerStatuses;
  if (!Array.isArray(containers) || metadata.deletionTimestamp) return false;
  const all: readonly ContainerStatus[] = [...containers, ...(status.initContainerStatuses ?? [])];
  return all.every(({ state }) => !state?.waiting) && all.some(({ imageID }) => imageID?.endsWith(STAND_IN_DIGEST));
}

/**
 * Tracks the timers that the user may be waiting for, from components' reasons and writes. The cost depends only on
 * what changed.
 */
export class Waits {
  private readonly known = new Map<string, Upcoming>();
  /** When each node last renewed its Lease, oldest first. */
  private readonly renewedUs = new Map<string, number>();
  private readonly notReady = new Set<string>();
  private graceUs = GRACE_MS * 1_000;

  /** Sets the grace period of the controller manager that is in charge. */
  useGracePeriod(nodeMonitorGracePeriodMs = GRACE_MS): void {
    this.graceUs = nodeMonitorGracePeriodMs * 1_000;
  }

  onReason({ method, about, atUs, params }: MarkSpan): void {
    const end = ends[method];
    if (end !== undefined) this.known.delete(`${end} ${about}`);
    if (method === 'nodelifecycle.unknown') this.notReady.add(about.slice(about.lastIndexOf('/') + 1));
    const begin = begins[method];
    if (!begin) return;
    const [key, value] = begin;
    // The kubelet reports a restart's back-off at each sync, so that one comes with its end.
    const untilUs = Number(params['untilUs'] ?? atUs + Number(params[value]) * 1_000_000);
    this.known.set(`${key} ${about}`, [untilUs, key, about]);
  }

  /**
   * Returns when a pod such as `pods/default/web` will be evicted for its node's taints, or undefined if it won't be.
   */
  evictionOf(about: string): number | undefined {
    return this.known.get(`eviction ${about}`)?.[0];
  }

  /** `object` is undefined if it was deleted. */
  onCommit(about: string, object: KubeObject | undefined, nowUs: number): void {
    if (about.startsWith(LEASES)) return this.onLease(about.slice(LEASES.length), object, nowUs);
    if (!object) return this.forget(about);
    if (about.startsWith('deployments/')) this.onDeployment(about, object);
    // Turning a stand-in on ends a back-off early.
    else if (this.known.size > 0 && hasStartedStandIn(object))
      for (const key of ['back-off', 'image-pull-back-off', 'grace']) this.known.delete(`${key} ${about}`);
  }

  /** Returns up to 12 waits that haven't ended, soonest first. */
  upcoming(nowUs: number): readonly Upcoming[] {
    const found: Upcoming[] = [];
    for (const [name, wait] of this.known) {
      if (wait[0] > nowUs) found.push(wait);
      else this.known.delete(name);
    }
    for (const [node, lastUs] of this.renewedUs) {
      if (nowUs - lastUs < MISSED_US) break;
      if (!this.notReady.has(node) && lastUs + this.graceUs > nowUs)
        found.push([lastUs + this.graceUs, 'silence', `nodes/${node}`]);
    }
    return found.sort((a, b) => a[0] - b[0]).slice(0, SHOWN);
  }

  /** Whether a node is about to be marked NotReady. That comes a few seconds after its `silence` has ended. */
  hasSilentNode(nowUs: number): boolean {
    for (const [node, lastUs] of this.renewedUs) {
      if (nowUs - lastUs < MISSED_US) break;
      if (!this.notReady.has(node) && nowUs - lastUs < this.graceUs + MISSED_US) return true;
    }
    return false;
  }

  private onLease(node: string, lease: KubeObject | undefined, nowUs: number): void {
    // Deleting first keeps the map ordered by the time of the last renewal.
    this.renewedUs.delete(node);
    this.notReady.delete(node);
    if (lease) this.renewedUs.set(node, nowUs);
  }

  private forget(about: string): void {
    for (const key of [
      'eviction',
      'back-off',
      'image-pull-back-off',
      'grace',
      'job-back-off',
      'cloud-refusal',
      'progress-deadline',
    ] as const)
      this.known.delete(`${key} ${about}`);
  }

  /** Tracks the progress deadline, after which the controller marks a stalled rollout as failed. */
  private onDeployment(about: string, { spec, status }: KubeObject): void {
    const progressing = status?.conditions?.find(({ type }: { type: string }) => type === 'Progressing');
    const sinceUs = timeToUs(progressing?.lastUpdateTime);
    const isOver = progressing?.reason === 'NewReplicaSetAvailable' || progressing?.status === 'False';
    if (sinceUs === undefined || isOver) this.known.delete(`progress-deadline ${about}`);
    else
      this.known.set(`progress-deadline ${about}`, [
        sinceUs + (spec?.progressDeadlineSeconds ?? 600) * 1_000_000,
        'progress-deadline',
        about,
      ]);
  }
}

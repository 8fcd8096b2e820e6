import { SECOND_US } from '../../../protocol/time.ts';
import { DRILL_LIMITS } from './types.ts';
import { STAND_IN_DIGEST } from '../../../protocol/behaviors/stand-in.ts';
import {
  controllerOf,
  type HeadlessCluster,
  isNodeReady,
  isPodFinished,
  isPodReady,
  isPodTerminating,
  type KubeObject,
  type NodeObject,
  noExecuteTaints,
  podCondition,
  type PodObject,
  settle,
  stayOf,
  timeToUs,
} from '../../../session/index.ts';
import { workloadOf } from './workloads.ts';

/** Longer than the scheduler's longest backoff (10 s) and the retry period of `kubectl drain` (5 s). */
const QUIET_US = 15 * SECOND_US;
/** The node lifecycle controller's slowest rate is one node in 100 s. */
const TAINT_US = 110 * SECOND_US;
/** The attach/detach controller waits 6 minutes before it detaches a volume by force. */
const VOLUME_US = 420 * SECOND_US;
/** Enough for cluster-autoscaler to add a node, or for a ReplicaSet to retry once its quota is free. */
const RETRY_US = 300 * SECOND_US;
/** How long after its creation a pod of the session itself may take to become Ready. */
const WARM_UP_US = 120 * SECOND_US;
const FAILING = /BackOff$|^Err|Error$|^InvalidImageName$/;

const containerStatusesOf = ({ status }: PodObject) => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

export const creationFailureOf = ({ status }: KubeObject): { message: string } | undefined =>
  status?.conditions?.find(({ type }: { type: string }) => type === 'ReplicaFailure');

/** The longest time that a pod's probes need to notice that its backend has failed. A stand-in has no backend. */
function probeUs(pod: PodObject): number {
  if (containerStatusesOf(pod).every(({ imageID }) => imageID.endsWith(STAND_IN_DIGEST))) return 0;
  const seconds = pod
    .spec!.containers.flatMap(({ readinessProbe, livenessProbe }) => [readinessProbe ?? [], livenessProbe ?? []].flat())
    .map((probe) => (probe.failureThreshold! + 1) * Math.max(probe.periodSeconds!, probe.timeoutSeconds!));
  return Math.max(0, ...seconds) * SECOND_US;
}

/** The part of a pod's state that counts as a change. Jobs come and go in a settled cluster too. */
const podState = (pod: PodObject): string | undefined =>
  controllerOf(pod)?.kind === 'Job' ? undefined : `${pod.spec?.nodeName} ${isPodReady(pod)} ${isPodTerminating(pod)}`;

const nodeState = (node: NodeObject): string => `${isNodeReady(node)} ${node.spec?.taints?.length}`;

/** Runs a cluster until its pods and nodes have stopped changing and no timer that would change them is running. */
export class Settler {
  private readonly cluster: HeadlessCluster;
  private changedUs = 0;
  private warmedUs = 0;
  /** The workloads that weren't Ready after the warm-up. Undefined until then. */
  private unready: ReadonlySet<string> | undefined;

  constructor(cluster: HeadlessCluster) {
    this.cluster = cluster;
    this.follow('pods', cluster.pods(), podState);
    this.follow('nodes', cluster.nodes(), nodeState);
  }

  /** Lets a rollout or a failure that is in progress at the playhead finish. */
  warmUp(): void {
    const { cluster } = this;
    this.run(SECOND_US);
    this.warmedUs = cluster.nowUs;
    const pods = cluster.pods().filter((pod) => !isPodReady(pod) && !isPodFinished(pod));
    this.unready = new Set(pods.map((pod) => workloadOf(cluster, pod).id));
  }

  /** Returns false if the cluster is still changing after `DRILL_LIMITS.capSeconds`. */
  settle(extraQuietUs = 0): boolean {
    return this.run(QUIET_US + extraQuietUs);
  }

  private run(quietUs: number): boolean {
    const { cluster } = this;
    this.changedUs = cluster.nowUs;
    return settle(cluster, {
      quietUs,
      stepUs: Math.min(quietUs, 5 * SECOND_US),
      limitUs: DRILL_LIMITS.capSeconds * SECOND_US,
      lastChangeUs: () => this.changedUs,
      isWaiting: () => this.isWaiting(),
    });
  }

  private follow<T extends KubeObject>(
    resource: string,
    objects: readonly T[],
    stateOf: (object: T) => string | undefined,
  ): void {
    const { cluster } = this;
    const keyOf = ({ metadata: { namespace, name } }: KubeObject): string =>
      [resource, namespace, name].filter(Boolean).join('/');
    const states = new Map(objects.map((object) => [keyOf(object), stateOf(object)]));
    cluster.watch<T>(resource, (key, object) => {
      const state = object && stateOf(object);
      if (states.get(key) !== state) this.changedUs = cluster.nowUs;
      states.set(key, state);
    });
  }

  private isWaiting(): boolean {
    const { cluster } = this;
    const nodes = new Map(this.cluster.nodes().map((node) => [node.metadata.name!, node]));
    return (
      [...nodes.values()].some((node) => this.isNodeWaiting(node)) ||
      this.cluster.pods().some((pod) => !isPodFinished(pod) && this.isPodWaiting(pod, nodes)) ||
      (this.unready !== undefined &&
        this.changedWithin(RETRY_US) &&
        cluster.objects('replicasets').some(creationFailureOf))
    );
  }

  private changedWithin(us: number): boolean {
    return this.cluster.nowUs - this.changedUs < us;
  }

  private isNodeWaiting(node: NodeObject): boolean {
    if (isNodeReady(node)) return this.cluster.isDown(node.metadata.name);
    return noExecuteTaints(node).length === 0 && this.changedWithin(TAINT_US);
  }

  private isPodWaiting(pod: PodObject, nodes: ReadonlyMap<string, NodeObject>): boolean {
    const { cluster } = this;
    const { nodeName, tolerations = [] } = pod.spec!;
    if (nodeName === undefined) {
      if (podCondition(pod, 'PodScheduled')?.status !== 'False') return this.isStarting(pod);
      return cluster.topology.autoscaler !== undefined && this.changedWithin(RETRY_US);
    }
    const node = nodes.get(nodeName);
    // The pod garbage collector will delete it.
    if (!node) return true;
    const isReachable = isNodeReady(node);
    if (isPodTerminating(pod))
      return isReachable && cluster.nowUs < timeToUs(pod.metadata.deletionTimestamp)! + QUIET_US;
    if (stayOf(noExecuteTaints(node), tolerations).kind !== 'forever') return true;
    if (!isReachable) return false;
    return isPodReady(pod) ? this.unready !== undefined && this.changedWithin(probeUs(pod)) : this.isStarting(pod);
  }

  /** Whether a pod that isn't Ready may still become so. */
  private isStarting(pod: PodObject): boolean {
    const { cluster, unready } = this;
    const statuses = containerStatusesOf(pod);
    if (statuses.some(({ state }) => FAILING.test(state?.waiting?.reason ?? ''))) return false;
    const createdUs = timeToUs(pod.metadata.creationTimestamp)!;
    const ageUs = cluster.nowUs - createdUs;
    if (!unready || unready.has(workloadOf(cluster, pod).id)) return ageUs < WARM_UP_US;
    // It was Ready before, so its probe fails because of something else that failed.
    if (createdUs + SECOND_US < this.warmedUs) return this.changedWithin(WARM_UP_US);
    return ageUs < VOLUME_US || statuses.some(({ state }) => state?.running);
  }
}

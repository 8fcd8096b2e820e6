import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { isNotFound } from '../../apimachinery/status.ts';
import { EPOCH_UNIX_SECONDS } from '../../apimachinery/time.ts';
import { type Client, isFailure, resources, type SharedInformer } from '../../client-go/index.ts';
import { isCloudError } from '../../contracts/cloud.ts';
import type { Process } from '../../engine/index.ts';
import type { Events } from './events.ts';
import { type NodeObject, taintsWhen } from './nodes.ts';
import type { Cloud } from './options.ts';

type PodObject = Typed<Pod>;

/** --node-delete-delay-after-taint. */
const DELAY_US = 5_000_000;
/** Source: kubernetes autoscaler v1.32 cluster-autoscaler/core/scaledown/actuation/drain.go, DefaultEvictionRetryTime, DefaultPodEvictionHeadroom; --max-pod-eviction-time, --max-graceful-termination-sec. */
const RETRY_US = 10_000_000;
const EVICTION_US = 120_000_000;
const LOOK_US = 5_000_000;
const LONGEST_GRACE_S = 600;
const HEADROOM_US = 30_000_000;
/** How many times a node update is attempted when it conflicts with another write. */
const TRIES = 5;

/**
 * Removes a node: taints it, evicts its pods, waits for them to terminate, and asks the provider to delete the machine.
 * Source: kubernetes autoscaler v1.32 cluster-autoscaler/core/scaledown/actuation. Differs: DaemonSet pods aren't
 * evicted during scale-down. They stop when their machine is deleted.
 */
export class Removal {
  private readonly client: Client;
  private readonly cloud: Cloud;
  private readonly events: Events;
  private readonly pods: SharedInformer<PodObject>;

  constructor(client: Client, cloud: Cloud, events: Events, pods: SharedInformer<PodObject>) {
    this.client = client;
    this.cloud = cloud;
    this.events = events;
    this.pods = pods;
  }

  /** Returns an error message on failure, in which case the node is untainted again. */
  *run(node: NodeObject, podsToMove: () => readonly PodObject[]): Process<string | undefined> {
    const name = node.metadata.name!;
    const refusal = yield* this.mark(name, true);
    if (refusal !== undefined) {
      const message = `failed to mark the node as toBeDeleted/unschedulable: ${refusal}`;
      this.events.say(node, 'Warning', 'ScaleDownFailed', message);
      return refusal;
    }
    this.events.say(node, 'Normal', 'ScaleDown', 'marked the node as toBeDeleted/unschedulable');
    yield DELAY_US;
    const pods = podsToMove();
    const problem = (yield* this.drain(name, pods)) ?? (yield* this.giveBack(name));
    if (problem === undefined) {
      this.events.say(node, 'Normal', 'ScaleDown', 'nodes removed by cluster autoscaler');
      return undefined;
    }
    const what = pods.length > 0 ? 'failed to drain and delete node' : 'failed to delete empty node';
    this.events.say(node, 'Warning', 'ScaleDownFailed', `${what}: ${problem}`);
    yield* this.mark(name, false);
    return problem;
  }

  /** Adds or removes the taint that keeps new pods off the node. Returns an error message on failure. */
  *mark(name: string, closed: boolean): Process<string | undefined> {
    const door = this.client.resource(resources.nodes);
    const seconds = EPOCH_UNIX_SECONDS + Math.floor(this.client.actor.engine.nowUs / 1e6);
    let problem: string | undefined;
    for (let tries = 0; tries < TRIES; tries++) {
      const node = yield* door.get('', name);
      if (isFailure(node)) return node.message;
      const { resourceVersion } = node.metadata;
      const patch = { metadata: { resourceVersion }, spec: { taints: taintsWhen(node, closed ? seconds : undefined) } };
      const reply = yield* door.patch('', name, 'application/merge-patch+json', patch);
      if (!isFailure(reply)) return undefined;
      problem = reply.message;
    }
    return problem;
  }

  private *giveBack(name: string): Process<string | undefined> {
    const reply = yield* this.cloud.ask<null>({ method: 'DeleteNode', name }, `nodes/${name}`);
    return isCloudError(reply) ? `failed to delete ${name}: ${reply.error}` : undefined;
  }

  private *drain(node: string, pods: readonly PodObject[]): Process<string | undefined> {
    const { engine } = this.client.actor;
    for (const pod of pods) this.events.say(pod, 'Normal', 'ScaleDown', 'deleting pod for node scale down');
    const untilUs = engine.nowUs + EVICTION_US;
    let left = pods;
    for (;;) {
      left = yield* this.evict(left);
      if (left.length === 0) break;
      if (engine.nowUs >= untilUs) {
        for (const pod of left)
          this.events.say(pod, 'Warning', 'ScaleDownFailed', 'failed to delete pod for ScaleDown');
        return `Failed to drain node /${node}, due to following errors: [failed to evict pod ${nameOf(left[0])} within allowed timeout]`;
      }
      yield RETRY_US;
    }
    const endUs = engine.nowUs + LONGEST_GRACE_S * 1e6 + HEADROOM_US;
    while (pods.some((pod) => this.isThere(pod))) {
      if (engine.nowUs >= endUs) return `Failed to drain node /${node}: pods remaining after timeout`;
      yield LOOK_US;
    }
    return undefined;
  }

  /** Returns the pods that weren't evicted, because a PDB blocked the eviction or the request failed. */
  private *evict(pods: readonly PodObject[]): Process<readonly PodObject[]> {
    const held: PodObject[] = [];
    for (const pod of pods) {
      const { name, namespace } = pod.metadata;
      const gracePeriodSeconds = Math.min(pod.spec?.terminationGracePeriodSeconds ?? 30, LONGEST_GRACE_S);
      const body = {
        apiVersion: 'policy/v1',
        kind: 'Eviction',
        metadata: { name, namespace },
        deleteOptions: { gracePeriodSeconds },
      };
      const reply = yield* this.client.resource(resources.pods).createAt(namespace!, name!, 'eviction', body);
      if (isFailure(reply) && !isNotFound(reply)) held.push(pod);
    }
    return held;
  }

  private isThere({ metadata }: PodObject): boolean {
    return this.pods.get(metadata.namespace!, metadata.name!)?.metadata.uid === metadata.uid;
  }
}

const nameOf = ({ metadata }: PodObject): string => `${metadata.namespace}/${metadata.name}`;

import type { Lease } from 'kubernetes-types/coordination/v1.d.ts';
import { objectKey, type Typed } from '../../../apimachinery/meta.ts';
import { isNotFound } from '../../../apimachinery/status.ts';
import { formatTime } from '../../../apimachinery/time.ts';
import {
  type EventRecorder,
  isFailure,
  type ResourceClient,
  resources,
  type SharedInformer,
  type Workqueue,
} from '../../../client-go/index.ts';
import { type Process, runAll } from '../../../engine/index.ts';
import { type ControllerContext, type SyncResult, Controller } from '../context.ts';
import { nodeCondition } from '../../../kinds/core/node/conditions.ts';
import type { NodeObject } from '../node-conditions.ts';
import { type PodObject, withPodCondition } from '../pod-state.ts';
import { indexPodsByNode, podsOnNode } from '../pods-by-node.ts';
import { Disruption } from './disruption.ts';
import { type NodeHealth, observe, silentConditions, zoneKey } from './health.ts';
import { noScheduleChange, swapTaints } from './taints.ts';

const NODE_WORKERS = 8;
const POD_WORKERS = 4;
/**
 * The duration of a pass, fixed and per node, excluding requests. The next pass starts one period after this one ends,
 * so passes slowly drift.
 */
const PASS_US = 1_000;
const PASS_NODE_US = 10;
const STATUS_RETRIES = 5;
const RETRY_US = 20_000;
/** The maximum number of concurrent status updates. A node whose update fails waits for the next pass. */
const UPDATE_WORKERS = 8;

/** A node as of the last pass, with cached strings that every pass needs. */
interface Known {
  readonly node: NodeObject;
  readonly zone: string;
  readonly leaseKey: string;
}

interface Pass {
  readonly node: NodeObject;
  readonly zone: string;
  ready: boolean;
}

/**
 * Monitors node health. It sets silent nodes' conditions to Unknown, taints them, and marks their pods not ready.
 * Source: kubernetes v1.32 pkg/controller/nodelifecycle/node_lifecycle_controller.go.
 */
export class NodeLifecycleController extends Controller {
  private readonly leases: SharedInformer<Typed<Lease>>;
  private readonly door: ResourceClient<NodeObject>;
  private readonly podClient: ResourceClient<PodObject>;
  private readonly recorder: EventRecorder;
  private readonly nodeQueue: Workqueue;
  private readonly podQueue: Workqueue;
  private readonly health = new Map<string, NodeHealth>();
  private readonly known = new Map<string, Known>();
  private readonly podsToRetry = new Set<string>();
  private readonly disruption: Disruption;
  private readonly nodes = this.context.informer(resources.nodes);
  private readonly pods = this.context.informer(resources.pods);

  constructor(context: ControllerContext) {
    super(context);
    indexPodsByNode(this.pods);
    this.leases = context.leases();
    this.door = context.client.resource(resources.nodes);
    this.podClient = context.client.resource(resources.pods);
    this.recorder = context.recorder('node-controller');
    this.nodeQueue = context.queue('node_lifecycle_controller');
    this.podQueue = context.queue('node_lifecycle_controller_pods');
    this.disruption = new Disruption(context, this.door);
    this.nodes.addHandler({
      onAdd: (node) => this.nodeQueue.add(node.metadata.name!),
      onUpdate: (old, node) => this.nodeUpdated(old, node),
    });
    this.pods.addHandler({
      onAdd: (pod) => this.podAssigned(pod),
      onUpdate: (old, pod) => old.spec?.nodeName !== pod.spec?.nodeName && this.podAssigned(pod),
    });
    context.work(this.nodeQueue, NODE_WORKERS, (key) => this.syncNode(key));
    context.work(this.podQueue, POD_WORKERS, (key) => this.syncPod(key));
    context.every(context.config.nodeMonitorPeriodUs, () => this.monitor());
    context.whenSynced(() => this.disruption.start((name) => this.nodes.get('', name)));
  }

  private nodeUpdated(old: NodeObject, node: NodeObject): void {
    // Ignore status updates that only change timestamps.
    if (old.spec === node.spec && old.metadata.labels === node.metadata.labels && sameStatuses(old, node)) return;
    this.nodeQueue.add(node.metadata.name!);
  }

  /**
   * Applies condition-based taints without rate limiting, and reconciles labels. Source: doNodeProcessingPassWorker.
   */
  private *syncNode(name: string): Process<SyncResult> {
    const node = this.nodes.get('', name);
    if (!node) return undefined;
    const change = noScheduleChange(node);
    if (change) {
      if (!(yield* swapTaints(this.door, name, change))) return 'failed to swap taints of node';
      for (const { key, effect } of change.add) this.tellTainted(name, key, effect);
      for (const { key, effect } of change.remove)
        this.context.why('nodelifecycle.untainted', `nodes/${name}`, { node: name, taint: key, effect: effect });
    }
    return yield* this.reconcileLabels(node);
  }

  private tellTainted(node: string, taint: string, effect: string): void {
    this.context.why('nodelifecycle.tainted', `nodes/${node}`, { node, taint, effect });
    this.context.note(node, `${taint}:${effect}`);
  }

  /** Copies the stable OS and architecture labels to their beta equivalents. Source: reconcileNodeLabels. */
  private *reconcileLabels(node: NodeObject): Process<SyncResult> {
    const labels = node.metadata.labels ?? {};
    const patch: Record<string, string> = {};
    for (const key of ['kubernetes.io/os', 'kubernetes.io/arch'])
      if (labels[key] !== undefined && labels[`beta.${key}`] !== labels[key]) patch[`beta.${key}`] = labels[key];
    if (Object.keys(patch).length === 0) return undefined;
    const reply = yield* this.door.patch('', node.metadata.name!, 'application/strategic-merge-patch+json', {
      metadata: { labels: patch },
    });
    return isFailure(reply) && !isNotFound(reply) ? reply.message : undefined;
  }

  /** Marks a pod not ready as soon as it's assigned to a node that's known to be unhealthy. */
  private podAssigned(pod: PodObject): void {
    const name = pod.spec?.nodeName;
    if (!name) return;
    const health = this.health.get(name);
    if (health?.ready && health.ready.status !== 'True') this.podQueue.add(objectKey(pod));
  }

  private *syncPod(key: string): Process<SyncResult> {
    const pod = this.pods.store.get(key);
    const status = pod && this.health.get(pod.spec?.nodeName ?? '')?.ready?.status;
    if (!pod || !status || status === 'True' || !this.nodes.get('', pod.spec!.nodeName!)) return undefined;
    return (yield* this.markPodsNotReady([pod])) ? undefined : 'failed to mark the pod as not ready';
  }

  /** One pass over all nodes. Source: monitorNodeHealth. */
  private *monitor(): Process<void> {
    this.registerNewAndGone();
    const passes: Pass[] = [];
    const slow: Process<void>[] = [];
    for (const node of this.nodes.store.values()) {
      const pass = { node, zone: this.known.get(node.metadata.name!)!.zone, ready: true };
      passes.push(pass);
      this.disruption.addZone(pass.zone);
      if (!this.isFine(pass)) slow.push(this.check(pass));
    }
    for (let at = 0; at < slow.length; at += UPDATE_WORKERS)
      yield* runAll(this.context.self, slow.slice(at, at + UPDATE_WORKERS));
    yield* this.disruption.handle(passes, (name) => this.probeNow(name));
    yield PASS_US + passes.length * PASS_NODE_US;
  }

  /** The fast path for the common case: the node is Ready, has a recent heartbeat, and has no taint to remove. */
  private isFine(pass: Pass): boolean {
    const health = this.observe(pass.node);
    if (!health.ready || health.ready.status !== 'True' || this.isSilent(health)) return false;
    return !this.disruption.concerns(pass.node, pass.zone) && !this.podsToRetry.has(pass.node.metadata.name!);
  }

  private observe(node: NodeObject): NodeHealth {
    const name = node.metadata.name!;
    const before = this.health.get(name);
    const health = observe(before, node, this.leases.store.get(this.known.get(name)!.leaseKey), this.context.nowUs);
    if (before === undefined) this.health.set(name, health);
    return health;
  }

  /** Returns whether the node has had no heartbeat for longer than its grace period. */
  private isSilent(health: NodeHealth): boolean {
    const { nodeMonitorGraceUs, nodeStartupGraceUs } = this.context.config;
    return this.context.nowUs - health.probeUs > (health.ready ? nodeMonitorGraceUs : nodeStartupGraceUs);
  }

  private probeNow(name: string): void {
    const health = this.health.get(name);
    if (health) health.probeUs = this.context.nowUs;
  }

  private registerNewAndGone(): void {
    for (const node of this.nodes.store.values()) {
      const name = node.metadata.name!;
      const before = this.known.get(name);
      if (before?.node === node) continue;
      if (!before) this.recordNode(node, 'RegisteredNode', `Registered Node ${name} in Controller`);
      this.known.set(name, { node, zone: zoneKey(node), leaseKey: `kube-node-lease/${name}` });
    }
    if (this.known.size === this.nodes.store.size) return;
    for (const [name, { node, zone }] of [...this.known]) {
      if (this.nodes.get('', name)) continue;
      this.recordNode(node, 'RemovingNode', `Removing Node ${name} from Controller`);
      this.known.delete(name);
      this.health.delete(name);
      this.podsToRetry.delete(name);
      this.disruption.forget(node, zone);
    }
  }

  private recordNode(node: NodeObject, reason: string, what: string): void {
    const name = node.metadata.name!;
    this.recorder.eventAbout(
      { kind: 'Node', name, uid: node.metadata.uid },
      'Normal',
      reason,
      `Node ${name} event: ${what}`,
    );
  }

  /**
   * Before `TaintsInSamePass`, taints are based on the state at the start of the pass, so they're applied one pass
   * later. Source: monitorNodeHealth's updateNodeFunc; kubernetes#101407.
   */
  private *check(pass: Pass): Process<void> {
    const { node } = pass;
    const name = node.metadata.name!;
    const observed = nodeCondition(node, 'Ready')?.status ?? 'Unknown';
    const current = yield* this.updateHealth(node);
    if (current === undefined) return;
    pass.ready = current === 'True';
    yield* this.disruption.taint(
      node,
      pass.zone,
      this.context.self.release.has('TaintsInSamePass') ? current : observed,
    );
    if (current !== 'True' && observed === 'True') {
      this.recorder.eventAbout(
        { kind: 'Node', name, uid: node.metadata.uid },
        'Normal',
        'NodeNotReady',
        `Node ${name} status is now: NodeNotReady`,
      );
      yield* this.markPodsOf(name);
    } else if (observed !== 'True' && this.podsToRetry.has(name)) yield* this.markPodsOf(name);
    else this.podsToRetry.delete(name);
  }

  /** Returns the Ready status after this pass, or undefined if it couldn't be written. Source: tryUpdateNodeHealth. */
  private *updateHealth(node: NodeObject): Process<string | undefined> {
    let current: NodeObject = node;
    for (let tries = 0; tries < STATUS_RETRIES; tries++) {
      const health = this.observe(current);
      const conditions = this.isSilent(health) ? silentConditions(current, this.context.nowUs) : undefined;
      if (!conditions) return nodeCondition(current, 'Ready')?.status ?? 'Unknown';
      const reply = yield* this.door.updateStatus({ ...current, status: { ...current.status, conditions } });
      if (!isFailure(reply)) return this.declareUnknown(reply, health);
      yield RETRY_US;
      const fresh = yield* this.door.get('', node.metadata.name!);
      if (isFailure(fresh)) return undefined;
      current = fresh;
    }
    return undefined;
  }

  private declareUnknown(node: NodeObject, health: NodeHealth): string {
    const name = node.metadata.name!;
    health.ready = nodeCondition(node, 'Ready');
    const seconds = Math.floor((this.context.nowUs - health.probeUs) / 1_000_000);
    this.context.why('nodelifecycle.unknown', `nodes/${name}`, {
      node: name,
      seconds,
      graceSeconds: this.context.config.nodeMonitorGraceUs / 1_000_000,
    });
    this.context.log.record(name, this.context.nowUs, 'NodeStatusUnknown', false);
    this.context.self.touch();
    return health.ready!.status;
  }

  private *markPodsOf(name: string): Process<void> {
    const pods = [...podsOnNode(this.pods, name).values()];
    if (yield* this.markPodsNotReady(pods)) this.podsToRetry.delete(name);
    else this.podsToRetry.add(name);
  }

  /**
   * Returns false if any pod couldn't be updated. Source: kubernetes v1.32 pkg/controller/util/node, MarkPodsNotReady.
   */
  private *markPodsNotReady(pods: readonly PodObject[]): Process<boolean> {
    let all = true;
    for (const pod of pods) {
      const ready = pod.status?.conditions?.find((condition) => condition.type === 'Ready');
      const conditions =
        ready &&
        withPodCondition(pod.status!.conditions!, { ...ready, status: 'False' }, formatTime(this.context.nowUs));
      if (!conditions) continue;
      const reply = yield* this.podClient.updateStatus({ ...pod, status: { ...pod.status, conditions } });
      if (isFailure(reply)) {
        if (!isNotFound(reply)) all = false;
        continue;
      }
      this.context.why('nodelifecycle.pod-not-ready', `pods/${objectKey(pod)}`, {
        pod: pod.metadata.name!,
        node: pod.spec!.nodeName!,
      });
      this.recorder.event(pod, 'Warning', 'NodeNotReady', 'Node is not ready');
    }
    return all;
  }
}

function sameStatuses(old: NodeObject, node: NodeObject): boolean {
  const [before, after] = [old.status?.conditions ?? [], node.status?.conditions ?? []];
  return (
    before.length === after.length &&
    before.every((condition, index) => condition.type === after[index].type && condition.status === after[index].status)
  );
}

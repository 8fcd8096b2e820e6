import type { Node, NodeCondition, NodeStatus } from 'kubernetes-types/core/v1.d.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { isAlreadyExists } from '../../../apimachinery/status.ts';
import { formatTime } from '../../../apimachinery/time.ts';
import { isFailure, resources, type SharedInformer } from '../../../client-go/index.ts';
import { Future, type Process } from '../../../engine/index.ts';
import { type KubeletContext, KubeletComponent } from '../context.ts';
import {
  conditionDrafts,
  conditionsWithTimes,
  machineStatus,
  newNode,
  nodeLabels,
  transitionEvent,
} from './node-object.ts';
import type { PressureCondition } from '../eviction/watch.ts';
import type { RuntimeWatch } from './runtime-state.ts';

const NODE_STATUS_RETRIES = 5;
const REGISTER_BACKOFF_US = 100_000;
const REGISTER_BACKOFF_MAX_US = 7_000_000;
const NONE: readonly string[] = [];
const NO_PRESSURE: ReadonlySet<PressureCondition> = new Set();
const HEARTBEAT = { kind: 'heartbeat' } as const;

/**
 * Registers the node and maintains its status. The status is computed every 10 s, and sent on change or every 5 min.
 * Source: kubernetes v1.32 pkg/kubelet/kubelet_node_status.go.
 */
export class NodeStatusUpdater extends KubeletComponent {
  readonly registered = new Future<true>();
  nodeUid: string | undefined;
  /** Returns the node's pressure conditions. */
  pressure: () => ReadonlySet<PressureCondition> = () => NO_PRESSURE;
  /** The attachable volumes that the node's pods use. */
  volumesInUse: () => readonly string[] = () => NONE;
  private lastReportUs = -1;
  private unschedulable = false;
  private announcedBoot = '';
  private compared: Typed<Node> | undefined;
  private comparedProblem: string | undefined;
  private syncing = false;
  private wanted = false;
  private latest: Typed<Node> | undefined;
  private known: { version: string; status: NodeStatus } | undefined;
  private readonly nodes: SharedInformer<Typed<Node>>;
  private readonly runtime: RuntimeWatch;
  private readonly client = this.context.heartbeatClient.resource(resources.nodes);

  constructor(context: KubeletContext, nodes: SharedInformer<Typed<Node>>, runtime: RuntimeWatch) {
    super(context);
    this.nodes = nodes;
    this.runtime = runtime;
  }

  *run(): Process<void> {
    yield* this.register();
    this.context.self.spawn(this.followRuntime(), 0);
    const { nodeStatusUpdateFrequencyUs } = this.context.config;
    for (;;) {
      if (!this.nothingNew()) yield* this.sync();
      yield this.context.jitter(nodeStatusUpdateFrequencyUs, 4);
    }
  }

  /** Reports changes in the runtime's state immediately. */
  private *followRuntime(): Process<void> {
    for (;;) {
      yield this.runtime.changed;
      yield* this.sync();
    }
  }

  /**
   * Registers the node, retrying with a backoff that starts at 100 ms. Source: kubernetes v1.32
   * pkg/kubelet/kubelet_node_status.go, registerWithAPIServer.
   */
  private *register(): Process<void> {
    const { options, self } = this.context;
    const status = this.compute(undefined);
    for (
      let sleepUs = REGISTER_BACKOFF_US;
      ;
      sleepUs = sleepUs * 2 > REGISTER_BACKOFF_MAX_US ? REGISTER_BACKOFF_MAX_US : sleepUs * 2
    ) {
      yield sleepUs;
      const created = yield* this.client.create(newNode(this.context, status));
      const node = isAlreadyExists(created) ? yield* this.client.get('', options.nodeName) : created;
      if (!isFailure(node)) {
        const adopted = isAlreadyExists(created) ? yield* this.reconcileLabels(node) : node;
        this.accept(adopted);
        self.why('kubelet.node-registered', `nodes/${options.nodeName}`);
        return this.registered.resolve(true);
      }
    }
  }

  /** Restores the kubelet-managed labels on a Node that already exists. Source: updateDefaultLabels. */
  private *reconcileLabels(node: Typed<Node>): Process<Typed<Node>> {
    const wanted = nodeLabels(this.context);
    const labels = node.metadata.labels ?? {};
    if (Object.keys(wanted).every((key) => labels[key] === wanted[key])) return node;
    const reply = yield* this.client.patch('', node.metadata.name!, 'application/strategic-merge-patch+json', {
      metadata: { labels: wanted },
    });
    return isFailure(reply) ? node : reply;
  }

  /** Runs one sync at a time. A request during a sync triggers another one afterward. */
  private *sync(): Process<void> {
    this.wanted = true;
    if (this.syncing) return;
    this.syncing = true;
    while (this.wanted) {
      this.wanted = false;
      yield* this.tryAll();
    }
    this.syncing = false;
  }

  private *tryAll(): Process<void> {
    for (let tries = 0; tries < NODE_STATUS_RETRIES; tries++) {
      const node = tries === 0 ? this.current() : yield* this.client.get('', this.context.options.nodeName, HEARTBEAT);
      if (!node || isFailure(node)) continue;
      if (yield* this.send(node)) return;
    }
  }

  private current(): Typed<Node> | undefined {
    const seen = this.nodes.get('', this.context.options.nodeName);
    if (!seen) return this.latest;
    if (this.latest === seen) return seen;
    return this.latest && Number(this.latest.metadata.resourceVersion) > Number(seen.metadata.resourceVersion)
      ? this.latest
      : seen;
  }

  /** A fast path, because in a large cluster nearly every ten-second check finds no change. */
  private nothingNew(): boolean {
    const isDue = this.context.nowUs - this.lastReportUs >= this.context.config.nodeStatusReportFrequencyUs;
    return (
      !isDue &&
      this.compared !== undefined &&
      this.compared === this.current() &&
      this.comparedProblem === this.problem()
    );
  }

  private problem(): string {
    const [problem, pressure, volumes] = [this.runtime.problem(), this.pressure(), this.volumesInUse()];
    if (problem === undefined && pressure.size + volumes.length === 0) return '';
    return `${problem ?? ''}/${[...pressure].join()}/${volumes.join()}`;
  }

  private *send(node: Typed<Node>): Process<boolean> {
    const { nowUs, config } = this.context;
    this.announceSchedulable(node);
    const problem = this.problem();
    const isDue = nowUs - this.lastReportUs >= config.nodeStatusReportFrequencyUs;
    // None of the status's inputs changed since the last check.
    if (!isDue && node === this.compared && problem === this.comparedProblem) return true;
    this.compared = node;
    this.comparedProblem = problem;
    const status = this.compute(node.status);
    const changed = !sameButForTimes(node.status ?? {}, status);
    if (!changed && !isDue) return true;
    const reply = yield* this.client.patch(
      '',
      node.metadata.name!,
      'application/strategic-merge-patch+json',
      { status: changedFields(node.status ?? {}, status) },
      'status',
      HEARTBEAT,
    );
    if (isFailure(reply)) return false;
    this.accept(reply);
    return true;
  }

  private accept(node: Typed<Node>): void {
    this.latest = node;
    this.nodeUid = node.metadata.uid;
    this.lastReportUs = this.context.nowUs;
    this.context.self.touch();
  }

  private compute(before: NodeStatus | undefined): NodeStatus {
    const drafts = conditionDrafts({
      ready: this.runtime.problem(),
      memoryPressure: this.pressure().has('MemoryPressure'),
      diskPressure: this.pressure().has('DiskPressure'),
    });
    const others = (before?.conditions ?? []).filter((condition) => !drafts.some(([type]) => type === condition.type));
    const conditions = conditionsWithTimes(drafts, before?.conditions, formatTime(this.context.nowUs));
    const machine = this.machine();
    this.announceReboot(before, machine);
    for (const condition of conditions) this.announce(before?.conditions, condition);
    const volumesInUse = this.volumesInUse();
    return {
      ...withAdvertised(machine, before),
      conditions: [...others, ...conditions],
      ...(volumesInUse.length > 0 ? { volumesInUse: [...volumesInUse] } : {}),
    };
  }

  /** Returns the machine's status, cached per runtime version because it doesn't change while the kubelet runs. */
  private machine(): NodeStatus {
    const { runtimeVersion } = this.runtime;
    if (this.known?.version !== runtimeVersion)
      this.known = { version: runtimeVersion, status: machineStatus(this.context, runtimeVersion) };
    return this.known.status;
  }

  /**
   * Records the cordon or uncordon event when the status is computed, not when the change happens. Source:
   * recordNodeSchedulableEvent.
   */
  private announceSchedulable({ spec }: Typed<Node>): void {
    const unschedulable = spec?.unschedulable ?? false;
    if (unschedulable === this.unschedulable) return;
    this.unschedulable = unschedulable;
    const reason = unschedulable ? 'NodeNotSchedulable' : 'NodeSchedulable';
    this.record('Normal', reason, `Node ${this.context.options.nodeName} status is now: ${reason}`);
  }

  private announceReboot(before: NodeStatus | undefined, { nodeInfo }: NodeStatus): void {
    // The boot ID isn't reliable in a status written before the runtime responded.
    const bootId = before?.nodeInfo?.containerRuntimeVersion ? before.nodeInfo.bootID : undefined;
    if (!bootId || bootId === nodeInfo!.bootID || this.announcedBoot === nodeInfo!.bootID) return;
    this.announcedBoot = nodeInfo!.bootID;
    const { nodeName } = this.context.options;
    this.record('Warning', 'Rebooted', `Node ${nodeName} has been rebooted, boot id: ${nodeInfo!.bootID}`);
    this.context.self.why('kubelet.rebooted', `nodes/${nodeName}`);
  }

  /** Records an event when a condition is added or changes, except for the initial Ready condition. */
  private announce(before: readonly NodeCondition[] | undefined, { type, status }: NodeCondition): void {
    const old = before?.find((condition) => condition.type === type);
    if (old?.status === status || (type === 'Ready' && !old)) return;
    const reason = transitionEvent(type, status);
    if (reason === undefined) return;
    const { nodeName } = this.context.options;
    this.record('Normal', reason, `Node ${nodeName} status is now: ${reason}`);
    if (type === 'Ready')
      this.context.self.why(status === 'True' ? 'kubelet.node-ready' : 'kubelet.node-not-ready', `nodes/${nodeName}`);
  }

  private record(type: 'Normal' | 'Warning', reason: string, message: string): void {
    const { nodeName } = this.context.options;
    this.context.recorder.eventAbout({ kind: 'Node', name: nodeName, uid: nodeName }, type, reason, message);
  }
}

/**
 * Keeps the resources that someone else added to the node's capacity, and makes them allocatable. Source: kubernetes
 * v1.32 pkg/kubelet/nodestatus/setters.go, MachineInfo.
 */
function withAdvertised(machine: NodeStatus, before: NodeStatus | undefined): NodeStatus {
  const entries = Object.entries(before?.capacity ?? {}).filter(([name]) => !(name in machine.capacity!));
  if (entries.length === 0) return machine;
  const added = Object.fromEntries(entries);
  return { ...machine, capacity: { ...machine.capacity, ...added }, allocatable: { ...machine.allocatable, ...added } };
}

const fields = ['capacity', 'allocatable', 'addresses', 'daemonEndpoints', 'nodeInfo', 'volumesInUse'] as const;

/** Conditions always change because of their heartbeat time. The other fields rarely do. */
function changedFields(before: NodeStatus, after: NodeStatus): Record<string, unknown> {
  const patch: Record<string, unknown> = {};
  for (const field of fields) if (!deepEqual(before[field], after[field])) patch[field] = after[field] ?? null;
  for (const name of Object.keys(before.allocatable ?? {}))
    if (!(name in after.allocatable!)) patch.allocatable = { ...(patch.allocatable as object), [name]: null };
  if (!deepEqual(before.conditions, after.conditions)) patch.conditions = after.conditions;
  return patch;
}

function sameButForTimes(a: NodeStatus, b: NodeStatus): boolean {
  return (
    fields.every((field) => deepEqual(a[field], b[field])) && sameConditions(a.conditions ?? [], b.conditions ?? [])
  );
}

function sameConditions(a: readonly NodeCondition[], b: readonly NodeCondition[]): boolean {
  return (
    a.length === b.length &&
    a.every(
      (one, i) =>
        one.type === b[i].type &&
        one.status === b[i].status &&
        one.reason === b[i].reason &&
        one.message === b[i].message,
    )
  );
}

import type { ClusterAutoscalerInspection } from '../../../protocol/insides/cluster-autoscaler.ts';
import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import { compareStrings } from '../../apimachinery/equality.ts';
import type { KubeObject, Typed } from '../../apimachinery/meta.ts';
import {
  type Client,
  type EventRecorder,
  resources,
  type SharedInformer,
  type SharedInformerFactory,
} from '../../client-go/index.ts';
import { type CloudNodeGroup, isCloudError } from '../../contracts/cloud.ts';
import type { Actor, Process } from '../../engine/index.ts';
import { isNodeReady } from '../../kinds/core/node/conditions.ts';
import { Backoff } from './backoff.ts';
import { Events } from './events.ts';
import { isClosing, isOpen, type NodeObject } from './nodes.ts';
import { type Budget, isLate, toMove } from './obstacles.ts';
import type { Cloud, ClusterAutoscalerOptions, NodeGroupSpec, Snapshot } from './options.ts';
import { Removal } from './removal.ts';
import { judgeNodes, type ScaleDownVerdict } from './scale-down.ts';
import { AT_MOST, BACKED_OFF, isWaiting, planScaleUp, type ScaleUpPlan } from './scale-up.ts';

const MINUTE_US = 60_000_000;
/** Source: kubernetes autoscaler v1.32 cluster-autoscaler/FAQ.md, "What are the parameters to CA?" */
const timings = {
  scanIntervalUs: 10_000_000,
  scaleDownDelayAfterAddUs: 10 * MINUTE_US,
  scaleDownDelayAfterFailureUs: 3 * MINUTE_US,
  scaleDownUnneededTimeUs: 10 * MINUTE_US,
  scaleDownUnreadyTimeUs: 20 * MINUTE_US,
  maxNodeProvisionTimeUs: 15 * MINUTE_US,
} as const;
/** --max-scale-down-parallelism. Only one of these nodes may need draining (--max-drain-parallelism). */
const MOST_REMOVALS = 10;

/** The object that the autoscaler's own Events refer to. */
const STATUS: KubeObject = {
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { namespace: 'kube-system', name: 'cluster-autoscaler-status' },
};

/**
 * Adds nodes for unschedulable pods and removes unneeded nodes. Source: kubernetes autoscaler v1.32
 * cluster-autoscaler/core/static_autoscaler.go, RunOnce; FAQ.md. Differs: there is one node group for all zones, and a
 * new node is expected in the zone with the fewest nodes. The cluster is scanned only after a change. There is no
 * `cluster-autoscaler-status` ConfigMap.
 */
export class Autoscaler {
  private readonly self: Actor;
  private readonly group: NodeGroupSpec;
  private readonly cloud: Cloud;
  private readonly snapshot: Snapshot;
  private readonly events: Events;
  private readonly removal: Removal;
  private readonly pods: SharedInformer<Typed<Pod>>;
  private readonly nodes: SharedInformer<NodeObject>;
  private readonly budgets: SharedInformer<Budget>;
  /** Nodes that have been Ready before. If one of these isn't Ready now, it has failed and isn't still starting. */
  private readonly known = new Set<string>();
  /** When the autoscaler started waiting for each new machine in the group. */
  private readonly awaited = new Map<string, number>();
  private readonly unneeded = new Map<string, number>();
  /** The nodes being removed, and whether each one needs draining. */
  private readonly leaving = new Map<string, boolean>();
  private verdicts: ReadonlyMap<string, ScaleDownVerdict> = new Map();
  /** The size of the node group, excluding nodes being removed. */
  private size = 0;
  private hasNews = true;
  private lastUpUs = -Infinity;
  private lastFailureUs = -Infinity;
  private problem = '';
  private readonly backoff = new Backoff();
  /** True while the nodes from the last scale-up haven't all arrived. */
  private isGrowing = false;

  constructor(
    client: Client,
    recorder: EventRecorder,
    informers: SharedInformerFactory,
    options: ClusterAutoscalerOptions,
  ) {
    const self = client.actor;
    this.self = self;
    this.group = options.group;
    this.cloud = options.cloud(self);
    this.snapshot = options.snapshot(informers, () => self.engine.nowUs);
    this.events = new Events(self, recorder);
    // Like the scheduler, ignore terminated pods, because they use no resources.
    const query = { fieldSelector: 'status.phase!=Succeeded,status.phase!=Failed' };
    this.pods = informers.informer(resources.pods, { query });
    this.nodes = informers.informer(resources.nodes);
    this.budgets = informers.informer(resources.podDisruptionBudgets);
    this.removal = new Removal(client, this.cloud, this.events, this.pods);
    const news = (): void => void (this.hasNews = true);
    this.pods.addHandler({ onAdd: news, onUpdate: news, onDelete: news });
    this.budgets.addHandler({ onAdd: news, onUpdate: news, onDelete: news });
    this.nodes.addHandler({
      onAdd: (node) => this.onNode(node),
      onUpdate: (old, node) => this.onNode(node, old),
      onDelete: ({ metadata }) => this.onGone(metadata.name!),
    });
  }

  *run(): Process<void> {
    // Remove the taints left by a previous instance that crashed during scale-down.
    for (const node of [...this.nodes.store.values()])
      if (isClosing(node)) yield* this.removal.mark(node.metadata.name!, false);
    for (;;) {
      // No event marks the end of the backoff, so rescan for the pods that are still pending.
      this.hasNews ||= this.backoff.hasEnded(this.self.engine.nowUs);
      const isQuiet = !this.hasNews && this.awaited.size === 0;
      if (isQuiet || (yield* this.look())) this.removeUnneeded();
      yield timings.scanIntervalUs;
    }
  }

  inspect(): Omit<ClusterAutoscalerInspection, 'identity' | 'leader' | 'waitsUntilUs'> {
    const { min, max } = this.group;
    const staying = [...this.verdicts]
      .filter(([name]) => this.nodes.get('', name) && !this.leaving.has(name))
      .map(([name, { utilisation, state, pod }]) => {
        const goesAtUs = state === 'Unneeded' && this.size > min ? this.goesAtUs(name) : 0;
        return { name, utilisation, state, pod, goesAtUs };
      });
    const leaving = [...this.leaving.keys()].map((name) => ({
      name,
      utilisation: 0,
      state: 'ScaleDown' as const,
      pod: '',
      goesAtUs: 0,
    }));
    const nodes = [...staying, ...leaving].sort((a, b) => compareStrings(a.name, b.name));
    const refused = this.backoff.at(this.self.engine.nowUs);
    const problem = this.problem || (refused?.error ?? '');
    const coming = [...this.awaited.keys()];
    return { size: this.size, min, max, coming, problem, retryAtUs: refused?.untilUs ?? 0, nodes };
  }

  /** Returns when an unneeded node can be removed. */
  private goesAtUs(name: string): number {
    const node = this.nodes.get('', name);
    const waitUs = node && isNodeReady(node) ? timings.scaleDownUnneededTimeUs : timings.scaleDownUnreadyTimeUs;
    return Math.max(
      (this.unneeded.get(name) ?? Infinity) + waitUs,
      this.lastUpUs + timings.scaleDownDelayAfterAddUs,
      this.lastFailureUs + timings.scaleDownDelayAfterFailureUs,
    );
  }

  /** Triggers a scan for relevant node changes, but not for heartbeats. */
  private onNode(node: NodeObject, old?: NodeObject): void {
    if (isNodeReady(node)) this.known.add(node.metadata.name!);
    this.hasNews ||=
      !old ||
      old.spec !== node.spec ||
      old.metadata.annotations !== node.metadata.annotations ||
      isNodeReady(old) !== isNodeReady(node);
  }

  private onGone(name: string): void {
    this.hasNews = true;
    this.known.delete(name);
    this.unneeded.delete(name);
    this.leaving.delete(name);
  }

  /** Scales up if needed, or else looks for unneeded nodes. Returns false if the provider call failed. */
  private *look(): Process<boolean> {
    const answer = yield* this.cloud.ask<CloudNodeGroup>({ method: 'GetNodeGroup', name: this.group.name }, '');
    this.self.touch();
    this.problem = isCloudError(answer) ? answer.error : '';
    if (isCloudError(answer)) return false;
    // Keep scanning while pods are terminating, because no event reports that a pod has overrun its grace period.
    this.hasNews = [...this.pods.store.values()].some((pod) => isEnding(pod, this.self.engine.nowUs));
    this.size = answer.nodes.filter((name) => !this.leaving.has(name)).length;
    this.awaitNodes(answer.nodes);
    const plan = this.planUp(answer.nodes);
    if (plan.add === 0) this.judge(answer.nodes);
    this.snapshot.reset();
    if (plan.add > 0) yield* this.grow(plan, answer.nodes.length);
    else for (const { pod, reason } of plan.refused) this.refuse(pod, reason);
    return true;
  }

  private awaitNodes(names: readonly string[]): void {
    const { nowUs } = this.self.engine;
    const missing = new Set(names.filter((name) => !this.known.has(name)));
    for (const name of this.awaited.keys()) if (!missing.has(name)) this.awaited.delete(name);
    for (const name of missing) if (!this.awaited.has(name)) this.awaited.set(name, nowUs);
    if (!this.isGrowing || this.awaited.size > 0) return;
    this.isGrowing = false;
    this.backoff.forget();
  }

  private planUp(names: readonly string[]): ScaleUpPlan {
    const { nowUs } = this.self.engine;
    const own = names.flatMap((name) => this.nodes.get('', name) ?? []);
    const zoneOf = ({ metadata }: NodeObject): string => metadata.labels?.['topology.kubernetes.io/zone'] ?? '';
    const inZoneOf = (node: NodeObject): number => own.filter((other) => zoneOf(other) === zoneOf(node)).length;
    const coming = [...this.awaited].filter(([, sinceUs]) => nowUs - sinceUs < timings.maxNodeProvisionTimeUs);
    return planScaleUp(this.snapshot, {
      pods: [...this.pods.store.values()].filter(isWaiting),
      open: this.open(),
      coming: coming.map(([name]) => name),
      example: own.filter(isOpen).sort((a, b) => inZoneOf(a) - inZoneOf(b))[0],
      room: this.group.max - names.length,
      isBackedOff: this.backoff.at(nowUs) !== undefined,
    });
  }

  private open(): readonly string[] {
    return [...this.nodes.store.values()]
      .filter((node) => isOpen(node) && !this.leaving.has(node.metadata.name!))
      .map(({ metadata }) => metadata.name!);
  }

  private *grow({ add, helped }: ScaleUpPlan, size: number): Process<void> {
    const { name, max } = this.group;
    const sizes = `${size + add} instead of ${size} (max: ${max})`;
    this.events.say(STATUS, 'Normal', 'ScaledUpGroup', `Scale-up: setting group ${name} size to ${sizes}`);
    const answer = yield* this.cloud.ask<null>({ method: 'IncreaseSize', name, by: add }, '');
    this.hasNews = true;
    if (isCloudError(answer)) return this.fail(answer.error, helped);
    this.isGrowing = true;
    this.events.say(STATUS, 'Normal', 'ScaledUpGroup', `Scale-up: group ${name} size set to ${sizes}`);
    this.lastUpUs = this.self.engine.nowUs;
    const change = `${name} ${size}->${size + add} (max: ${max})`;
    for (const pod of helped) {
      this.events.say(pod, 'Normal', 'TriggeredScaleUp', `pod triggered scale-up: [{${change}}]`);
      this.self.why('cluster-autoscaler.scaled-up', keyOf(pod), { from: size, to: size + add });
    }
    this.size += add;
  }

  private fail(error: string, pods: readonly Typed<Pod>[]): void {
    const message = `Scale-up failed for group ${this.group.name}: ${error}`;
    this.events.say(STATUS, 'Warning', 'FailedToScaleUpGroup', message);
    const seconds = this.backoff.fail(error, this.self.engine.nowUs) / 1_000_000;
    for (const pod of pods)
      this.self.why('cluster-autoscaler.scale-up-failed', keyOf(pod), { message: error, seconds });
    this.self.touch();
  }

  private refuse(pod: Typed<Pod>, reason: string): void {
    const message = `pod didn't trigger scale-up: 1 ${reason}`;
    if (!this.events.say(pod, 'Normal', 'NotTriggerScaleUp', message)) return;
    if (reason === BACKED_OFF) this.self.why('cluster-autoscaler.backed-off', keyOf(pod));
    else if (reason === AT_MOST) this.self.why('cluster-autoscaler.at-most', keyOf(pod), { max: this.group.max });
    else this.self.why('cluster-autoscaler.not-scaled-up', keyOf(pod), { message: reason });
  }

  private judge(names: readonly string[]): void {
    const { nowUs } = this.self.engine;
    const sinceOf = ({ metadata }: NodeObject): number => this.unneeded.get(metadata.name!) ?? nowUs;
    const group = names
      .filter((name) => this.known.has(name) && !this.leaving.has(name))
      .flatMap((name) => this.nodes.get('', name) ?? [])
      .sort((a, b) => sinceOf(a) - sinceOf(b));
    this.verdicts = judgeNodes(this.snapshot, group, this.open(), [...this.budgets.store.values()], nowUs);
    for (const [name, { state }] of this.verdicts) {
      if (state !== 'Unneeded') this.unneeded.delete(name);
      else if (!this.unneeded.has(name)) this.unneeded.set(name, nowUs);
    }
  }

  /** Empty nodes can be removed in parallel, but only one node is drained at a time. */
  private removeUnneeded(): void {
    for (const name of this.unneeded.keys()) {
      const node = this.nodes.get('', name);
      if (!node || this.leaving.has(name) || this.self.engine.nowUs < this.goesAtUs(name)) continue;
      if (this.size <= this.group.min || this.leaving.size >= MOST_REMOVALS) return;
      const drains = this.podsToMove(name).length > 0;
      if (drains && [...this.leaving.values()].includes(true)) continue;
      this.leaving.set(name, drains);
      this.size--;
      this.self.touch();
      this.self.spawn(this.remove(node), 0);
    }
  }

  private podsToMove(node: string): readonly Typed<Pod>[] {
    return toMove(this.snapshot.podsOn(node), this.self.engine.nowUs);
  }

  private *remove(node: NodeObject): Process<void> {
    const name = node.metadata.name!;
    const { utilisation = 0 } = this.verdicts.get(name) ?? {};
    this.self.why('cluster-autoscaler.removing', `nodes/${name}`, { percent: utilisation });
    const problem = yield* this.removal.run(node, () => this.podsToMove(name));
    this.hasNews = true;
    this.self.touch();
    if (problem === undefined) return;
    this.self.why('cluster-autoscaler.removal-failed', `nodes/${name}`, { message: problem });
    this.lastFailureUs = this.self.engine.nowUs;
    this.leaving.delete(name);
    this.unneeded.delete(name);
  }
}

const isEnding = (pod: Typed<Pod>, nowUs: number): boolean => !!pod.metadata.deletionTimestamp && !isLate(pod, nowUs);
const keyOf = ({ metadata }: Typed<Pod>): string => `pods/${metadata.namespace}/${metadata.name}`;

import { isFleet } from '../../../protocol/records/fleet.ts';
import { inspectionOf } from '../../../protocol/records/records.ts';
import type {
  Bookmark,
  FleetBlock,
  Frame,
  DetailKeys,
  MarkRecord,
  ObjectRecord,
  OutputRecord,
  Reading,
  TableRecord,
  TallyRecord,
  WireChange,
} from '../../../protocol/index.ts';
import { trimOutput } from '../../../protocol/records/records.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import type { EtcdEvent } from '../../contracts/etcd.ts';
import {
  type Actor,
  type ActorState,
  isMessage,
  type MarkSpan,
  type MessageSpan,
  type Span,
  withFields,
} from '../../engine/index.ts';
import type { Definition } from '../../kinds/apiextensions/version.ts';
import { isGenerated } from '../assembly/generated-secrets.ts';
import { ActionRecorder, type CommandTraits } from './actions/recorder.ts';
import { Changes } from './backlog.ts';
import { bookmarkFor } from './bookmarks.ts';
import { FaultReader } from './fault-reader.ts';
import { Highlights } from './highlights.ts';
import { actorRecordOf } from './actor-record.ts';
import { Keys } from './keys.ts';
import type { LargeClusterObserver } from './large-cluster.ts';
import { largeClusterModule } from './lazy.ts';
import { MessageBuffer } from './message-buffer.ts';
import { isBuiltIn, recordOf } from './object-record.ts';
import type { ObservedCluster } from './observed-cluster.ts';
import { PendingWork } from './pending-work.ts';
import { PodSlots } from './pod-slots.ts';
import { Readings } from './readings.ts';
import { Relevance } from './relevance.ts';
import { TripTracker } from './trips/tracker.ts';
import { withAuthor } from './user-writes.ts';
import { Waits } from './waits.ts';

/** What happened since the last take. */
export type Observation = Pick<
  Frame,
  | 'changes'
  | 'sinceUs'
  | 'fleet'
  | 'messages'
  | 'fates'
  | 'rates'
  | 'marks'
  | 'bookmarks'
  | 'output'
  | 'tallies'
  | 'trips'
>;

/** These components' inspections are time series, so every update is sent, however fast the clock runs. */
const measuring: ReadonlySet<string> = new Set(['metrics-server', 'traffic']);
const MAX_MARKS = 2_000;
const MAX_OUTPUT = 20_000;
const MAX_BOOKMARKS = 1_000;
/** An hour of one stream of requests. */
const MAX_TALLIES = 3_600;

/**
 * Collects a cluster's changes for the page without affecting the simulation. The cost depends on what changed: only
 * the first `take` visits the whole cluster.
 */
export class Observer {
  /** Counts the commands, messages and reasons that aren't background activity. Auto tempo follows this number. */
  interesting = 0;
  /** When `interesting` last went up. */
  lastInterestingUs = 0;
  readonly waits: Waits;
  readonly pendingWork = new PendingWork();
  readonly highlights = new Highlights();
  readonly trips: TripTracker;
  /** `namespace/name` of every Secret that was stored in this run, including those deleted since. */
  readonly secrets = new Set<string>();
  /** Those of `secrets` that ever had a value from the user. */
  readonly usersSecrets = new Set<string>();
  private readonly cluster: ObservedCluster;
  private readonly explains: boolean;
  private readonly relevance: Relevance;
  private readonly keys = new Keys();
  private readonly changes = new Changes();
  private readonly messages: MessageBuffer;
  private readonly actions: ActionRecorder;
  private readonly readings = new Readings(
    (key) => this.cluster.object(key),
    (key, reading) => this.change(this.cluster.nowUs, 'readings', key, reading, 0),
  );
  private readonly slots = new PodSlots((key, slots) => this.change(this.cluster.nowUs, 'readings', key, slots, 0));
  private marks: MarkRecord[] = [];
  private bookmarks: Bookmark[] = [];
  private output: OutputRecord[] = [];
  private tallies: TallyRecord[] = [];
  private readonly touched = new Set<Actor>();
  private readonly faults: FaultReader;
  private readonly states = new Map<Actor, ActorState>();
  /** Set only for a large cluster. */
  private readonly largeCluster: LargeClusterObserver | undefined;
  /** The span of the write that is being processed. */
  private writing = 0;
  private readonly unhook: () => void;

  /** Action records and trips are only for a page. Without `explains`, there are none, which is faster. */
  constructor(cluster: ObservedCluster, explains = true) {
    this.cluster = cluster;
    this.explains = explains;
    this.relevance = new Relevance(cluster.engine);
    this.faults = new FaultReader(cluster);
    this.messages = new MessageBuffer(this.relevance, (actor) => this.largeCluster?.placeOf(actor) ?? actor);
    this.waits = new Waits();
    this.waits.useGracePeriod(cluster.topology.timings?.nodeMonitorGracePeriodMs);
    this.actions = new ActionRecorder(cluster, this.waits, (id, record) =>
      this.change(cluster.nowUs, 'actions', String(id), record, 0),
    );
    this.trips = new TripTracker(cluster, this.actions);
    if (isFleet(cluster.topology))
      this.largeCluster = new (largeClusterModule.get().LargeClusterObserver)(cluster, this.keys, (key, object) =>
        this.change(cluster.nowUs, 'objects', key, object && this.recordOf(key, object), this.writing),
      );
    cluster.engine.trace.onSpan = (span) => {
      this.readings.loads.sample(cluster.nowUs);
      this.onSpan(span);
      if (!explains) return;
      this.actions.onSpan(span);
      this.trips.onSpan(span);
    };
    if (explains && !this.largeCluster) cluster.engine.onExchange = (span, body) => this.trips.onExchange(span, body);
    cluster.engine.onTouch = (actor) => this.onTouch(actor);
    cluster.engine.onReport = (actor, read) =>
      this.largeCluster?.sends(actor) !== false && this.readings.receive(read(), cluster.nowUs);
    if (explains) cluster.onNodeCommand = (fault, target) => this.actions.beforeFault(fault, target);
    cluster.onFault = () => {
      this.readFaults();
      this.actions.afterFault();
    };
    cluster.onOutput = (record) => this.onOutput(record);
    cluster.assembly.visits.onSecond = (tally) => this.onTally(tally);
    for (const actor of cluster.assembly.actors.values()) this.touch(actor);
    this.readFaults();
    this.unhook = cluster.onCommit((event, span, nowUs) => this.onCommit(event, span, nowUs));
  }

  /** Returns everything since the previous call. The first call returns the whole cluster. */
  take(): Observation {
    this.readActors();
    const fleet = this.largeCluster?.take();
    const trips = this.trips.take();
    const { marks, bookmarks, output, tallies } = this;
    this.marks = [];
    this.bookmarks = [];
    this.output = [];
    if (tallies.length > 0) this.tallies = [];
    return {
      ...this.changes.take(),
      ...this.messages.take(),
      marks: marks.slice(-MAX_MARKS),
      bookmarks: bookmarks.slice(-MAX_BOOKMARKS),
      output,
      ...(tallies.length > 0 ? { tallies: tallies.slice(-MAX_TALLIES) } : {}),
      ...(trips.length > 0 ? { trips } : {}),
      ...(fleet ? { fleet: [fleet] } : {}),
    };
  }

  /** Call this before executing the command at `index` in the log. */
  onCommand(index: number, traits: CommandTraits = {}): void {
    this.actions.onCommand(traits);
    this.relevance.onCommand(index, traits.isInput);
    this.highlights.onCommand();
    this.trips.onCommand();
    this.noteInterest();
  }

  /** Sets which objects of a large cluster are sent in full. Smaller clusters send all of them. */
  look(keys: DetailKeys): void {
    this.writing = 0;
    for (const actor of this.largeCluster?.look(keys) ?? []) {
      if (this.largeCluster!.sends(actor)) this.touched.add(actor);
      else this.change(this.cluster.nowUs, 'actors', actor.id, null, 0);
    }
  }

  /** Returns a large cluster's current pods and nodes, for a page that connects later. */
  wholeFleet(): readonly FleetBlock[] | undefined {
    return this.largeCluster && [this.largeCluster.whole()];
  }

  /** The messages in flight, without background traffic. */
  inFlight(): Iterable<MessageSpan> {
    return this.messages.inFlight();
  }

  /**
   * Discards what was collected, because the page already has a new branch's history. Processes are sent again, since
   * the replay sampled their state at different times.
   */
  reset(): void {
    this.changes.clear();
    this.messages.clear();
    this.trips.take();
    this.marks = [];
    this.bookmarks = [];
    this.output = [];
    this.tallies = [];
    this.largeCluster?.forget();
    for (const actor of this.cluster.assembly.actors.values()) this.touch(actor);
  }

  /** Stops observing, so that the cluster can be garbage collected. */
  detach(): void {
    this.unhook();
    this.cluster.engine.trace.onSpan = undefined;
    this.cluster.engine.onExchange = undefined;
    this.cluster.engine.onTouch = undefined;
    this.cluster.engine.onReport = undefined;
    this.cluster.onFault = undefined;
    this.cluster.onNodeCommand = undefined;
    this.cluster.onOutput = undefined;
    this.cluster.assembly.visits.onSecond = undefined;
  }

  /** Records the processes' current state. A long replay calls this at intervals, so that the user can look back. */
  sample(): void {
    this.readActors();
  }

  /** A start, exit or freeze is recorded at once. Other changes to a process are only sampled. */
  private onTouch(actor: Actor): void {
    if (measuring.has(actor.component)) return this.readActor(actor);
    this.actions.onProcess(actor);
    this.touch(actor);
    if (this.states.get(actor) === actor.state || !this.touched.has(actor)) return;
    this.states.set(actor, actor.state);
    this.readActor(actor);
  }

  private touch(actor: Actor): void {
    if (this.largeCluster?.sends(actor) !== false) this.touched.add(actor);
  }

  private onCommit(event: EtcdEvent, span: number, nowUs: number): void {
    const found = this.keys.fromEtcd(event.kv.key);
    if (!found) return;
    this.writing = span;
    const object = event.type === 'put' ? (event.kv.value as KubeObject) : null;
    if (found.resource === 'secrets') {
      const name = found.key.slice('secrets/'.length);
      this.secrets.add(name);
      if (object && !isGenerated(this.cluster, object)) this.usersSecrets.add(name);
    }
    if (!object) this.readings.forget(found.key);
    else if (found.resource === 'events') this.highlights.onEvent(object, nowUs);
    this.waits.onCommit(found.key, object ?? undefined, nowUs);
    this.pendingWork.onCommit(found.resource, found.key, object, event.kv.version === 1, nowUs);
    const write = withFields(found, { object, before: (event.previous?.value ?? null) as KubeObject | null, span });
    if (this.explains) {
      this.actions.onCommit(write);
      this.trips.onCommit(write);
    }
    if (this.largeCluster) return this.largeCluster.onWrite(found.key, found.resource, object);
    if (found.resource === 'pods') this.slots.onCommit(found.key, object);
    const after = object && this.recordOf(found.key, object);
    const change = { atUs: nowUs, table: 'objects', key: found.key, after, span } as const;
    this.changes.add(withAuthor(this.cluster.engine, change), event.kv.version === 1);
  }

  private recordOf(key: string, object: KubeObject): ObjectRecord {
    const resource = key.slice(0, key.indexOf('/'));
    if (resource === 'pods') return recordOf(resource, object, { evictedAtUs: this.waits.evictionOf(key) });
    return recordOf(resource, object, isBuiltIn(resource) ? {} : { definition: this.definitionOf(resource, object) });
  }

  /** Returns a custom resource's definition, or undefined if it has been deleted. */
  private definitionOf(resource: string, { apiVersion }: KubeObject): Definition | undefined {
    const group = apiVersion.slice(0, apiVersion.indexOf('/'));
    const name = resource.endsWith(`.${group}`) ? resource : `${resource}.${group}`;
    return this.cluster.object(`customresourcedefinitions/${name}`) as Definition | undefined;
  }

  /**
   * A scheduled or canceled eviction isn't stored in any object, so the pod is sent again when the controller decides.
   */
  private onReason(span: MarkSpan): void {
    const { about } = span;
    const before = this.waits.evictionOf(about);
    this.waits.onReason(span);
    if (this.waits.evictionOf(about) === before) return;
    this.writing = span.id;
    const object = this.cluster.object(about);
    if (this.largeCluster) this.largeCluster.resend(about);
    else if (object && object.metadata.deletionTimestamp === undefined)
      this.change(span.atUs, 'objects', about, this.recordOf(about, object), span.id);
  }

  private onSpan(span: Span): void {
    if (isMessage(span)) {
      this.relevance.onMessage(span);
      const matters = this.relevance.matters(span);
      if (matters) this.noteInterest();
      this.highlights.onMessage(span, matters);
      return this.messages.add(span, this.actions.hasActed || !this.explains);
    }
    if (span.kind === 'why') {
      if (this.relevance.reasonMatters(span)) this.noteInterest();
      this.onReason(span);
    }
    this.highlights.onMark(span);
    this.marks.push(span);
    if (this.marks.length >= 2 * MAX_MARKS) this.marks = this.marks.slice(-MAX_MARKS);
    const bookmark = bookmarkFor(span);
    if (bookmark) this.bookmarks.push(bookmark);
    if (this.bookmarks.length >= 2 * MAX_BOOKMARKS) this.bookmarks = this.bookmarks.slice(-MAX_BOOKMARKS);
  }

  /** Programs print line by line, so output from the same instant is merged. */
  private onOutput(record: OutputRecord): void {
    const last = this.output.at(-1);
    const joins =
      last !== undefined &&
      last.kind === record.kind &&
      last.terminal === record.terminal &&
      last.atUs === record.atUs &&
      (record.kind === 'stdout' || record.kind === 'stderr');
    if (joins) this.output[this.output.length - 1] = { ...last, text: last.text + record.text };
    else this.output.push(record);
    if (this.output.length >= 2 * MAX_OUTPUT) this.output = trimOutput(this.output, MAX_OUTPUT);
  }

  private onTally(tally: TallyRecord): void {
    this.highlights.onTally(tally);
    this.actions.onTally(tally);
    this.tallies.push(tally);
    if (this.tallies.length >= 2 * MAX_TALLIES) this.tallies = this.tallies.slice(-MAX_TALLIES);
  }

  private noteInterest(): void {
    this.interesting++;
    this.lastInterestingUs = this.cluster.nowUs;
  }

  private readActor(actor: Actor, atUs = this.cluster.nowUs): void {
    // The page doesn't show a component that isn't installed. If it ran before, the page has a record to delete.
    if (this.cluster.assembly.kubeadmComponents?.isAbsent(actor))
      return void (actor.starts > 0 && this.change(atUs, 'actors', actor.id, null, 0));
    const record = actorRecordOf(this.cluster, actor);
    if (record.timings && inspectionOf(record, 'kube-controller-manager')?.leader)
      this.waits.useGracePeriod({ ...this.cluster.topology.timings, ...record.timings }.nodeMonitorGracePeriodMs);
    this.change(atUs, 'actors', actor.id, record, 0);
  }

  private readActors(): void {
    for (const actor of this.touched) this.readActor(actor);
    this.touched.clear();
  }

  private readFaults(): void {
    const { nowUs, engine } = this.cluster;
    for (const [name, record] of this.faults.machines()) {
      if (!record) {
        this.forget(name);
        continue;
      }
      for (const actor of this.cluster.assembly.hosts.get(name)!.actors)
        if (actor.component === 'kubelet') this.touch(actor);
      if (record.role !== 'outside') this.largeCluster?.onPower(name, record.zone, record.powered);
      this.change(nowUs, 'machines', name, record, engine.span);
    }
    for (const [key, record] of this.faults.links()) this.change(nowUs, 'links', key, record, engine.span);
  }

  /** Removes a deleted machine and its processes from the page. */
  private forget(name: string): void {
    const { nowUs, engine } = this.cluster;
    for (const actor of [...this.states.keys()].filter(({ machine }) => machine.name === name)) {
      this.states.delete(actor);
      this.touched.delete(actor);
      this.change(nowUs, 'actors', actor.id, null, engine.span);
    }
    this.change(nowUs, 'machines', name, null, engine.span);
  }

  private change(atUs: number, table: WireChange['table'], key: string, after: TableRecord | null, span: number): void {
    if (table === 'readings') this.actions.onReading(key, after as Reading | null);
    if (table === 'readings' && after) this.highlights.onReading(after as Reading, atUs);
    this.changes.add({ atUs, table, key, after, span });
  }
}

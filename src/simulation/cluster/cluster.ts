import type { FaultType, SimulationCommand } from '../../protocol/commands/commands.ts';
import type { OutputRecord } from '../../protocol/records/records.ts';
import { CURRENT_REVISION } from '../../protocol/sessions/revision.ts';
import type { Naming } from '../../protocol/sessions/session-file.ts';
import type { NodeSpec, Topology } from '../../protocol/scenarios/topology.ts';
import { canonicalJson } from '../apimachinery/equality.ts';
import { fnv1a32 } from '../apimachinery/hash.ts';
import type { KubeObject } from '../apimachinery/meta.ts';
import { CommitFollower, type CommitListener, EtcdDisk, type MvccStore } from '../components/etcd/index.ts';
import type { KeyValue } from '../contracts/etcd.ts';
import { leniencyOf } from '../contracts/leniency.ts';
import { type Actor, Engine } from '../engine/index.ts';
import { type Release, releaseOf } from '../versions/index.ts';
import { withoutLaterChanges, withoutLaterGates } from './assembly/later-features.ts';
import { ApiCalls } from './commands/api-calls.ts';
import { assemble, type Assembly } from './assembly/assembly.ts';
import type { LazyModule } from '../loading/lazy-module.ts';
import { restoreModule } from './restore/lazy.ts';
import { terminalsModule } from './terminal/lazy.ts';
import { connectNodeGroup } from './assembly/node-group.ts';
import { Origins } from './trace/origins.ts';
import { perform, type ResultListener } from './commands/perform.ts';
import { Keys } from './observe/keys.ts';
import { networkSettings } from './assembly/settings.ts';
import { Supervisor } from './assembly/supervisor.ts';
import { scheduleFaults } from './commands/scheduled-faults.ts';
import type { Terminals } from './terminal/terminals.ts';

export interface ClusterOptions {
  readonly seed: string;
  /** Defaults to `asked`. */
  readonly naming?: Naming;
  /** The revision of the simulation's rules. Defaults to the current one. */
  readonly revision?: number;
  readonly topology: Topology;
  /** Freezes shared objects, so that a mutation throws. For tests and development. */
  readonly freeze?: boolean;
  readonly traceCapacity?: number;
}

const storeOf = ({ machine }: Actor): MvccStore => EtcdDisk.of(machine).store;

/** Reads the keys below a prefix that ends in `/`. The range ends at `0`, which is the character after `/`. */
const readBelow = (store: MvccStore, prefix: string, revision = store.revision): readonly KeyValue[] =>
  store.rangeAt({ key: prefix, rangeEnd: `${prefix.slice(0, -1)}0` }, revision).kvs;

export type { ResultListener };

/**
 * A whole cluster on a virtual clock. All methods are synchronous, and time advances only in `runUntil`. A run is a
 * pure function of the seed, the topology and the timestamped commands.
 */
export class Cluster {
  readonly engine: Engine;
  readonly assembly: Assembly;
  readonly supervisor: Supervisor;
  readonly topology: Topology;
  /** The API requests that a host has received over HTTP. */
  readonly calls: ApiCalls;
  readonly origins: Origins;
  /** Called after a fault, so that the observer reads the machines' power and the links again. */
  onFault: (() => void) | undefined;
  /** Called before a command on a node, such as `systemctl stop`, has the effect of a fault. */
  onNodeCommand: ((fault: FaultType, target: string) => void) | undefined;
  /** Receives the terminals' output, in order. */
  onOutput: ((record: OutputRecord) => void) | undefined;
  private openTerminals: Terminals | undefined;
  private readonly followers = new Set<CommitFollower>();
  private readonly keys = new Keys();
  /** The fraction of `topology.running` that has been restored, in [0, 1]. */
  private restored = 0;

  private constructor(options: ClusterOptions) {
    const { seed, naming, revision = CURRENT_REVISION, topology, freeze, traceCapacity } = options;
    this.topology = topology;
    const [network, release] = [networkSettings(topology.timings), releaseOf(topology.kubernetesVersion)];
    // Up to revision 8, a storm had the earlier CPU accounting. It keeps that, and so its score.
    const leniency = { ...leniencyOf(revision), ...(topology.storm && revision <= 8 && { ignoresCgroups: true }) };
    const adapt = leniency.lacksLaterGates ? withoutLaterGates : withoutLaterChanges;
    const adaptRelease = leniency.lacksLaterChanges ? adapt : undefined;
    this.engine = new Engine({ seed, naming, freeze, traceCapacity, network, release, adaptRelease, leniency });
    this.assembly = assemble(this.engine, topology);
    this.calls = new ApiCalls(this.assembly);
    this.origins = new Origins(this.engine);
    this.supervisor = new Supervisor(this.engine, topology.hollow ?? false, this.assembly.kubeadmComponents);
    this.onCommit(({ kv }) => this.assembly.students.onWrite(kv));
    if (topology.autoscaler) connectNodeGroup(this);
  }

  get release(): Release {
    return this.assembly.apiserver.release;
  }

  /** Builds the cluster and schedules its boot. At time 0, every machine has power and no process is running. */
  static create(options: ClusterOptions): Cluster {
    const cluster = new Cluster(options);
    cluster.startAll();
    if (cluster.topology.storm) scheduleFaults(cluster, cluster.topology.storm);
    return cluster;
  }

  get nowUs(): number {
    return this.engine.nowUs;
  }

  get hasBusyTerminal(): boolean {
    return this.openTerminals?.needsTime ?? false;
  }

  /** Needs `terminalsModule`. */
  get terminals(): Terminals {
    return (this.openTerminals ??= new (terminalsModule.get().Terminals)({
      ...this.assembly,
      origins: this.origins,
      cluster: () => this,
      onOutput: (record) => this.onOutput?.(record),
    }));
  }

  /** etcd's store, for reading only. With several members, it's the one with the highest revision. */
  get store(): MvccStore {
    const [first, ...others] = this.assembly.etcdMembers;
    if (others.length === 0) return storeOf(first);
    return others
      .map(storeOf)
      .reduce((newest, store) => (store.revision > newest.revision ? store : newest), storeOf(first));
  }

  /**
   * Calls `listener` once for each commit, in order, when the first member applies it. Returns a function that
   * unsubscribes.
   */
  onCommit(listener: CommitListener): () => void {
    const follower = new CommitFollower(this.assembly.etcdMembers.map(storeOf), listener);
    this.followers.add(follower);
    return () => {
      this.followers.delete(follower);
      follower.end();
    };
  }

  /**
   * Adds a worker and powers it on. A bare machine may become an etcd member later, so its commits are followed too.
   */
  join(node: NodeSpec): void {
    const host = this.assembly.join(node);
    if (this.assembly.kubeadmComponents) for (const follower of this.followers) follower.add(storeOf(host.actors[0]));
    this.supervisor.join(host);
    if (this.topology.minikube) terminalsModule.get().minikubeOf(this)!.join(host);
  }

  runUntil(untilUs: number, maxEvents?: number, stop?: () => boolean): boolean {
    return this.engine.runUntil(untilUs, maxEvents, stop);
  }

  /**
   * Executes a command now, after the events that are already due. `onResult` is called when the command finishes in
   * virtual time. Errors such as an unknown target or an invalid manifest are results too.
   */
  execute(command: SimulationCommand, onResult: ResultListener = () => {}): void {
    this.engine.runUntil(this.engine.nowUs);
    perform(this, command, onResult);
    // Commands that take no time, such as `ls`, must finish even while the clock is paused.
    if ('terminal' in command) this.engine.runUntil(this.engine.nowUs);
  }

  /** Returns the actor with this ID, or the only actor with this component name. */
  findActor(name: string): Actor | undefined {
    const byId = this.assembly.actors.get(name);
    if (byId) return byId;
    const { actors, kubeadmComponents } = this.assembly;
    const found = [...actors.values()].filter(
      (actor) => actor.component === name && !kubeadmComponents?.isAbsent(actor),
    );
    return found.length === 1 ? found[0] : undefined;
  }

  /** Returns the object that etcd has under a key such as `pods/default/web`. */
  object(key: string): KubeObject | undefined {
    const etcdKey = this.keys.toEtcd(key) ?? this.learned().toEtcd(key);
    return etcdKey === undefined ? undefined : (this.store.get(etcdKey)?.value as KubeObject | undefined);
  }

  /** Registers every CustomResourceDefinition with `keys`, and returns `keys`. */
  private learned(): Keys {
    for (const { spec } of this.objects('customresourcedefinitions'))
      this.keys.fromEtcd(`/registry/${spec?.group}/${spec?.names?.plural}/`);
    return this.keys;
  }

  /** Returns the objects that etcd has of one resource, or of all, ordered by key. For tests, exports and snapshots. */
  objects(resource?: string, revision?: number): KubeObject[] {
    const prefix =
      resource === undefined
        ? '/registry/'
        : (this.keys.toEtcd(`${resource}/`) ?? this.learned().toEtcd(`${resource}/`));
    if (prefix === undefined) return [];
    return readBelow(this.store, prefix, revision)
      .filter((kv) => resource === undefined || this.keys.resourceOf(kv.key) === resource)
      .map((kv) => kv.value as KubeObject);
  }

  /** Returns a hash of the trace so far, and one of etcd's current contents. */
  hash(): { trace: string; state: string } {
    return { trace: this.engine.trace.hash, state: this.stateHash() };
  }

  /** Returns a hash of etcd's contents at a revision, which must not have been compacted. */
  stateHash(revision = this.store.revision): string {
    let state = 0;
    for (const kv of readBelow(this.store, '/registry/', revision))
      state = fnv1a32(`${state}${kv.key}${kv.modRevision}${canonicalJson(kv.value)}`);
    return state.toString(16).padStart(8, '0');
  }

  /**
   * Whether `topology.running` is still being restored. Until then, each event takes several milliseconds of real time.
   */
  get isRestoring(): boolean {
    return this.restored < 1;
  }

  /** The progress of startup, in [0, 1]. It covers restoring `topology.running` and then booting the machines. */
  get begun(): number {
    const { switchedOn } = this.supervisor;
    const on = switchedOn / this.assembly.hosts.size;
    return this.topology.running === undefined ? on : (this.restored + 2 * on) / 3;
  }

  private startAll(): void {
    const { engine, topology, assembly } = this;
    const start = (): void => {
      this.restored = 1;
      this.supervisor.bootAll(assembly.hosts.values());
      if (topology.minikube) engine.after(0, () => void terminalsModule.get().minikubeOf(this)!.start());
    };
    if (topology.running === undefined) return start();
    let restoring: Generator<number | LazyModule> | undefined;
    // Each event restores one batch, so that a host can stop between batches.
    const goOn = (): void => {
      restoring ??= restoreModule.get().restore(engine, assembly, topology);
      const { done, value } = restoring.next();
      if (done) return start();
      if (typeof value !== 'number') return engine.hold(value, goOn);
      this.restored = value;
      engine.after(0, goOn);
    };
    engine.after(0, goOn);
  }
}

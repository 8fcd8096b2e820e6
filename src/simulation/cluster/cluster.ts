import type { SimulationCommand } from '../../protocol/commands.ts';
import type { OutputRecord } from '../../protocol/records.ts';
import type { Naming } from '../../protocol/session-file.ts';
import type { NodeSpec, Topology } from '../../protocol/topology.ts';
import { canonicalJson } from '../apimachinery/equality.ts';
import { fnv1a32 } from '../apimachinery/hash.ts';
import type { KubeObject } from '../apimachinery/meta.ts';
import { CommitFollower, type CommitListener, EtcdDisk, type MvccStore } from '../components/etcd/index.ts';
import type { KeyValue } from '../contracts/etcd.ts';
import { type Actor, Engine } from '../engine/index.ts';
import { ApiCalls } from './commands/api-calls.ts';
import { assemble, type Assembly } from './assembly/assembly.ts';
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
  /** Default `asked`. */
  readonly naming?: Naming;
  readonly topology: Topology;
  /** Freeze what is shared, so that a mutation throws. For tests and development. */
  readonly freeze?: boolean;
  readonly traceCapacity?: number;
}

const storeOf = ({ machine }: Actor): MvccStore => EtcdDisk.of(machine).store;

/** Everything below a prefix that ends in a slash: the range ends with the character behind the slash. */
const readBelow = (store: MvccStore, prefix: string, revision = store.revision): readonly KeyValue[] =>
  store.rangeAt({ key: prefix, rangeEnd: `${prefix.slice(0, -1)}0` }, revision).kvs;

export type { ResultListener };

/**
 * A whole cluster on a virtual clock: the façade that hosts drive. Synchronous; time moves only by `runUntil` and `step`.
 * A run is a pure function of seed, topology and the commands with their instants.
 */
export class Cluster {
  readonly engine: Engine;
  readonly assembly: Assembly;
  readonly supervisor: Supervisor;
  readonly topology: Topology;
  /** Requests that come from outside, over a host's HTTP. */
  readonly calls: ApiCalls;
  readonly origins: Origins;
  /** Called after a fault was carried out; the observer reads power and links anew. */
  onFault: (() => void) | undefined;
  /** Receives what terminals show, in order. */
  onOutput: ((record: OutputRecord) => void) | undefined;
  private openTerminals: Terminals | undefined;
  private readonly followers = new Set<CommitFollower>();
  private readonly keys = new Keys();
  /** How much of what ran before is there, in [0, 1]. */
  private restored = 0;

  private constructor(options: ClusterOptions) {
    const { seed, naming, topology, freeze, traceCapacity } = options;
    this.topology = topology;
    this.engine = new Engine({ seed, naming, freeze, traceCapacity, network: networkSettings(topology.timings) });
    this.assembly = assemble(this.engine, topology);
    this.calls = new ApiCalls(this.assembly);
    this.origins = new Origins(this.engine);
    this.supervisor = new Supervisor(this.engine, topology.hollow ?? false, this.assembly.kubeadmComponents);
    this.onCommit(({ kv }) => this.assembly.students.onWrite(kv));
    if (topology.autoscaler) connectNodeGroup(this);
  }

  /** Builds the cluster and puts its first starts into the queue: at time 0 everything has power and nothing runs. */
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
    return this.openTerminals?.isBusy ?? false;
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

  /** What etcd has on its disk, for reading only; of several members the one that has most. */
  get store(): MvccStore {
    const [first, ...others] = this.assembly.etcdMembers;
    if (others.length === 0) return storeOf(first);
    return others
      .map(storeOf)
      .reduce((newest, store) => (store.revision > newest.revision ? store : newest), storeOf(first));
  }

  /** Calls `listener` once at every commit, in order, whichever member applies it first. The answer takes it away again. */
  onCommit(listener: CommitListener): () => void {
    const follower = new CommitFollower(this.assembly.etcdMembers.map(storeOf), listener);
    this.followers.add(follower);
    return () => {
      this.followers.delete(follower);
      follower.end();
    };
  }

  /** A machine came later. On bare machines it may become a member of etcd. */
  join(node: NodeSpec): void {
    const host = this.assembly.join(node);
    if (this.topology.bare) for (const follower of this.followers) follower.add(storeOf(host.actors[0]));
    this.supervisor.join(host);
  }

  runUntil(untilUs: number, maxEvents?: number, stop?: () => boolean): boolean {
    return this.engine.runUntil(untilUs, maxEvents, stop);
  }

  /**
   * Carries a command out now, after everything that is due at this instant; the answer comes in virtual time. Refusals
   * (an unknown target, a broken manifest) come as results too.
   */
  execute(command: SimulationCommand, onResult: ResultListener = () => {}): void {
    this.engine.runUntil(this.engine.nowUs);
    perform(this, command, onResult);
    // What takes no time, such as `ls`, is done at once, even while the clock stands still.
    if ('terminal' in command) this.engine.runUntil(this.engine.nowUs);
  }

  /** The actor of that id, or the only one with that component name. */
  findActor(name: string): Actor | undefined {
    const byId = this.assembly.actors.get(name);
    if (byId) return byId;
    const { actors, kubeadmComponents } = this.assembly;
    const found = [...actors.values()].filter(
      (actor) => actor.component === name && !kubeadmComponents?.isAbsent(actor),
    );
    return found.length === 1 ? found[0] : undefined;
  }

  /** The object of that key (`pods/default/web`) as etcd has it now. */
  object(key: string): KubeObject | undefined {
    const etcdKey = this.keys.toEtcd(key) ?? this.learned().toEtcd(key);
    return etcdKey === undefined ? undefined : (this.store.get(etcdKey)?.value as KubeObject | undefined);
  }

  /** The keys, once they have heard of every definition. */
  private learned(): Keys {
    for (const { spec } of this.objects('customresourcedefinitions'))
      this.keys.fromEtcd(`/registry/${spec?.group}/${spec?.names?.plural}/`);
    return this.keys;
  }

  /** All objects of a resource as etcd has them, by key. For tests, exports and snapshots. */
  objects(resource?: string): KubeObject[] {
    const prefix =
      resource === undefined
        ? '/registry/'
        : (this.keys.toEtcd(`${resource}/`) ?? this.learned().toEtcd(`${resource}/`));
    if (prefix === undefined) return [];
    return readBelow(this.store, prefix)
      .filter((kv) => resource === undefined || this.keys.resourceOf(kv.key) === resource)
      .map((kv) => kv.value as KubeObject);
  }

  /** A digest of everything said so far, and one of everything stored now. */
  hash(): { trace: string; state: string } {
    return { trace: this.engine.trace.hash, state: this.stateHash() };
  }

  /** A digest of everything stored at a revision that is not compacted. */
  stateHash(revision = this.store.revision): string {
    let state = 0;
    for (const kv of readBelow(this.store, '/registry/', revision))
      state = fnv1a32(`${state}${kv.key}${kv.modRevision}${canonicalJson(kv.value)}`);
    return state.toString(16).padStart(8, '0');
  }

  /** True while what ran before the session is put in its place: then every event is a piece of work of some milliseconds. */
  get isRestoring(): boolean {
    return this.restored < 1;
  }

  /** How much of the beginning is done, in [0, 1]: first what ran before is put in its place, then machine after machine is switched on. */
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
    };
    if (topology.running === undefined) return start();
    let restoring: Generator<number, void, void> | undefined;
    // A piece per event, so that a host can stop between them.
    const goOn = (): void => {
      restoring ??= restoreModule.get().restore(engine, assembly, topology);
      const { done, value } = restoring.next();
      if (done) return start();
      this.restored = value;
      engine.after(0, goOn);
    };
    engine.after(0, goOn);
  }
}

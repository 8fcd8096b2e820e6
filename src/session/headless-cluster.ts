import type { Divergence } from '../protocol/sessions/differences.ts';
import type { CommandResult, SessionFile, SimulationCommand, Topology } from '../protocol/index.ts';
import type { KubeObject, NodeObject, PodObject } from '../simulation/cluster/objects.ts';
import { Keys } from '../simulation/cluster/observe/keys.ts';
import type { Observation } from '../simulation/cluster/observe/observer.ts';
import { type Observing, RunningSession } from '../simulation/cluster/running-session.ts';
import type { Pace } from './pace/pace.ts';
import { play } from './pace/stride.ts';

/** A command that was started. `result` is set when it ends. */
export interface Call {
  result?: CommandResult;
}

export interface Machine {
  readonly name: string;
  readonly zone: string;
  readonly isWorker: boolean;
  readonly isPowered: boolean;
}

/** `object` is undefined after a deletion. */
type ChangeListener<T = KubeObject> = (key: string, object: T | undefined) => void;

/**
 * A running cluster without a page. Its virtual clock moves only when a method says so. Import `preload.ts` first,
 * because it can't wait for the simulation's lazy modules.
 */
export class HeadlessCluster {
  /** The results of the session's own commands, as far as they have ended. */
  readonly replayed = new Map<SimulationCommand, CommandResult>();
  private readonly run: RunningSession;
  private readonly listeners = new Map<string, ChangeListener[]>();

  /** Replays a session up to its playhead. `observe` enables `takeRecords`, which makes the cluster slower. */
  constructor(session: SessionFile, { observe = false }: { readonly observe?: Observing } = {}) {
    this.run = new RunningSession(session, { observe });
    this.run.onReplayed = (command, result) => void this.replayed.set(command, result);
    for (const _ of this.run.replay(session.commands, session.playheadUs));
  }

  get nowUs(): number {
    return this.run.cluster.nowUs;
  }

  get topology(): Topology {
    return this.run.cluster.topology;
  }

  /** The session that reproduces this cluster. */
  get session(): SessionFile {
    return this.run.session();
  }

  /** How the replay differed from the session that was saved, if it did. */
  get divergence(): Divergence | undefined {
    return this.run.divergence;
  }

  /** The session with a hash of the cluster's state, which lets a later replay notice that it differs. */
  signedSession(): SessionFile {
    return this.run.signed();
  }

  /** Starts a command, which takes effect as time passes, and adds it to the session. */
  execute(command: SimulationCommand): Call {
    const call: Call = {};
    this.run.execute(command, (result) => (call.result = result));
    return call;
  }

  /** Like `execute`, for a command from a log. The objects in it get this cluster's generated values. */
  executeLogged(command: SimulationCommand): Call {
    const call: Call = {};
    this.run.executeLogged(command, (result) => (call.result = result));
    return call;
  }

  /** Runs until the call ends, but for at most `limitUs`. Returns undefined if it hasn't ended. */
  finish(call: Call, limitUs: number): CommandResult | undefined {
    const { cluster } = this.run;
    if (!call.result) cluster.runUntil(this.nowUs + limitUs, undefined, () => call.result !== undefined);
    // A replay runs all events of an instant before it stops, so this cluster must too.
    cluster.runUntil(this.nowUs);
    return call.result;
  }

  advance(us: number): void {
    for (const _ of this.run.replay([], this.nowUs + us));
  }

  /** Runs as far as a page's worker would in one frame of `elapsedMs` at this pace. Requires `observe: true`. */
  playFrame(pace: Pace, elapsedMs: number): void {
    play(this.run, pace, elapsedMs, () => false);
  }

  /** Does nothing if that time has passed. */
  advanceTo(us: number): void {
    this.advance(us - this.nowUs);
  }

  /** The object with a key such as `pods/default/web`, as etcd has it now. */
  object(key: string): KubeObject | undefined {
    return this.run.cluster.object(key);
  }

  /** All objects of a resource such as `deployments`, sorted by key. */
  objects(resource: string): KubeObject[] {
    return this.run.cluster.objects(resource);
  }

  pods(): PodObject[] {
    return this.objects('pods') as PodObject[];
  }

  nodes(): NodeObject[] {
    return this.objects('nodes') as NodeObject[];
  }

  /** All machines, including those that aren't nodes. */
  machines(): Machine[] {
    return [...this.run.cluster.assembly.hosts.values()].map(({ role, machine: { name, zone, powered } }) => ({
      name,
      zone,
      isWorker: role === 'worker',
      isPowered: powered,
    }));
  }

  /** Whether the node's machine has no power or no longer exists. */
  isDown(node: string | undefined): boolean {
    return node !== undefined && this.run.cluster.assembly.hosts.get(node)?.machine.powered !== true;
  }

  /** The internal state that a process such as `users/traffic` shows. */
  inspect(process: string): unknown {
    return this.run.cluster.findActor(process)?.inspect?.();
  }

  /** What a process answers about a topic, as for the page's `details` question. */
  details(process: string, topic: string): unknown {
    return this.run.cluster.findActor(process)?.details?.(topic);
  }

  /** The files on the user's machine. */
  files(): readonly { readonly path: string; readonly text: string }[] {
    return this.run.cluster.terminals.of(undefined).home.all();
  }

  /** Digests of all messages so far and of the stored objects. */
  hash(): { readonly trace: string; readonly state: string } {
    return this.run.cluster.hash();
  }

  /** Calls the listener after each later write to the resource, with a key such as `pods/default/web`. */
  watch<T = KubeObject>(resource: string, listener: ChangeListener<T>): void {
    if (this.listeners.size === 0) this.followCommits();
    this.listeners.set(resource, [...(this.listeners.get(resource) ?? []), listener as ChangeListener]);
  }

  /** The records that a page would have received since the last call. Requires `observe`. */
  protected takeRecords(): Observation {
    return this.run.observer.take();
  }

  private followCommits(): void {
    const keys = new Keys();
    this.run.cluster.onCommit(({ type, kv }) => {
      const found = keys.fromEtcd(kv.key);
      for (const listener of (found && this.listeners.get(found.resource)) ?? [])
        listener(found!.key, type === 'put' ? (kv.value as KubeObject) : undefined);
    });
  }
}

import type { ApiCommand, CommandResult, SimulationCommand } from '../../protocol/commands/commands.ts';
import { isFleet } from '../../protocol/records/fleet.ts';
import { type Divergence, firstChangedExit } from '../../protocol/sessions/differences.ts';
import { CURRENT_REVISION } from '../../protocol/sessions/revision.ts';
import type { Arrival, LoggedCommand, Naming, SessionFile } from '../../protocol/sessions/session-file.ts';
import { SETTLED_US } from '../../protocol/sessions/fresh-session.ts';
import { givenBefore } from '../../protocol/presets/shop.ts';
import { thisEngine } from '../../protocol/sessions/engine.ts';
import { SimulationCrash } from '../engine/index.ts';
import type { ApiSink } from './commands/api-calls.ts';
import { Checkpoints } from './checkpoints.ts';
import { Cluster, type ClusterOptions, type ResultListener } from './cluster.ts';
import { mayContainCopy } from './copies/command-texts.ts';
import type { CopiedObjects } from './copies/copied-objects.ts';
import { copiesModule } from './copies/lazy.ts';
import { Observer } from './observe/observer.ts';
import { modulesForCommand, modulesForTopology } from './required-modules.ts';
import { largeClusterModule } from './observe/lazy.ts';

/** The most virtual time that a replay covers before it yields to its host. */
const SLICE_US = 1_000_000;
const SLICE_EVENTS = 2_000;
/** How many times a replay records the internal state of the processes, for looking back later. */
const SAMPLES = 60;
/** How many more times it does so, after slices in which something happened that wasn't background activity. */
const EVENTFUL_SAMPLES = 240;
/** While a large cluster starts, a single event can handle thousands of objects, so a replay yields more often. */
const STARTUP_SLICE_EVENTS = 50;

/** Estimated real time to start a cluster, for each node and for each pod that is already running. */
const BEGIN_NODE_MS = 4;
const BEGIN_POD_MS = 0.1;
/** Estimated real time to simulate one idle second: a fixed part, and a part for each node. */
const SECOND_MS = 1;
const SECOND_NODE_MS = 0.02;

/** The logged exit code of a command whose terminal was closed, as after SIGHUP. */
const HUNG_UP = 129;

/** Whether a run has an observer. With `state`, that leaves out action records and trips. */
export type Observing = boolean | 'state';

/**
 * A running session: a cluster, its observer, and the command log that reproduces both. It has no real clock, so a host
 * must advance it.
 */
export class RunningSession {
  readonly cluster: Cluster;
  /** An entry is replaced by one with an `exitCode` when its command ends in this run. */
  readonly log: LoggedCommand[] = [];
  /** The time of the saved checkpoint that this replay didn't match, or else of a command that ended differently. */
  astrayUs: number | undefined;
  /** How the replay differed at `astrayUs`. */
  divergence: Divergence | undefined;
  /** For a watchdog: called before and after each command is executed. */
  onCommand: ((command: SimulationCommand) => void) | undefined;
  onCommandDone: (() => void) | undefined;
  /** Called when a command of a replay ends. */
  onReplayed: ((command: SimulationCommand, result: CommandResult) => void) | undefined;
  /** Called when an entry of the log gets its exit code. */
  onExit: ((index: number, exitCode: number) => void) | undefined;
  private readonly checkpoints: Checkpoints;
  private readonly arrivesAt: Arrival | undefined;
  private readonly observing: Observing;
  private ownObserver: Observer | undefined;
  private copiedObjects: CopiedObjects | undefined;
  /** The index of the command that is closing a terminal right now. */
  private closing: number | undefined;
  private calls = 0;
  private eventfulSamples = 0;
  private sampledUs = 0;
  readonly naming: Naming;
  readonly revision: number;
  private readonly seed: string;

  constructor(
    session: Pick<SessionFile, 'seed' | 'topology' | 'arrivesAt'> & Partial<Pick<SessionFile, 'naming' | 'revision'>>,
    { observe = true, ...options }: Pick<ClusterOptions, 'freeze'> & { readonly observe?: Observing } = {},
  ) {
    const { seed, naming = 'asked', revision = CURRENT_REVISION, topology, arrivesAt } = session;
    this.seed = seed;
    this.naming = naming;
    this.revision = revision;
    this.cluster = Cluster.create({ seed, naming, revision, topology, ...options });
    this.checkpoints = new Checkpoints(this.cluster);
    this.arrivesAt = arrivesAt;
    this.observing = observe;
    if (largeClusterModule.ready || !isFleet(topology)) this.attachObserver();
  }

  /** A large cluster's observer needs `largeClusterModule`. If that's missing, `replay` attaches the observer. */
  private attachObserver(): void {
    if (this.observing) this.ownObserver ??= new Observer(this.cluster, this.observing === true);
  }

  /** Throws if the run was created with `observe: false`. */
  get observer(): Observer {
    if (!this.ownObserver) throw new Error('This run has no observer.');
    return this.ownObserver;
  }

  /** Needs `copiesModule`. */
  private get copies(): CopiedObjects {
    return (this.copiedObjects ??= new (copiesModule.get().CopiedObjects)(this.cluster));
  }

  /** Runs the events that are due. Returns false if they or the command need a module that isn't loaded yet. */
  prepare(command: SimulationCommand): boolean {
    const { cluster } = this;
    return cluster.runUntil(cluster.nowUs) && cluster.engine.require(modulesForCommand(command));
  }

  /** Completes an event that was waiting for a module, and those due with it. Returns false if it is still waiting. */
  finishHeldEvent(): boolean {
    const { cluster } = this;
    return !cluster.engine.isHeld || cluster.runUntil(cluster.nowUs);
  }

  /**
   * Executes a command at the current time and appends it to the log. Unless all modules are preloaded, `prepare` must
   * have returned true.
   */
  execute(command: SimulationCommand, onResult?: ResultListener): LoggedCommand {
    return this.perform(this.asLogged(command), () => command, onResult);
  }

  /** Returns a new command as `execute` would log it now. */
  asLogged(command: SimulationCommand): SimulationCommand {
    if (!mayContainCopy(command)) return command;
    this.cluster.runUntil(this.cluster.nowUs);
    return this.copies.recorded(command);
  }

  /** Like `execute`, for a command from a log. The objects in it get this run's generated values. */
  executeLogged(command: SimulationCommand, onResult?: ResultListener): LoggedCommand {
    return this.perform(command, () => (mayContainCopy(command) ? this.copies.replayed(command) : command), onResult);
  }

  private perform(
    command: SimulationCommand,
    executed: () => SimulationCommand,
    onResult?: ResultListener,
  ): LoggedCommand {
    if (command.type === 'api' && command.call > this.calls) this.calls = command.call;
    const { cluster } = this;
    const entry: LoggedCommand = { atUs: cluster.nowUs, command };
    // Events that were already due must not be attributed to this command.
    cluster.runUntil(entry.atUs);
    const index = this.log.push(entry) - 1;
    this.ownObserver?.onCommand(index, {
      isSetup: 'isSetup' in command || index < givenBefore({ commands: this.log, topology: cluster.topology }),
      isExperiment: 'experiment' in command,
      isInput:
        command.type === 'terminal'
          ? cluster.terminals.of(command.as).isReading(command.terminal)
          : command.type === 'input',
    });
    if (command.type === 'api')
      cluster.calls.onWriteStatus(command, (code) => this.recordExit(index, code > 0 && code < 400 ? 0 : 1));
    if (command.type === 'terminal' && command.close) this.closing = index;
    cluster.origins.track(index, command, () => {
      this.onCommand?.(command);
      cluster.execute(executed(), (result) => {
        this.recordExit(index, (this.closing ?? index) === index ? result.exitCode & 0xff : HUNG_UP);
        onResult?.(result);
      });
    });
    this.closing = undefined;
    this.onCommandDone?.();
    return entry;
  }

  private recordExit(index: number, exitCode: number): void {
    this.log[index] = { ...this.log[index]!, exitCode };
    this.onExit?.(index, exitCode);
  }

  /** Sends an external request to kube-apiserver. Returns the call number to pass to `hangUp`. */
  call(request: ApiCommand['request'], sink: ApiSink): number {
    const call = ++this.calls;
    this.cluster.calls.listen(call, sink);
    this.execute({ type: 'api', call, request });
    return call;
  }

  /** Reports that a call's client has disconnected. Nothing is logged if the call has already ended. */
  hangUp(call: number): void {
    if (this.cluster.calls.isOpen(call)) this.execute({ type: 'hang-up', call });
  }

  /**
   * Runs to `toUs`, executing each command at its time. It's a generator so that a host can show progress or cancel:
   * each step does a bounded amount of work and yields the fraction done. It makes no progress while it waits for a
   * module.
   */
  *replay(commands: readonly LoggedCommand[], toUs: number): Generator<number, void, void> {
    const { arrivesAt, cluster } = this;
    const firstIndex = this.log.length;
    while (!cluster.engine.require(modulesForTopology(cluster.topology))) yield 0;
    this.attachObserver();
    yield* this.followCopies(commands);
    let rest = commands.filter((entry) => entry.atUs <= toUs);
    if (arrivesAt !== undefined && cluster.nowUs < arrivesAt.atUs && arrivesAt.atUs <= toUs) {
      yield* this.carryOut(
        rest.filter((entry) => entry.atUs <= arrivesAt.atUs),
        arrivesAt.atUs,
        toUs,
      );
      rest = rest.filter((entry) => entry.atUs > arrivesAt.atUs);
      while (!cluster.runUntil(arrivesAt.atUs)) yield this.done(toUs);
      this.divergence = this.checkpoints.compare(arrivesAt);
      if (this.divergence) this.astrayUs = arrivesAt.atUs;
    }
    yield* this.carryOut(rest, toUs, toUs);
    this.compareExits(commands, firstIndex);
  }

  /** A log can be cut off before a command's end, so one that is still running counts only if the state differs too. */
  private compareExits(saved: readonly LoggedCommand[], firstIndex: number): void {
    const { divergence } = this;
    const found = firstChangedExit(saved, this.log.slice(firstIndex), { isComplete: divergence !== undefined });
    if (!found || divergence?.changedExit) return;
    const changedExit = { ...found, index: firstIndex + found.index };
    this.divergence = { differences: [], hasSummary: false, ...divergence, changedExit };
    this.astrayUs ??= found.atUs;
  }

  private *followCopies(log: readonly LoggedCommand[]): Generator<number, void, void> {
    const commands = log.map(({ command }) => command).filter((one) => !('copiedFrom' in one) && mayContainCopy(one));
    if (commands.length === 0) return;
    while (!this.cluster.engine.require([copiesModule])) yield 0;
    this.copies.follow(commands);
  }

  private *carryOut(commands: readonly LoggedCommand[], toUs: number, endUs: number): Generator<number, void, void> {
    for (const entry of commands) {
      yield* this.runTo(entry.atUs, endUs);
      while (!this.prepare(entry.command)) yield this.done(endUs);
      const { onReplayed } = this;
      this.executeLogged(entry.command, onReplayed && ((result) => onReplayed(entry.command, result)));
      while (!this.finishHeldEvent()) yield this.done(endUs);
    }
    yield* this.runTo(toUs, endUs);
  }

  /** Returns the session that reproduces this run up to now. */
  session(): SessionFile {
    const { topology, nowUs } = this.cluster;
    return {
      version: 1,
      seed: this.seed,
      naming: this.naming,
      revision: this.revision,
      topology,
      commands: [...this.log],
      playheadUs: nowUs,
      engine: thisEngine,
    };
  }

  /** Returns the session with a checkpoint, so that a replay can detect that it diverged. */
  signed(): SessionFile {
    return { ...this.session(), ...this.arrival() };
  }

  /** Returns the latest checkpoint. See `Checkpoints.last`. */
  arrival(): Pick<SessionFile, 'arrivesAt'> {
    const arrivesAt = this.checkpoints.last();
    return arrivesAt === undefined ? {} : { arrivesAt };
  }

  private *runTo(untilUs: number, endUs: number): Generator<number, void, void> {
    const { cluster } = this;
    while (cluster.nowUs < untilUs) {
      const sliceUs = cluster.nowUs + SLICE_US < untilUs ? cluster.nowUs + SLICE_US : untilUs;
      while (
        !cluster.runUntil(sliceUs, cluster.isRestoring ? 1 : cluster.begun < 1 ? STARTUP_SLICE_EVENTS : SLICE_EVENTS)
      )
        yield this.done(endUs);
      this.sample(endUs);
      yield this.done(endUs);
    }
  }

  /** The startup of a new session isn't sampled, because it happens before the user can do anything. */
  private sample(endUs: number): void {
    const { nowUs } = this.cluster;
    if (endUs <= SETTLED_US && this.log.length === 0) return;
    if (nowUs - this.sampledUs < endUs / SAMPLES) {
      const isEventful = this.log.length > 0 && (this.ownObserver?.lastInterestingUs ?? 0) >= this.sampledUs;
      if (!isEventful || this.eventfulSamples === EVENTFUL_SAMPLES) return;
      this.eventfulSamples++;
    }
    this.sampledUs = nowUs;
    this.ownObserver?.sample();
  }

  /**
   * Estimates the fraction of the work that is done. Virtual time alone wouldn't move while thousands of nodes start.
   */
  private done(endUs: number): number {
    const { nowUs, begun, topology } = this.cluster;
    const pods = (topology.running ?? []).reduce((sum, { replicas }) => sum + replicas, 0);
    const beginMs = topology.nodes.length * BEGIN_NODE_MS + pods * BEGIN_POD_MS;
    const restMs = (endUs / 1_000_000) * (SECOND_MS + topology.nodes.length * SECOND_NODE_MS);
    return (beginMs * begun + restMs * (nowUs / endUs)) / (beginMs + restMs);
  }
}

export { SimulationCrash };

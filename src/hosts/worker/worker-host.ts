import type {
  ClockCommand,
  Frame,
  Heartbeat,
  HostMessage,
  DetailKeys,
  Question,
  SessionFile,
  SimulationCommand,
  ViewerMessage,
} from '../../protocol/index.ts';
import { answerQuestion } from '../../simulation/cluster/answers.ts';
import { type LazyModule, modulesForQuestion } from '../../simulation/cluster/required-modules.ts';
import { RunningSession, SimulationCrash } from '../../simulation/cluster/running-session.ts';
import { Driver, forkOf, replayTold } from '../../session/pace/driver.ts';
import { Downloads } from './downloads.ts';
import { Heartbeats } from './heartbeats.ts';

/** What the host needs from its environment. */
interface WorkerHostOptions {
  post(message: HostMessage): void;
  /** Sends to the page's watchdog. */
  heartbeat?(heartbeat: Heartbeat): void;
  nowMs(): number;
  /** Freezes the simulation's shared objects so that a mutation throws. For development. */
  readonly freeze?: boolean;
  /** Calls back once, after about `delayMs`. With 0, calls back as soon as pending messages are handled. */
  later(callback: () => void, delayMs: number): void;
}

const TICK_MS = 8;
/**
 * After a turn of at most `LIGHT_MS`, the next one waits until the viewer acknowledges the last frame, or for
 * `SHOWN_WITHIN_MS`. This gives one turn per rendered frame, and none during rendering.
 */
const LIGHT_MS = 4;
const SHOWN_WITHIN_MS = 32;
/** While the clock stands and the viewer is up to date, turns only send the watchdog's heartbeats. */
const STANDING_MS = 200;
/** While nothing on the page moves with the virtual time, a turn for every browser frame would show nothing new. */
const UNEVENTFUL_MS = 66;
/**
 * Limits how long the worker goes without reading messages. Only it advances the clock, so it never has to catch up.
 */
const habits = { budgetMs: 10, advanceMs: 20, lateMs: 100, lagMs: 0 };

/** Connects a driver to the viewer. Handles the viewer's messages and sends one frame per acknowledgment. */
export class WorkerHost {
  private readonly driver: Driver;
  private readonly heartbeats: Heartbeats;
  private readonly downloads: Downloads;
  /** The modules that the clock is held for. */
  private readonly awaited = new Set<LazyModule>();
  /** Messages that wait, in order, until the run can take them. */
  private readonly inbox: ViewerMessage[] = [];
  private branch = 0;
  private seq = 0;
  private acked = 0;
  /** The first frame of the current run. */
  private firstSeq = 0;
  /** The session being started, kept for crash reports until it has a run. */
  private beginning: SessionFile | undefined;
  /** Whether the viewer has been told of this replay's progress, and so offers Cancel. */
  private mayBeCanceled = false;
  /** Switches to a run that has been replayed. Until the viewer proceeds or cancels, nothing runs. */
  private arrival: (() => void) | undefined;
  private dirty = true;
  /** Counts scheduled turns. Only the most recently scheduled one runs. */
  private turns = 0;
  /** The delay of the scheduled turn. */
  private delayMs = 0;
  private looksAt: DetailKeys = [];
  private readonly world: WorkerHostOptions;

  constructor(world: WorkerHostOptions) {
    this.world = world;
    this.heartbeats = new Heartbeats(
      (heartbeat) => world.heartbeat?.(heartbeat),
      () => world.nowMs(),
    );
    this.downloads = new Downloads(
      (report) => world.post(report),
      () => world.nowMs(),
    );
    this.driver = new Driver({ ...habits, nowMs: () => world.nowMs(), isHeld: () => this.isHeld });
    this.driver.onProgress = (fraction, done) => {
      this.mayBeCanceled ||= this.run !== undefined && !done;
      // It must be set before the viewer can answer, so `begin` reports this end.
      if (!done || !this.mayBeCanceled)
        world.post({ type: 'progress', what: this.run ? 'replay' : 'start', fraction, done });
    };
    this.tick();
  }

  private get run(): RunningSession | undefined {
    return this.driver.run;
  }

  private get isHeld(): boolean {
    for (const module of this.awaited) if (module.ready) this.awaited.delete(module);
    return this.awaited.size > 0;
  }

  /**
   * Whether the viewer must see each turn before the next. A lesson may want its race to end there, and the viewer of a
   * new run hasn't had a chance to pause or direct it.
   */
  private get isInLockstep(): boolean {
    return this.driver.isRacing && (this.driver.pace.isDirected || this.acked < this.firstSeq);
  }

  /** Whether nothing can happen until the next message. */
  private get isStanding(): boolean {
    const { pace, isAdvancing, isReplaying } = this.driver;
    const hasWork = isAdvancing || isReplaying || this.isHeld || this.inbox.length > 0 || this.acked < this.seq;
    return pace.paused && !hasWork && !this.dirty;
  }

  /** Whether an idle cluster runs in real time, and the viewer draws none of its messages. */
  private get isUneventful(): boolean {
    const { state, isDirected, trips } = this.driver.pace;
    const isRealTime = state.mode === 'auto' && state.speed === 1 && !isDirected && !this.driver.isAdvancing;
    return state.isIdle === true && isRealTime && !trips.drawn.messages && this.inbox.length === 0;
  }

  /** Handles one message of the viewer, as soon as the code that it needs is loaded. */
  receive(message: ViewerMessage): void {
    if (this.delayMs > SHOWN_WITHIN_MS && message.type !== 'ack') this.tickAfter(TICK_MS);
    if (/^(ack|cancel|proceed|start)$/.test(message.type)) return this.handle(message);
    // If a download has failed, the next command tries it again.
    if (message.type === 'command' && this.isHeld) void this.downloads.load([...this.awaited]);
    this.inbox.push(message);
    this.readInbox();
  }

  private readInbox(): void {
    while (this.inbox.length > 0 && this.canTake(this.inbox[0])) this.handle(this.inbox.shift()!);
  }

  /**
   * A command is logged only after the events that are already due. If one of them hangs, the page sends the command to
   * the next worker.
   */
  private canTake(message: ViewerMessage): boolean {
    const { run } = this;
    if (!run) return true;
    return run.finishHeldEvent() && (message.type !== 'command' || run.prepare(message.command));
  }

  private holdFor(module: LazyModule): void {
    if (this.awaited.has(module)) return;
    this.awaited.add(module);
    void this.downloads.load([module]);
  }

  private handle(message: ViewerMessage): void {
    switch (message.type) {
      case 'start':
        this.heartbeats.traceFrom(message.traceFromUs);
        return this.start(message.session);
      case 'command':
        return this.command(message.id, message.command);
      case 'clock':
        return this.clock(message.command);
      case 'draws':
      case 'hurry':
      case 'direct':
      case 'effect':
      case 'rush':
        return this.driver.pace.receive(message);
      // Only a server gets this.
      case 'frames':
        return;
      case 'ack':
        // After a hang, the page may still acknowledge a frame of the worker that this one replaced.
        if (message.seq > this.seq) return;
        this.acked = Math.max(this.acked, message.seq);
        if (this.delayMs === SHOWN_WITHIN_MS) this.tickAfter(0);
        return;
      case 'branch':
        return this.fork(message);
      case 'ask':
        return this.ask(message.id, message.question);
      case 'look':
        return this.look(message.look);
      case 'cancel':
        return this.cancel();
      case 'proceed':
        return this.arrival?.();
    }
  }

  /** Discards a session that was prefetched, or that another viewer has finished with. */
  forget(): void {
    this.run?.observer.detach();
    this.dropReplay();
    this.driver.take(undefined);
    this.branch = 0;
  }

  private start(session: SessionFile): void {
    this.beginning = session;
    try {
      this.begin(session, session.playheadUs, undefined, true);
    } catch (error) {
      this.crash(error);
    }
  }

  private fork({ atUs, future, resend }: Extract<ViewerMessage, { type: 'branch' }>): void {
    if (!this.run) return;
    const { session, toUs } = forkOf(this.run, atUs, future);
    this.begin(session, toUs, resend ? undefined : atUs);
  }

  /**
   * Replays a session to `atUs` in slices, then continues from there. The viewer already has history up to `keptUs`.
   */
  private begin(session: SessionFile, atUs: number, keptUs?: number, pauses = false): void {
    const before = this.run;
    const run = new RunningSession(session, { freeze: this.world.freeze });
    run.cluster.engine.onMissingModule = (module) => this.holdFor(module);
    this.awaited.clear();
    this.heartbeats.watch(run, before !== undefined);
    [this.mayBeCanceled, this.arrival] = [false, undefined];
    const arrive = (): void => {
      before?.observer.detach();
      this.driver.take(run);
      this.heartbeats.branchTaken();
      this.branch++;
      this.acked = this.seq;
      this.firstSeq = this.seq + 1;
      this.dirty = true;
      if (pauses) this.driver.pause();
      run.observer.look(this.looksAt);
      run.onExit = (index, exitCode) => this.world.post({ type: 'exited', index, exitCode });
      this.world.post({
        type: 'reset',
        branch: this.branch,
        keepsPast: keptUs !== undefined,
        atUs: keptUs ?? run.cluster.nowUs,
        topology: session.topology,
        seed: session.seed,
        naming: session.naming,
        revision: session.revision,
        log: [...run.log],
        ...(run.astrayUs === undefined ? {} : { astrayUs: run.astrayUs, divergence: run.divergence }),
      });
    };
    this.driver.prepare(replayTold(run, session.commands, atUs, keptUs), () => {
      if (!this.mayBeCanceled) return arrive();
      this.arrival = () => (this.dropReplay(), arrive(), this.sendFrame());
      this.world.post({ type: 'progress', what: 'replay', fraction: 1, done: true });
    });
  }

  private dropReplay(): void {
    this.driver.cancel();
    this.awaited.clear();
    this.beginning = this.arrival = undefined;
  }

  private cancel(): void {
    if (!(this.driver.isReplaying || this.arrival) || !this.run) return;
    this.dropReplay();
    this.world.post({ type: 'progress', what: 'replay', fraction: 1, done: true });
    this.world.post({ type: 'abandoned', ending: 'canceled' });
  }

  private command(id: number, command: SimulationCommand): void {
    if (!this.run) return;
    const { branch } = this;
    // Logged first, so that the page has the command even if it hangs.
    this.world.post({ type: 'logged', entry: { atUs: this.run.cluster.nowUs, command: this.run.asLogged(command) } });
    this.run.execute(command, (result) => {
      if (branch === this.branch) this.world.post({ type: 'result', id, result });
    });
    this.dirty = true;
  }

  private clock(command: ClockCommand): void {
    const { driver } = this;
    this.dirty = true;
    switch (command.type) {
      case 'play':
        return driver.play();
      case 'pause':
        return driver.pause();
      case 'speed':
        return driver.pace.setSpeed(command.speed);
      case 'advance':
        driver.pause();
        driver.advance(command.toUs);
        // A lesson that is played out of sight takes hundreds of these in a row.
        return this.tickAfter(0);
      case 'step':
      case 'next':
        return driver.stepOn(command.type);
    }
  }

  private ask(id: number, question: Question): void {
    const { run } = this;
    if (!run) return;
    const modules = modulesForQuestion(question, run.cluster.release);
    // A query changes nothing, so neither the clock nor later messages wait for its code.
    if (modules.some(({ ready }) => !ready))
      return void this.downloads.load(modules).then((isLoaded) => {
        if (isLoaded) this.receive({ type: 'ask', id, question });
      });
    const answer = this.heartbeats.withoutCause(() => answerQuestion(run, question));
    this.world.post({ type: 'answer', id, answer });
  }

  private look(keys: DetailKeys): void {
    this.looksAt = keys;
    this.dirty = true;
    this.run?.observer.look(keys);
  }

  private tick(): void {
    const startMs = this.world.nowMs();
    this.heartbeats.turnStarted();
    try {
      this.turn();
    } catch (error) {
      this.crash(error);
    }
    this.heartbeats.turnEnded();
    // The user is waiting for the replay, so yield only to read messages.
    if (this.driver.isReplaying && !this.isHeld) return this.tickAfter(0);
    if (this.isStanding) return this.tickAfter(STANDING_MS);
    const isLight = this.world.nowMs() - startMs <= LIGHT_MS || this.isInLockstep;
    if (isLight && this.isUneventful) return this.tickAfter(UNEVENTFUL_MS);
    this.tickAfter(isLight && this.acked < this.seq ? SHOWN_WITHIN_MS : TICK_MS);
  }

  private tickAfter(delayMs: number): void {
    const turn = ++this.turns;
    this.delayMs = delayMs;
    this.world.later(() => void (turn === this.turns && this.tick()), delayMs);
  }

  private turn(): void {
    if (this.arrival) return;
    if (this.isHeld) return this.downloads.reportIfSlow();
    this.run?.finishHeldEvent();
    this.readInbox();
    if (this.isHeld || (this.isInLockstep && this.acked < this.seq)) return;
    const did = this.driver.turn();
    // Send a frame in the same turn that a replay ends, or a query could combine the new run's state with the old run's
    // time.
    if (this.driver.isReplaying || this.arrival || !this.run) return;
    if (did === 'ran') this.dirty = true;
    // The page never sees half of an event.
    if (!this.run.cluster.engine.isHeld) this.sendFrame();
  }

  /** At most one frame is unacknowledged. Changes made in the meantime go into the next frame. */
  private sendFrame(): void {
    if (!this.dirty || this.acked < this.seq) return;
    const { run } = this;
    const { cluster } = run!;
    this.dirty = false;
    const frame: Frame = {
      type: 'frame',
      seq: ++this.seq,
      branch: this.branch,
      nowUs: cluster.nowUs,
      revision: cluster.store?.revision ?? 0,
      clock: this.driver.pace.state,
      ...run!.observer.take(),
      upcoming: run!.observer.waits.upcoming(cluster.nowUs),
    };
    this.world.post(frame);
  }

  /** Handles a simulation error: stops the clock, and reports the error along with the session's log. */
  private crash(error: unknown): void {
    const message = error instanceof SimulationCrash ? error.message : String(error);
    const session = this.run?.session() ?? this.beginning;
    this.driver.cancel();
    this.driver.pause();
    this.driver.take(undefined);
    if (session) this.world.post({ type: 'crashed', message, session });
    else throw error;
  }
}

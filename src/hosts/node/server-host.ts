import type {
  ApiCommand,
  ClockState,
  CommandResult,
  SavedBranch,
  HangReport,
  SessionFile,
  SimulationCommand,
} from '../../protocol/index.ts';
import type { ApiSink } from '../../simulation/cluster/api.ts';
import type { RunningSession } from '../../simulation/cluster/running-session.ts';
import { Driver, forkOf } from '../../session/pace/driver.ts';
import type { Journal } from './data/journal.ts';
import { HangRecovery, type Recovery } from './hang-recovery.ts';
import { Line, type LineLimits } from './line.ts';
import type { Speed } from './options.ts';
import { Questions } from './questions.ts';
import { Chronicle, type ChroniclePlace } from './viewers/chronicle.ts';
import type { InterruptReason } from './watchdog.ts';
import '../../simulation/cluster/preload.ts';

const TICK_MS = 4;
/**
 * Limits how long the simulation can block socket I/O. If the clock falls behind, or runs ahead for a request, it makes
 * up at most 200 ms.
 */
const habits = { budgetMs: 10, advanceMs: 10, lateMs: 200, lagMs: 200 };
/** How far a request may fast-forward the clock to get its response. After that, it waits at the normal speed. */
const HURRY_US = 100_000;
/** How often observations are recorded, with and without viewers. */
const OBSERVE_MS = 16;
const OBSERVE_UNWATCHED_MS = 250;
/** The etcd keys that heartbeats write. */
const heartbeat = /^\/registry\/(leases|minions|masterleases)\//;

/** A session that is being replayed to replace the running one. */
interface Successor {
  readonly session: SessionFile;
  readonly run: RunningSession;
  /** The hangs that occurred during the replay. */
  readonly recoveries: readonly Recovery[];
  readonly done: (warnings: readonly string[]) => void;
}

/**
 * Connects the server's clients to a driver. It submits their commands and requests to the run, and records
 * observations for viewers.
 */
export class ServerHost {
  /** The time of the last write that wasn't a heartbeat. */
  lastChangeUs = 0;
  branch = 1;
  seed: string;
  chronicle = new Chronicle();
  /** Callbacks for viewers: after observations are recorded, when a new run takes over, and while one is replayed. */
  onTurn: (() => void) | undefined;
  onReset: ((keepsPast: boolean, place: ChroniclePlace) => void) | undefined;
  onProgress: ((fraction: number, done: boolean) => void) | undefined;
  /** Called after `onReset`, if the simulation hung and was restarted. */
  onHang: ((report: HangReport) => void) | undefined;
  watched: () => boolean = () => false;
  limits: LineLimits | undefined;
  /** With `--data`, saves changes before any client is notified of them. */
  journal: Journal | undefined;
  private readonly driver = new Driver({ ...habits, nowMs: () => performance.now() });
  private successor: Successor | undefined;
  private readonly hangs: HangRecovery;
  /**
   * What the watchdog's current job works on: the run, its successor, or a question (with the function that rejects
   * it).
   */
  private job: 'run' | 'successor' | ((error: Error) => void) = 'run';
  /**
   * The error message, from the moment the run is interrupted until it is replaced. Such a run must not be continued.
   */
  private hung: string | undefined;
  /** Callers of `execute` that wait for a result. */
  private readonly executions = new Set<(result: CommandResult) => void>();
  private readonly questions = new Questions();
  private readonly lines = new Set<Line>();
  private waiting: (() => void)[] = [];
  private lastLookMs = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private readonly onCrash: (error: unknown) => void;

  /** Replays the session, without any command that hangs, and starts the clock. Call `stop` to release it. */
  static async start(session: SessionFile, speed: Speed, onCrash: (error: unknown) => void): Promise<ServerHost> {
    const hangs = new HangRecovery();
    return new ServerHost(await hangs.start(session), hangs, speed, onCrash);
  }

  private constructor(run: RunningSession, hangs: HangRecovery, speed: Speed, onCrash: (error: unknown) => void) {
    this.onCrash = onCrash;
    this.hangs = hangs;
    hangs.watchdog.onInterrupt = (reason) => this.interrupted(reason);
    this.seed = run.cluster.engine.seed;
    this.takeOver(run);
    this.driver.onProgress = (fraction, done) => this.onProgress?.(fraction, done);
    this.driver.pace.setSpeed(speed);
    this.driver.play();
    this.schedule();
  }

  get run(): RunningSession {
    return this.driver.run!;
  }

  get nowUs(): number {
    return this.run.cluster.nowUs;
  }

  get paused(): boolean {
    return this.driver.pace.paused;
  }

  get speed(): Speed {
    return this.driver.pace.mode === 'fixed' ? this.driver.pace.speed : this.driver.pace.mode;
  }

  get clockState(): ClockState {
    return this.driver.pace.state;
  }

  setSpeed(speed: Speed): void {
    this.driver.pace.setSpeed(speed);
    this.schedule();
  }

  play(): void {
    this.driver.play();
    this.schedule();
  }

  pause(): void {
    this.driver.pause();
  }

  /** Runs to the next message, or to the next that isn't background traffic, and pauses. */
  stepOn(to: 'step' | 'next'): void {
    this.turn(() => void (this.hung ?? this.driver.stepOn(to)));
  }

  /**
   * Replaces the run with a new one, and ends the requests that wait for the old one. Resolves when the new run is
   * ready, with a warning for each hang during the replay.
   */
  restart(session: SessionFile): Promise<readonly string[]> {
    return this.succeed(session, session.playheadUs, false);
  }

  /**
   * Rewinds to `atUs` and continues from there, dropping later commands. With `future`, it replays to the end of that
   * future instead. `resend` means that viewers no longer have the history for that time.
   */
  fork(atUs: number, future?: SavedBranch, resend = false): Promise<readonly string[]> {
    const { session, toUs } = forkOf(this.run, future ? atUs : Math.min(atUs, this.nowUs), future);
    return this.succeed(session, toUs, future === undefined && !resend);
  }

  /** Cancels a pending `restart` or `fork`. */
  cancel(): void {
    if (!this.successor || this.hung !== undefined) return;
    this.successor.done([]);
    this.successor = undefined;
    this.driver.cancel();
    this.hangs.setLimit(this.run.cluster.topology);
    this.onProgress?.(1, true);
    this.letIn();
  }

  /** Passes a request on. The sink is never called before this returns. */
  call(request: ApiCommand['request'], sink: ApiSink): Line {
    const line = new Line(this.journal?.holding(sink) ?? sink, request.user, this.limits);
    this.whenReady(() => this.place(line, request));
    return line;
  }

  /** Sends client input over an open connection. null ends the input. */
  say(line: Line, data: string | null): void {
    this.turn(() => {
      if (line.ended || line.run !== this.run) return;
      if (!line.admitsInput(data)) return this.hangUp(line);
      let heard = false;
      line.onEvent = () => (heard = true);
      this.run.execute({ type: 'input', call: line.number, data });
      if (!line.limits) this.hurry(() => heard || line.ended);
    });
  }

  /** Call this when the client disconnects. */
  hangUp(line: Line): void {
    const { run } = line;
    line.ended = true;
    this.lines.delete(line);
    this.turn(() => void (run === this.run && this.hung === undefined && run.hangUp(line.number)));
  }

  execute(command: SimulationCommand): Promise<CommandResult> {
    return new Promise((respond) =>
      this.whenReady(() => {
        const resolve = (result: CommandResult): void =>
          this.journal ? this.journal.afterSaving(() => respond(result)) : respond(result);
        this.executions.add(resolve);
        this.run.execute(command, (result) => (this.executions.delete(resolve), resolve(result)));
      }),
    );
  }

  /** Reads from the run after all earlier commands. Rejects if that throws or hangs; the run continues. */
  read<T>(read: (run: RunningSession) => T): Promise<T> {
    return new Promise((resolve, reject) =>
      this.hangs.watchdog.run(() => {
        this.job = reject;
        try {
          resolve(read(this.run));
        } catch (error) {
          reject(error instanceof Error ? error : new Error(String(error)));
        }
      }),
    );
  }

  /** Advances virtual time by `us` as fast as possible. Resolves when done, with an error message if the run hangs. */
  advanceBy(us: number): Promise<string | undefined> {
    return new Promise((done) => {
      const advance = (): void => {
        this.driver.advance(this.driver.goalUs + us, () => done(this.hung));
        this.schedule();
      };
      if (this.hung === undefined) advance();
      else this.waiting.push(advance);
    });
  }

  stop(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    this.hangs.watchdog.close();
    this.driver.drop();
  }

  /** Records what has happened since the last call. */
  observe(): void {
    this.lastLookMs = performance.now();
    this.chronicle.write(this.run.observer.take());
  }

  private place(line: Line, asked: ApiCommand['request']): void {
    if (line.ended || !line.admits(asked)) return;
    const request = this.questions.same(asked);
    const connects = 'verb' in request && (request.verb === 'connect' || request.verb === 'watch');
    line.run = this.run;
    line.isInteractive = 'verb' in request && (request.subresource === 'exec' || request.subresource === 'attach');
    this.lines.add(line);
    line.number = this.run.call(request, {
      onAnswer: (answer) => line.answer(answer, this.run.cluster.calls.isOpen(line.number)),
      onEvent: (event) => line.event(event),
      onEnd: () => line.end(),
    });
    if (!line.limits) this.hurry(() => (connects ? line.ended : line.answered));
    if (line.ended) this.lines.delete(line);
  }

  private hurry(stop: () => boolean): void {
    void this.run.cluster.runUntil(this.nowUs + HURRY_US, Infinity, stop);
  }

  private succeed(session: SessionFile, atUs: number, keepsPast: boolean): Promise<readonly string[]> {
    this.cancel();
    const run = this.hangs.createRun(session);
    const { recoveries = [], done: superseded } = this.successor ?? {};
    superseded?.([]);
    return new Promise((done) =>
      this.prepare({ session: { ...session, playheadUs: atUs }, run, recoveries, done }, keepsPast),
    );
  }

  private prepare(successor: Successor, keepsPast: boolean): void {
    const { session, run, recoveries, done } = successor;
    this.successor = successor;
    this.driver.prepare(run.replay(session.commands, session.playheadUs), () => {
      this.replace(run, session, keepsPast);
      for (const { report } of recoveries) this.onHang?.(report);
      done(recoveries.map(({ message }) => message));
    });
    this.schedule();
  }

  /** The watchdog has interrupted a job. Replays the log without the command that caused it. */
  private interrupted(reason: InterruptReason): void {
    const { job, successor } = this;
    if (typeof job === 'function') return job(new Error(`it exceeded the watchdog's ${reason} limit`));
    const recovery =
      job === 'successor' && successor
        ? this.hangs.recover(successor.session, successor.run, reason)
        : this.abandonRun(reason);
    // If another session is already on its way, there's no need to replay this one.
    const session = job === 'run' && successor ? successor.session : recovery.session;
    const { recoveries = [], done = () => {} } = successor ?? {};
    this.prepare({ session, run: this.hangs.createRun(session), recoveries: [...recoveries, recovery], done }, false);
  }

  /** Fails every request and command that is waiting for the run. */
  private abandonRun(reason: InterruptReason): Recovery {
    const recovery = this.hangs.recover(this.run.session(), this.run, reason);
    const { message } = recovery;
    this.hung = message;
    for (const line of [...this.lines]) line.fail(message);
    for (const resolve of this.executions) resolve({ exitCode: 1, stdout: '', stderr: message, problems: [] });
    this.driver.drop();
    return recovery;
  }

  private replace(run: RunningSession, { seed }: SessionFile, keepsPast: boolean): void {
    const keeps = keepsPast && this.chronicle.reaches(run.cluster.nowUs);
    this.run.observer.detach();
    for (const line of [...this.lines]) line.cut();
    this.lines.clear();
    this.executions.clear();
    this.successor = this.hung = undefined;
    this.seed = seed;
    this.branch++;
    const place = this.takeOver(run);
    this.journal?.save();
    this.onReset?.(keeps, place);
    this.letIn();
  }

  /** Switches to the run. Returns the position from which viewers that already have the history continue reading. */
  private takeOver(run: RunningSession): ChroniclePlace {
    this.driver.take(run);
    const { cluster } = run;
    this.chronicle = new Chronicle();
    this.observe();
    const place = this.chronicle.end();
    // Process state is sampled, and this run sampled it at different times than the history that viewers keep.
    run.observer.reset();
    this.lastChangeUs = cluster.nowUs;
    cluster.onCommit((event, _span, nowUs) => {
      if (!heartbeat.test(event.kv.key)) this.lastChangeUs = nowUs;
    });
    return place;
  }

  private letIn(): void {
    for (const work of this.waiting.splice(0)) this.whenReady(work);
  }

  /** Like `turn`, but waits for a replay to finish. */
  private whenReady(work: () => void): void {
    this.turn(() => (this.driver.isReplaying ? void this.waiting.push(work) : work()));
  }

  /**
   * All work on the simulation goes through here, so an exception stops the host and is reported once. The work runs
   * soon, in order, under the watchdog.
   */
  private turn(work: () => void): void {
    this.hangs.watchdog.run(() => {
      this.job = 'run';
      try {
        work();
      } catch (error) {
        this.stop();
        if (this.job === 'run') this.journal?.crashed();
        this.onCrash(error);
      }
    });
  }

  private schedule(): void {
    clearTimeout(this.timer);
    const tick = (): void => {
      this.tick();
      if (this.timer !== undefined) this.schedule();
    };
    this.timer = setTimeout(() => this.turn(tick), this.busy ? 0 : TICK_MS);
  }

  private get busy(): boolean {
    const { isAdvancing, isReplaying, pace } = this.driver;
    return isAdvancing || isReplaying || (pace.mode === 'max' && !pace.paused);
  }

  private tick(): void {
    const startMs = performance.now();
    if (this.successor) this.job = 'successor';
    const did = this.driver.turn();
    this.hangs.turnEnded();
    if (did === 'replayed') return;
    const watched = this.watched();
    if (startMs - this.lastLookMs < (watched ? OBSERVE_MS : OBSERVE_UNWATCHED_MS)) return;
    this.journal?.saveIfDue();
    this.observe();
    this.onTurn?.();
  }
}

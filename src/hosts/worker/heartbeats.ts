import type { Hang, Heartbeat } from '../../protocol/index.ts';
import type { RunningSession } from '../../simulation/cluster/running-session.ts';
import { ProgressMonitor } from '../../session/pace/progress-monitor.ts';

const INTERVAL_MS = 400;
/** Tracing slows the simulation, so it ends after this many heartbeats (about 30 seconds). */
const TRACED_BEATS = 75;
/** Keeps an endless series of events from flooding the page. */
const MAX_REPORTS_PER_BEAT = 20_000;
const NO_COMMAND: readonly number[] = [];

/**
 * Tells the page's watchdog that the simulation makes progress, and which command it is working on.
 *
 * A blocked worker can't answer questions, so the cause is reported before the work starts. That always happens while
 * a command is being executed. For later effects of a command it happens only on request, see `traceFrom`.
 */
export class Heartbeats {
  private readonly monitor = new ProgressMonitor(() => this.beat());
  private count = 0;
  private lastBeatMs = -Infinity;
  private reports = 0;
  private cause: Hang['cause'];
  private traceFromUs = Infinity;
  private tracedBeats = 0;
  private isTracing = false;
  /** A replay of another branch has a different log than the page, so its indexes would blame the wrong commands. */
  private otherBranch: RunningSession | undefined;
  private readonly post: (heartbeat: Heartbeat) => void;
  private readonly nowMs: () => number;

  constructor(post: (heartbeat: Heartbeat) => void, nowMs: () => number) {
    this.post = post;
    this.nowMs = nowMs;
  }

  /** Sends a heartbeat now. From the virtual time `fromUs` on, if given, reports the cause of every task. */
  traceFrom(fromUs = Infinity): void {
    this.traceFromUs = fromUs;
    this.lastBeatMs = -Infinity;
    this.beat();
  }

  watch(run: RunningSession, isOtherBranch: boolean): void {
    const { engine, origins } = run.cluster;
    this.otherBranch = isOtherBranch ? run : undefined;
    this.monitor.watch(run);
    const { onCommand } = run;
    run.onCommand = (command) => {
      onCommand?.(command);
      // An API request only starts a task, and a recorded session can have a million of them.
      if (command.type !== 'api') this.report(origins.cause());
    };
    run.onCommandDone = () => this.report(undefined);
    engine.onTask = () => {
      if (!this.isTracing && engine.nowUs >= this.traceFromUs) this.setTracing(true);
      if (this.isTracing || origins.current) this.report(origins.cause());
    };
  }

  /** The watched run has become the page's session. */
  branchTaken(): void {
    this.otherBranch = undefined;
    this.send();
  }

  /** Calls a function that no logged command is responsible for. */
  withoutCause<T>(work: () => T): T {
    this.report(NO_COMMAND);
    const result = work();
    this.report(undefined);
    return result;
  }

  turnStarted(): void {
    if (this.cause === NO_COMMAND) this.report(undefined);
  }

  /**
   * A traced worker that goes silent between turns, for example because the browser throttles its timers, must not lose
   * a command.
   */
  turnEnded(): void {
    if (this.monitor.turnEnded() && this.isTracing) this.report(NO_COMMAND);
  }

  private setTracing(isTracing: boolean): void {
    this.isTracing = isTracing;
    this.traceFromUs = Infinity;
    this.tracedBeats = 0;
    this.cause = undefined;
    this.send();
  }

  private beat(): void {
    const nowMs = this.nowMs();
    if (nowMs - this.lastBeatMs < INTERVAL_MS) return;
    this.lastBeatMs = nowMs;
    this.count++;
    this.reports = 0;
    if (this.isTracing && ++this.tracedBeats > TRACED_BEATS) this.setTracing(false);
    else this.send();
  }

  private report(given: Hang['cause']): void {
    const cause = this.reports < MAX_REPORTS_PER_BEAT ? given : undefined;
    if (cause === this.cause) return;
    this.cause = cause;
    this.reports++;
    this.send();
  }

  private send(): void {
    const { run } = this.monitor;
    const atUs = run?.cluster.nowUs ?? 0;
    const cause = run && run === this.otherBranch ? NO_COMMAND : this.cause;
    this.post({ type: 'heartbeat', count: this.count, atUs, cause, isTraced: this.isTracing });
  }
}

import type { LoggedCommand, SavedBranch, SessionFile } from '../../protocol/index.ts';
import type { RunningSession } from '../../simulation/cluster/running-session.ts';
import { Pace } from './pace.ts';
import { next, play, step } from './stride.ts';

const CHUNK_EVENTS = 2_000;
/** A replay turn gets this many times the budget of a normal turn. */
const REPLAY_TURNS = 4;
/** A directed race has only one turn per frame, which gets this many times the normal budget. */
const RACE_TURNS = 3;
/** A rushed command gets this long to take effect while the clock is paused. */
const PAUSED_RUSH_US = 200_000;

/** A host's clock and time budgets, in real ms. */
interface Habits {
  nowMs(): number;
  /** True while the simulation waits for a download, which ends a turn. */
  isHeld?(): boolean;
  /** How long a turn may block the host from handling messages. */
  readonly budgetMs: number;
  /** The same limit while fast-forwarding to a target time. */
  readonly advanceMs: number;
  /** The most elapsed time that one turn makes up for. */
  readonly lateMs: number;
  /**
   * At a fixed speed, the most lag that later turns make up for. If it's 0, the clock neither catches up nor waits
   * after a request has run it ahead.
   */
  readonly lagMs: number;
}

/** A run that is being replayed to replace the current one. */
interface Successor {
  /** Steps of the replay: each yields the fraction done. */
  readonly steps: Generator<number, void, void>;
  readonly arrived: () => void;
}

/** A virtual time to fast-forward to. */
interface Goal {
  readonly toUs: number;
  readonly reached: () => void;
}

/**
 * The session for rewinding a run to `atUs`, without the later commands. With `future`, whose log is identical up to
 * that time, the session continues to the end of that future.
 */
export function forkOf(
  run: RunningSession,
  atUs: number,
  future?: SavedBranch,
): { readonly session: SessionFile; readonly toUs: number } {
  const session = run.session();
  const commands = future?.commands ?? session.commands.filter((entry) => entry.atUs <= atUs);
  return { session: { ...session, commands }, toUs: Math.max(atUs, future?.toUs ?? 0) };
}

/** Replays a log, reporting only the changes after `keptUs` to the viewer. */
export function* replayTold(
  run: RunningSession,
  commands: readonly LoggedCommand[],
  toUs: number,
  keptUs: number | undefined,
): Generator<number, void, void> {
  if (keptUs !== undefined) {
    yield* run.replay(commands, keptUs);
    run.observer.reset();
  }
  yield* run.replay(commands.slice(run.log.length), toUs);
}

/**
 * Advances a run's clock: at its pace, to a target time, to the next event, or through the replay of a replacement run.
 * It has no viewers or timers. The host calls `turn` repeatedly.
 */
export class Driver {
  readonly pace = new Pace();
  run: RunningSession | undefined;
  /** Called after each turn of a replay with the fraction done. */
  onProgress: ((fraction: number, done: boolean) => void) | undefined;
  private successor: Successor | undefined;
  private goals: Goal[] = [];
  /** At a fixed speed, the virtual time that the clock should be at. Requests may have run it further. */
  private targetUs = 0;
  private lastTurnMs: number;
  private readonly habits: Habits;

  constructor(habits: Habits) {
    this.habits = habits;
    this.lastTurnMs = habits.nowMs();
  }

  get isReplaying(): boolean {
    return this.successor !== undefined;
  }

  /** Whether the clock is fast-forwarding to a target time. */
  get isAdvancing(): boolean {
    return this.goals.length > 0;
  }

  /** Whether Auto tempo is racing through a wait. */
  get isRacing(): boolean {
    return this.pace.isRacing && !this.pace.paused && !this.isAdvancing && !this.isReplaying;
  }

  /** Switches to another run and cancels pending `advance` calls. */
  take(run: RunningSession | undefined): void {
    this.drop();
    this.run = run;
    if (run) this.pace.director.look(run);
    this.targetUs = run?.cluster.nowUs ?? 0;
  }

  /**
   * Replays another run over several turns while the current one is stopped. `arrived` is called at the end, and must
   * call `take` to switch to it.
   */
  prepare(steps: Generator<number, void, void>, arrived: () => void): void {
    this.successor = { steps, arrived };
  }

  /** Cancels the replay that `prepare` started. */
  cancel(): void {
    this.successor = undefined;
    this.lastTurnMs = this.habits.nowMs();
  }

  play(): void {
    this.pace.paused = false;
    this.lastTurnMs = this.habits.nowMs();
    this.targetUs = this.run?.cluster.nowUs ?? 0;
  }

  pause(): void {
    this.pace.paused = true;
    this.drop();
  }

  /** Runs to the next message, or to the next that isn't background traffic, and pauses. */
  stepOn(to: 'step' | 'next'): void {
    this.pause();
    if (this.run) (to === 'step' ? step : next)(this.run);
  }

  /** Runs to `toUs` as fast as possible. `reached` is also called if this is canceled. */
  advance(toUs: number, reached: () => void = () => {}): void {
    this.goals.push({ toUs, reached });
  }

  /** The latest pending target time, or the current time if there is none. */
  get goalUs(): number {
    return Math.max(this.run?.cluster.nowUs ?? 0, ...this.goals.map(({ toUs }) => toUs));
  }

  /** Runs one turn and returns what it did. `stood` means that no virtual time could pass. */
  turn(): 'replayed' | 'ran' | 'stood' {
    const startMs = this.habits.nowMs();
    const elapsedMs = Math.min(this.habits.lateMs, startMs - this.lastTurnMs);
    this.lastTurnMs = startMs;
    if (this.successor) {
      this.replay(this.successor, startMs);
      return 'replayed';
    }
    const { run } = this;
    if (!run) return 'stood';
    const { director, paused } = this.pace;
    if (paused && director.look(run) && director.isRushing) this.advance(run.cluster.nowUs + PAUSED_RUSH_US);
    if (this.goals.length > 0) this.runToGoal(run, startMs);
    else if (paused) {
      this.targetUs = run.cluster.nowUs;
      return 'stood';
    } else this.keepPace(run, startMs, elapsedMs);
    return 'ran';
  }

  /** Cancels pending `advance` calls and calls their callbacks. */
  drop(): void {
    for (const { reached } of this.goals.splice(0)) reached();
  }

  private isOver(startMs: number, budgetMs: number): boolean {
    return this.habits.nowMs() - startMs > budgetMs || this.habits.isHeld?.() === true;
  }

  private replay(successor: Successor, startMs: number): void {
    const budgetMs = REPLAY_TURNS * this.habits.budgetMs;
    let step = successor.steps.next();
    while (!step.done && !this.isOver(startMs, budgetMs)) step = successor.steps.next();
    this.onProgress?.(step.done ? 1 : step.value, step.done === true);
    // `onProgress` may have canceled the replay.
    if (!step.done || this.successor !== successor) return;
    this.successor = undefined;
    successor.arrived();
  }

  private runToGoal(run: RunningSession, startMs: number): void {
    const [{ toUs, reached }] = this.goals as [Goal];
    this.pace.emphasis.clear();
    this.runTo(run, toUs, () => this.isOver(startMs, this.habits.advanceMs));
    this.targetUs = run.cluster.nowUs;
    if (this.targetUs < toUs) return;
    this.goals.shift();
    reached();
  }

  private keepPace(run: RunningSession, startMs: number, elapsedMs: number): void {
    const { pace, habits } = this;
    const timeIsUp = (): boolean => this.isOver(startMs, habits.budgetMs * (pace.isDirected ? RACE_TURNS : 1));
    if (pace.mode !== 'fixed' || habits.lagMs === 0) {
      play(run, pace, elapsedMs, timeIsUp);
      this.targetUs = run.cluster.nowUs;
      return;
    }
    this.targetUs += Math.round(pace.speed * elapsedMs * 1000);
    this.runTo(run, this.targetUs, timeIsUp);
    this.targetUs = Math.min(this.targetUs, run.cluster.nowUs + Math.round(pace.speed * habits.lagMs * 1000));
  }

  private runTo({ cluster }: RunningSession, toUs: number, timeIsUp: () => boolean): void {
    while (cluster.nowUs < toUs && !cluster.runUntil(toUs, CHUNK_EVENTS)) if (timeIsUp()) return;
  }
}

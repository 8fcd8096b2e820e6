import type { RunningSession } from '../../simulation/cluster/running-session.ts';

/**
 * Tells a watchdog whenever the simulation makes progress, even in the middle of a long turn. Events that don't advance
 * virtual time aren't progress.
 */
export class ProgressMonitor {
  /** The run that was active last. */
  run: RunningSession | undefined;
  private nowUs = -1;
  private lastTurn = { nowUs: -1, events: 0 };
  private readonly onProgress: () => void;

  constructor(onProgress: () => void) {
    this.onProgress = onProgress;
  }

  watch(run: RunningSession): void {
    this.progress(run);
    run.onCommand = () => this.progress(run);
    run.cluster.engine.onEvents = () => {
      // A large cluster is built over many events at time 0.
      if (run !== this.run || run.cluster.nowUs !== this.nowUs || run.cluster.isRestoring) this.progress(run);
    };
  }

  /** Call this after each turn. Returns whether the turn made progress; having nothing to do counts too. */
  turnEnded(): boolean {
    const { nowUs = 0, events = 0 } = this.run?.cluster.engine ?? {};
    const isStuck = nowUs === this.lastTurn.nowUs && events !== this.lastTurn.events;
    this.lastTurn = { nowUs, events };
    if (!isStuck) this.onProgress();
    return !isStuck;
  }

  private progress(run: RunningSession): void {
    this.run = run;
    this.nowUs = run.cluster.nowUs;
    this.onProgress();
  }
}

import { createStore } from 'zustand/vanilla';
import type { Store } from '../../../../app/state/index.ts';
import { isLoaded } from '../../../../app/state/time/waiting.ts';
import { elapsedAt, scheduleOf, type Stretch } from '../../logic/task-tests/schedule.ts';
import type { TestResult } from '../../logic/task-tests/result.ts';

/** After a slow frame or in a hidden tab, playback goes on where it was. */
const MAX_FRAME_MS = 250;

interface ClockState {
  /** How much of the playback is over, from 0 to 1. */
  readonly share: number;
  /** The virtual time since the start of each run. */
  readonly elapsedUs: number;
  readonly isPlaying: boolean;
  /** It has been at the end, so the verdicts are known. */
  readonly hasEnded: boolean;
}

/** Whether a cluster has run far enough to be drawn at this time of a test. */
export const hasReached = (store: Store, { fromUs, endUs }: TestResult, elapsedUs: number): boolean =>
  isLoaded(store) && store.playback.getState().nowUs >= Math.min(endUs, fromUs + elapsedUs);

/** Plays runs of one test together. It stands while nothing shows them, or while a cluster hasn't run far enough. */
export class TestClock {
  readonly state = createStore<ClockState>()(() => ({ share: 0, elapsedUs: 0, isPlaying: true, hasEnded: false }));
  private readonly schedule: readonly Stretch[];
  private readonly shown = new Map<Store, TestResult>();
  private isTicking = false;

  /** The steps of the first run set the pace. */
  constructor(runs: readonly TestResult[]) {
    this.schedule = scheduleOf(runs);
  }

  /** Keeps a store that has a run at this clock's time, until the returned function is called. */
  show(store: Store, run: TestResult): () => void {
    this.shown.set(store, run);
    this.tick();
    return () => void this.shown.delete(store);
  }

  /** At the end, playing starts from the beginning. */
  toggle(): void {
    const { share, isPlaying } = this.state.getState();
    this.moveTo(share === 1 ? 0 : share, !isPlaying);
  }

  moveTo(share: number, plays = false): void {
    const hasEnded = share === 1 || this.state.getState().hasEnded;
    this.state.setState({ share, elapsedUs: elapsedAt(this.schedule, share), isPlaying: plays && share < 1, hasEnded });
    this.tick();
  }

  private isReadyFor(share: number): boolean {
    return [...this.shown].every(([store, run]) => hasReached(store, run, elapsedAt(this.schedule, share)));
  }

  private tick(): void {
    const { share, elapsedUs, isPlaying } = this.state.getState();
    // A step's successor starts in the µs in which it ends, so the one before that is shown.
    for (const [store, run] of this.shown)
      if (hasReached(store, run, elapsedUs)) store.seek(Math.min(run.endUs, run.fromUs + elapsedUs) - 1);
    const [first] = this.shown.keys();
    if (!first || this.isTicking || (!isPlaying && this.isReadyFor(share))) return;
    const lastMs = performance.now();
    this.isTicking = true;
    first.options.nextFrame(() => {
      this.isTicking = false;
      const now = this.state.getState();
      // The page's own timeline takes over when it's dragged.
      if (first.playback.getState().scrubbing) return this.state.setState({ isPlaying: false });
      const playedMs = Math.min(MAX_FRAME_MS, performance.now() - lastMs);
      const next = Math.min(1, now.share + playedMs / this.schedule.at(-1)!.endMs);
      if (now.isPlaying && this.shown.size > 0 && this.isReadyFor(next)) this.moveTo(next, true);
      else this.tick();
    });
  }
}

import type { PlaybackState } from '../../../../app/state/index.ts';

/** The cluster counts as idle this long after the last event, in virtual µs. */
const CALM_US = 15_000_000;

export type Moment = Pick<
  PlaybackState,
  'clock' | 'nowUs' | 'upcoming' | 'done' | 'progress' | 'playheadUs' | 'branch'
>;

/** Decides when to pause and resume the clock during a presentation. */
export class Stillness {
  /** True if this class paused the clock and it hasn't resumed since. */
  stands = false;
  /** True if the next resume is caused by a command. */
  private obeys = false;
  private commandUs = 0;
  /** When a wait was last under way. Its result can come a few seconds after its end. */
  private waitUs = 0;
  /** When the user last pressed Play. */
  private playUs = -1;

  /** Returns what the clock should do after a state change. `newsUs` is the time of the last notable event. */
  next(state: Moment, before: Moment, newsUs: number): 'play' | 'pause' | undefined {
    const { clock, nowUs, upcoming, done, progress, playheadUs } = state;
    // Resume when the presenter runs a command, even on a paused slide, so that the command can finish.
    if (clock.paused && done > before.done && state.branch === before.branch) {
      this.obeys = true;
      return 'play';
    }
    if (before.clock.paused && !clock.paused) this.run(nowUs);
    this.waitUs = upcoming.length > 0 || before.upcoming.length > 0 ? nowUs : Math.min(this.waitUs, nowUs);
    const stirredUs = Math.max(newsUs, this.commandUs);
    // If the user pressed Play while the cluster was idle, keep running.
    const isWanted = this.playUs >= stirredUs;
    const goesByItself = !clock.paused && clock.mode === 'auto' && playheadUs === null;
    if (!goesByItself || upcoming.length > 0 || progress || isWanted || this.stands) return undefined;
    if (nowUs - Math.max(stirredUs, this.waitUs) < CALM_US) return undefined;
    this.stands = true;
    return 'pause';
  }

  private run(nowUs: number): void {
    if (this.obeys) this.commandUs = nowUs;
    else this.playUs = nowUs;
    this.stands = false;
    this.obeys = false;
  }
}

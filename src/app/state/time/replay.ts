import { createStore } from 'zustand/vanilla';
import { TripClock, type MessageRecord } from '../../../protocol/index.ts';
import type { Store } from '../store.ts';

/** How long a foreground message takes to cross the screen, in real ms. */
const ON_SCREEN_MS = 600;
/** The minimum speed between foreground messages, in virtual ms per real ms. */
const LEAST_SPEED = 1;
const GAP_MS = 900;
/** The speed until a power failure is noticed, which leaves time to read why it isn't, and for how long at most. */
const UNNOTICED_SPEED = 3.7;
const UNNOTICED_US = 60_000_000;
const LONGEST_STEP_MS = 50;

const matters = ({ background }: MessageRecord): boolean => !background;

/**
 * Plays back recorded history and its messages from the playhead to the present, without running the simulation. Uses
 * the chosen speed. Auto speed slows down for trips and messages, and moves quickly through idle periods.
 */
export class Replay {
  readonly playing = createStore<boolean>()(() => false);
  private readonly store: Store;
  private readonly nextFrame: (callback: () => void) => void;
  private readonly tripClock = new TripClock();
  private lastMs = 0;

  constructor(store: Store, nextFrame: (callback: () => void) => void) {
    this.store = store;
    this.nextFrame = nextFrame;
  }

  /** Toggles the clock at the present, or playback in the past. */
  toggle(): void {
    const { playheadUs, clock } = this.store.playback.getState();
    if (playheadUs === null) this.store.clock({ type: clock.paused ? 'play' : 'pause' });
    else if (this.playing.getState()) this.pause();
    else this.play();
  }

  /** Does nothing at the present. */
  play(): void {
    if (this.playing.getState() || this.store.playback.getState().playheadUs === null) return;
    this.playing.setState(true, true);
    this.lastMs = performance.now();
    this.nextFrame(this.step);
  }

  pause(): void {
    this.playing.setState(false, true);
  }

  private readonly step = (): void => {
    const { playheadUs, scrubbing, nowUs } = this.store.playback.getState();
    if (!this.playing.getState()) return;
    if (playheadUs === null) return this.pause();
    const nowMs = performance.now();
    const elapsedMs = Math.min(LONGEST_STEP_MS, nowMs - this.lastMs);
    this.lastMs = nowMs;
    if (!scrubbing) {
      const nextUs = this.after(playheadUs, elapsedMs);
      if (nextUs >= nowUs) this.pause();
      this.store.seek(nextUs);
    }
    if (this.playing.getState()) this.nextFrame(this.step);
  };

  /** The time that `elapsedMs` of real time lead to. At Auto tempo, no trip is passed over. */
  private after(us: number, elapsedMs: number): number {
    const { trips, motion, playback } = this.store;
    const follows = motion.drawn.trips && playback.getState().clock.mode !== 'fixed';
    const tripUs = follows ? this.tripClock.advance(trips.at(us), us, elapsedMs) : undefined;
    const runUs = tripUs ?? Math.max(1, Math.round(this.speedAt(us) * elapsedMs * 1_000));
    return Math.min(us + runUs, (follows ? trips.nextStartUs(us) : undefined) ?? Infinity);
  }

  /** The playback speed at a past time, in virtual ms per real ms. */
  private speedAt(us: number): number {
    const { clock, fixedSpeed } = this.store.playback.getState();
    if (clock.mode === 'fixed') return fixedSpeed;
    if (this.isUnnoticed(us)) return UNNOTICED_SPEED;
    const { messages, marks, motion } = this.store;
    const flying = messages
      .inFlight(us)
      .filter(
        (message) =>
          matters(message) && message.fate !== 'held' && (motion.drawn.messages || message.kind === 'packet'),
      );
    if (flying.length > 0) {
      const shortestUs = Math.min(...flying.map(({ sentUs, receivedUs }) => Math.max(1, receivedUs - sentUs)));
      return (shortestUs / 1_000 / ON_SCREEN_MS) * Math.max(1, flying.length / 10);
    }
    // A fault may send no message, and mustn't be skipped.
    const actUs = marks.actsUntil(Infinity).find(({ atUs }) => atUs > us)?.atUs ?? Infinity;
    const gapUs = Math.min(actUs, messages.nextAfter(us, matters)?.sentUs ?? us + 60_000_000) - us;
    return Math.max(LEAST_SPEED, gapUs / 1_000 / GAP_MS);
  }

  private isUnnoticed(us: number): boolean {
    const { marks, activity } = this.store;
    const act = marks.lastAct(us);
    if (act?.method !== 'power-off' || us - act.atUs > UNNOTICED_US || activity.current.kind !== 'sandbox')
      return false;
    return !marks.between(act.atUs, us).some(({ method }) => method === 'nodelifecycle.unknown');
  }
}

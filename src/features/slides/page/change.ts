import { isNews, type Store } from '../../../app/state/index.ts';
import { TripClock, type MessageRecord } from '../../../protocol/index.ts';
import { sceneOf } from '../../lesson/page/index.ts';
import { elapsedAt, timeAt, timingWithFlights, type Keyframe } from '../logic/timing.ts';
import { shownTrips } from '../../../app/kit/steps/travelers.ts';

/** A room follows a traveler at this share of its usual speed. */
const TRIP_HASTE = 0.7;
/** A slow frame counts as this long, so that a busy computer doesn't skip the whole change. */
const LONGEST_FRAME_MS = 250;

/** Whether the user asks for reduced motion. Unlike `isStill`, this works for any store, and without a DOM. */
export const isMotionReduced = ({ settings }: Store): boolean =>
  settings.getState().motion === 'reduced' ||
  (typeof matchMedia === 'function' && matchMedia('(prefers-reduced-motion: reduce)').matches);

interface ChangeOptions {
  /** Where the change starts. Without it, only the message is played. */
  readonly fromUs: number | undefined;
  readonly toUs: number;
  /** A message that is in transit at `toUs`, which the stage follows to its receiver. */
  readonly message?: MessageRecord | undefined;
  /** The messages that the slide's view draws as arrows, as far as they are recorded. */
  readonly arrows: () => readonly MessageRecord[];
  /** Called once. `isComplete` is false if something else moved the page in time or replaced its history. */
  readonly onEnd: (isComplete: boolean) => void;
}

type Span = Omit<ChangeOptions, 'onEnd'>;

function keyframesOf({ playback, marks }: Store, { fromUs, toUs, message, arrows }: Span): Keyframe[] {
  const endUs = message?.sentUs ?? toUs;
  const startUs = Math.min(Math.max(fromUs ?? endUs, playback.getState().earliestUs), endUs);
  const times = marks
    .between(startUs, endUs)
    .filter(isNews)
    .map(({ atUs }) => atUs);
  const flights = message ? [message] : arrows().filter(({ sentUs }) => sentUs >= startUs && sentUs < endUs);
  return timingWithFlights(startUs, endUs, times, flights);
}

/** Whether there is anything to play. */
export const hasChange = (store: Store, span: Span): boolean => keyframesOf(store, span).length > 1;

/** Plays the page's history from one slide's moment to the next one's. It waits for history that is still to come. */
export class Change {
  private readonly store: Store;
  private readonly options: ChangeOptions;
  private keyframes: readonly Keyframe[] = [];
  /** How far the history went when the keyframes were made. */
  private plannedUs = 0;
  private readonly branch: number;
  private elapsedMs = 0;
  private lastMs = performance.now();
  /** The playhead as this change left it. */
  private playheadUs: number | null = null;
  private hasEnded = false;
  private readonly tripClock = new TripClock();

  constructor(store: Store, options: ChangeOptions) {
    this.store = store;
    this.options = options;
    this.branch = store.playback.getState().branch;
    this.plan();
  }

  private plan(): void {
    this.plannedUs = this.store.playback.getState().nowUs;
    this.keyframes = keyframesOf(this.store, this.options);
  }

  /** A change with nothing to play ends at once. */
  start(): void {
    if (this.keyframes.length === 1) return this.finish();
    this.store.deck.state.setState({ change: 'playing' });
    this.look(this.keyframes[0]!.us);
    this.store.options.nextFrame(this.step);
  }

  /** Goes to the end. */
  finish(): void {
    if (this.hasEnded) return;
    const { message, toUs } = this.options;
    if (message) this.look(sceneOf(message, this.store.marks).untilUs);
    else {
      const { nowUs } = this.store.playback.getState();
      if (toUs >= nowUs) this.store.clock(toUs > nowUs ? { type: 'advance', toUs } : { type: 'pause' });
      this.store.seek(toUs);
    }
    this.end(true);
  }

  private readonly step = (): void => {
    if (this.hasEnded) return;
    const { branch, playheadUs, scrubbing, nowUs } = this.store.playback.getState();
    const { toUs } = this.options;
    if (branch !== this.branch || playheadUs !== this.playheadUs || scrubbing) return this.end(false);
    if (this.plannedUs < Math.min(nowUs, toUs)) {
      const us = timeAt(this.keyframes, this.elapsedMs);
      this.plan();
      this.elapsedMs = elapsedAt(this.keyframes, us);
    }
    const nowMs = performance.now();
    const frameMs = Math.min(LONGEST_FRAME_MS, nowMs - this.lastMs);
    this.lastMs = nowMs;
    if (this.store.deck.state.getState().change === 'playing') {
      const us = this.advance(frameMs, nowUs < toUs ? nowUs : Infinity);
      if (us >= this.keyframes.at(-1)!.us) return this.finish();
      this.look(us);
    }
    this.store.options.nextFrame(this.step);
  };

  /** The time to show after `frameMs`, up to `limitUs`. A traveler that is drawn sets the pace, and none is passed over. */
  private advance(frameMs: number, limitUs: number): number {
    const { store, keyframes } = this;
    const us = this.playheadUs ?? limitUs;
    const follows = store.motion.drawn.trips && !this.options.message && us < store.playback.getState().nowUs - 1;
    const tripUs = follows ? this.tripClock.advance(shownTrips(store), us, frameMs, TRIP_HASTE) : undefined;
    const plannedUs = timeAt(keyframes, this.elapsedMs + frameMs);
    const nextTripUs = follows ? store.trips.nextStartUs(us) : undefined;
    const nextUs = Math.min(tripUs === undefined ? plannedUs : us + tripUs, nextTripUs ?? Infinity, limitUs);
    this.elapsedMs = nextUs === plannedUs ? this.elapsedMs + frameMs : elapsedAt(keyframes, nextUs);
    return nextUs;
  }

  private look(us: number): void {
    const { playback, storyPlayer, marks } = this.store;
    const { message } = this.options;
    // Stay before the present, because the view can only be held at a past time.
    this.store.seek(Math.min(Math.floor(us), playback.getState().nowUs - 1));
    this.playheadUs = playback.getState().playheadUs;
    if (message && us >= message.sentUs && !storyPlayer.state.getState().scene)
      storyPlayer.show(sceneOf(message, marks));
  }

  private end(isComplete: boolean): void {
    this.hasEnded = true;
    this.store.deck.state.setState({ change: undefined });
    this.options.onEnd(isComplete);
  }
}

import type { MessageRecord } from '../../../protocol/index.ts';
import { isNews } from '../../../app/state/marks.ts';
import type { Store } from '../../../app/state/store.ts';
import { sceneOf } from '../../lesson/page/index.ts';
import { elapsedAt, timeAt, timingOf, type Keyframe } from '../logic/timing.ts';

/** How long a slide's message takes to reach its receiver, in real ms. */
const FLIGHT_MS = 1_300;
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
  readonly message: MessageRecord | undefined;
  /** Called once. `isComplete` is false if something else moved the page in time or replaced its history. */
  readonly onEnd: (isComplete: boolean) => void;
}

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

  constructor(store: Store, options: ChangeOptions) {
    this.store = store;
    this.options = options;
    this.branch = store.playback.getState().branch;
    this.plan();
  }

  private plan(): void {
    const { store } = this;
    const { fromUs, toUs, message } = this.options;
    const { earliestUs, nowUs } = store.playback.getState();
    this.plannedUs = nowUs;
    const endUs = message?.sentUs ?? toUs;
    const startUs = Math.min(Math.max(fromUs ?? endUs, earliestUs), endUs);
    const events = store.marks.between(startUs, endUs).filter(isNews);
    const times = events.map(({ atUs }) => atUs);
    const keyframes = timingOf(startUs, endUs, times);
    const flight = message && { ms: keyframes.at(-1)!.ms + FLIGHT_MS, us: message.receivedUs };
    this.keyframes = flight ? [...keyframes, flight] : keyframes;
  }

  /** A change with nothing to play ends at once. */
  start(): void {
    if (this.keyframes.length === 1 || isMotionReduced(this.store)) return this.finish();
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
    this.elapsedMs += Math.min(LONGEST_FRAME_MS, nowMs - this.lastMs);
    if (nowUs < toUs) this.elapsedMs = Math.min(this.elapsedMs, elapsedAt(this.keyframes, nowUs));
    this.lastMs = nowMs;
    if (this.elapsedMs >= this.keyframes.at(-1)!.ms) return this.finish();
    this.look(timeAt(this.keyframes, this.elapsedMs));
    this.store.options.nextFrame(this.step);
  };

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
    this.options.onEnd(isComplete);
  }
}

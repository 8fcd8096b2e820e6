import { isTask, type Step } from '../logic/lesson.ts';
import { SpeedControl } from '../../../app/guide/document/speed.ts';

/** Auto speed may show a wait or an action in slow motion for this long in real time. Then the clock speeds up. */
const WATCHING_MS = 12_000;

/** The speeds of a lesson, which also limits how long the learner has to watch in slow motion. */
export class LessonSpeed extends SpeedControl {
  private watchingSinceMs = 0;
  /** The clock was taken off Auto speed, so that an action's effect doesn't take minutes. */
  private isHurrying = false;

  /** The speed until the learner acts: real time in a task, paused for a prediction, and nearly paused for reading. */
  setFor(step: Step): void {
    if (step.predict) this.pause();
    else if (isTask(step)) this.realTime();
    else this.slow();
  }

  /** Call this when a wait or an action starts. */
  startWatching(): void {
    this.watchingSinceMs = performance.now();
  }

  get hasWatchedEnough(): boolean {
    return performance.now() > this.watchingSinceMs + WATCHING_MS;
  }

  /** Call this when a new step or action is about to set the speed. */
  resetHurry(): void {
    this.isHurrying = false;
  }

  /** Runs the rest of an action's effect, which ends at `effectEndUs`, in real time if Auto speed takes too long. */
  limitSlowMotion(effectEndUs: number): void {
    const { clock, nowUs } = this.store.playback.getState();
    const hurries = this.hasWatchedEnough && nowUs < effectEndUs;
    if (hurries === this.isHurrying || clock.paused || (hurries && clock.mode !== 'auto')) return;
    this.isHurrying = hurries;
    if (hurries) this.realTime();
    else this.normal();
  }
}

import { isTask, type Step } from '../logic/lesson.ts';
import { SpeedControl } from '../../../app/guide/document/speed.ts';

/** Auto speed may show a wait or an action in slow motion for this long in real time. Then the clock speeds up. */
const WATCHING_MS = 12_000;

/** The speed rules of a lesson. The player reports what happens, and this class sets the clock. */
export class LessonSpeed extends SpeedControl {
  private watchingSinceMs = 0;
  /** The clock was taken off Auto speed, so that an action's effect doesn't take minutes. */
  private isHurrying = false;

  /**
   * Sets the speed until the learner acts: real time in a task, paused for a prediction, and nearly paused for reading.
   * `step` is undefined at the ending, which runs at normal speed.
   */
  stepShown(step: Step | undefined): void {
    this.isHurrying = false;
    if (!step) this.normal();
    else if (step.predict) this.pause();
    else if (isTask(step)) this.realTime();
    else this.slow();
  }

  /** Shows the wait for the next step at Auto speed. */
  waitStarted(): void {
    this.watchingSinceMs = performance.now();
    this.normal();
  }

  /** Shows the effect of the learner's command at Auto speed. A wait keeps its own speed. */
  actionTaken(isWaiting: boolean): void {
    this.isHurrying = false;
    if (!isWaiting) this.waitStarted();
  }

  /** Returns to the step's speed, unless the learner has chosen one. */
  actionEnded(step: Step | undefined, isStuck: boolean): void {
    if (this.store.playback.getState().clock.mode !== 'auto') return;
    if (isStuck) this.slow();
    else this.stepShown(step);
  }

  /** Runs through the time for which a task's conditions must hold. */
  settlingChanged(isSettling: boolean): void {
    if (isSettling) this.fastForward();
    else this.normal();
  }

  get hasWatchedEnough(): boolean {
    return performance.now() > this.watchingSinceMs + WATCHING_MS;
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

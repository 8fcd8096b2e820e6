import type { Direction } from '../../../../protocol/index.ts';
import type { Store } from '../../../../app/state/index.ts';
import { isTask } from '../../logic/lesson.ts';
import { directionDuring, directionToNext, effectUsIn, READING, directionSkipping } from '../../logic/pacing.ts';
import type { Playthrough } from '../../logic/playthrough.ts';

/** Directs the worker's clock as the player reports what happens. It never changes the tempo that the user chose. */
export class LessonSpeed {
  private readonly store: Store;
  /** The page learns of a pause only with the next frame. Opening a lesson's link pauses too. */
  private hasPaused = true;

  constructor(store: Store) {
    this.store = store;
  }

  /** The latest step is shown. The ending is free play. */
  stepShown(playthrough: Playthrough): void {
    const { index, lesson } = playthrough;
    const step = lesson.steps[index]!;
    if (index === lesson.steps.length - 1) return this.release();
    this.direct(directionDuring(playthrough));
    if (step.predict || step.countdown || (!isTask(step) && this.hasOwnSpeed)) this.pause();
    else this.play();
  }

  waitStarted(playthrough: Playthrough, deadlineUs?: number): void {
    this.direct({ ...directionToNext(playthrough), deadlineUs });
    this.play();
  }

  /** Races through a wait, or through the time for which a task's conditions must hold. */
  skip(playthrough: Playthrough): void {
    this.direct(directionSkipping(playthrough));
    this.play();
  }

  /** A task's conditions stopped holding, so the learner's change is still taking effect. */
  settlingEnded(playthrough: Playthrough): void {
    this.stepShown(playthrough);
    this.actionTaken(playthrough, true);
  }

  /** Ends a wait that the learner left, or that can't succeed. */
  rest(): void {
    this.direct(READING);
    if (this.hasOwnSpeed) this.pause();
  }

  /** Plays the effect of the learner's command. One that only reads plays until it has answered. */
  actionTaken({ index, lesson }: Playthrough, changes: boolean): void {
    const step = lesson.steps[index];
    this.store.session.advise({ type: 'effect', forUs: step && changes ? effectUsIn(step) : 0 });
    this.play();
  }

  /** Stops the clock while no player follows it. */
  hold(): void {
    this.direct(null);
    if (!this.store.session.isServed) this.pause();
  }

  /** Leaves the clock running without a direction. */
  release(): void {
    this.direct(null);
    // The page has returned to a shared cluster, whose clock the lesson never changed.
    if (!this.store.session.isServed) this.play();
  }

  play(): void {
    const isPaused = this.hasPaused || this.store.playback.getState().clock.paused;
    // Set this first, because a subscriber to the clock may call back into this class.
    this.hasPaused = false;
    if (isPaused) this.store.clock({ type: 'play' });
  }

  /** A chosen speed ignores directions, so the clock is paused for reading instead. */
  private get hasOwnSpeed(): boolean {
    return this.store.playback.getState().clock.mode !== 'auto';
  }

  private pause(): void {
    this.hasPaused = true;
    this.store.clock({ type: 'pause' });
  }

  private direct(direction: Direction | null): void {
    this.store.session.advise({ type: 'direct', direction });
  }
}

import type { Store } from '../../state/index.ts';

/** Slow enough that the reader misses nothing, while messages still move. */
const READING_SPEED = 0.01;
/** A wait starts at this speed and doubles every `DOUBLING_MS` of real time, up to `MAX_SPEED`. */
const START_SPEED = 8;
const DOUBLING_MS = 500;
const MAX_SPEED = 128;

/** The only way in which the guide changes the simulation's speed. */
export class SpeedControl {
  protected readonly store: Store;
  private speed: number | 'auto' = 'auto';
  private fastSinceMs = 0;

  constructor(store: Store) {
    this.store = store;
  }

  /** Nearly pauses while the user reads. */
  slow(): void {
    this.set(READING_SPEED);
    this.play();
  }

  /** Keeps time from racing while the user reads a task. */
  realTime(): void {
    this.set(1);
    this.play();
  }

  pause(): void {
    this.set('auto');
    this.store.clock({ type: 'pause' });
  }

  normal(): void {
    // The page has returned to a shared cluster, whose clock the guide never changed.
    if (this.store.session.isServed) return;
    this.set('auto');
    this.play();
  }

  /** Starts running through a wait. Call `accelerate` until the wait is over. */
  fastForward(): void {
    this.fastSinceMs = performance.now();
    this.accelerate();
    this.play();
  }

  accelerate(): void {
    const doublings = Math.floor((performance.now() - this.fastSinceMs) / DOUBLING_MS);
    this.set(Math.min(MAX_SPEED, START_SPEED * 2 ** doublings));
  }

  /** Replaces Auto with a fixed speed until the returned function is called. A speed that the user chose stays. */
  replaceAuto(speed: number): () => void {
    const { playback, session } = this.store;
    if (playback.getState().clock.mode === 'auto') this.set(speed);
    return () => {
      if (playback.getState().fixedSpeed === speed && !session.isServed) this.set('auto');
    };
  }

  private set(speed: number | 'auto'): void {
    if (speed === this.speed) return;
    // Set this first, because a subscriber to the clock may call back into this class.
    this.speed = speed;
    this.store.clock({ type: 'speed', speed });
  }

  private play(): void {
    if (this.store.playback.getState().clock.paused) this.store.clock({ type: 'play' });
  }
}

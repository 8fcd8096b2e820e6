import type { Engine } from './engine.ts';
import type { Runnable } from './queue.ts';

/** Something that expires when its deadline passes. */
export interface Expiring {
  expire(): void;
}

/** A deadline that has been set. Setting `callback` to null cancels it for free: nothing is taken out of the event queue. */
export interface Deadline {
  readonly atUs: number;
  callback: (() => void) | Expiring | null;
}

/**
 * All deadlines with the same duration. They expire in the order that they were set, so one list and one queue entry
 * serve any number of in-flight requests, and per-request timeouts add nothing to the heap.
 */
class DeadlineList implements Runnable {
  private readonly pending: Deadline[] = [];
  private head = 0;
  private armed = false;
  private readonly engine: Engine;
  private readonly durationUs: number;

  constructor(engine: Engine, durationUs: number) {
    this.engine = engine;
    this.durationUs = durationUs;
  }

  add(callback: (() => void) | Expiring): Deadline {
    const deadline: Deadline = { atUs: this.engine.nowUs + this.durationUs, callback };
    this.forgetCancelled();
    this.pending.push(deadline);
    if (!this.armed) this.arm(deadline.atUs);
    return deadline;
  }

  run(): void {
    this.armed = false;
    while (this.head < this.pending.length) {
      const deadline = this.pending[this.head];
      if (deadline.callback && deadline.atUs > this.engine.nowUs) break;
      this.head++;
      const callback = deadline.callback;
      deadline.callback = null;
      if (typeof callback === 'function') callback();
      else callback?.expire();
    }
    this.trim();
    if (!this.armed && this.head < this.pending.length) this.arm(this.pending[this.head].atUs);
  }

  /**
   * Drops canceled deadlines early. Nearly all are canceled within milliseconds, and keeping them until they're due
   * would promote them to the garbage collector's old generation.
   */
  private forgetCancelled(): void {
    const { pending } = this;
    while (this.head < pending.length && pending[this.head].callback === null) this.head++;
    this.trim();
  }

  private arm(atUs: number): void {
    this.armed = true;
    this.engine.enqueue(atUs, this);
  }

  private trim(): void {
    if (this.head < 1024 && this.head < this.pending.length) return;
    this.pending.splice(0, this.head);
    this.head = 0;
  }
}

/** Timeouts grouped by duration. Use this for timers that are nearly always canceled, and `engine.after` for others. */
export class Deadlines {
  private readonly lists = new Map<number, DeadlineList>();
  private readonly engine: Engine;

  constructor(engine: Engine) {
    this.engine = engine;
  }

  /** Runs the callback after `durationUs`, unless the returned deadline's `callback` is set to null first. */
  add(durationUs: number, callback: (() => void) | Expiring): Deadline {
    let list = this.lists.get(durationUs);
    if (!list) this.lists.set(durationUs, (list = new DeadlineList(this.engine, durationUs)));
    return list.add(callback);
  }
}

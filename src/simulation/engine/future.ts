import type { Process, Task, Waitable } from './process.ts';

/** A value that's resolved once. Waiting tasks resume in the order that they started waiting. */
export class Future<T> implements Waitable {
  ready = false;
  value: T | undefined = undefined;
  /** There is nearly always just one waiter, so the first is stored without a list. */
  private first: Task | null = null;
  private others: Task[] | null = null;

  /** Sets the value and wakes the waiters. Later calls change nothing. */
  resolve(value: T): void {
    if (this.ready) return;
    this.ready = true;
    this.value = value;
    const { first, others } = this;
    this.first = this.others = null;
    if (first) first.wake(value);
    if (others) for (const task of others) task.wake(value);
  }

  /**
   * Like `resolve`, but resumes the waiter within the current event. Used by deliveries, which run outside any task.
   */
  hand(value: T): void {
    const { first } = this;
    if (this.ready || first === null || this.others !== null) return this.resolve(value);
    this.ready = true;
    this.value = value;
    this.first = null;
    first.goOn(value);
  }

  subscribe(task: Task): void {
    if (this.first === null && this.others === null) this.first = task;
    else (this.others ??= []).push(task);
  }

  unsubscribe(task: Task): void {
    if (this.first === task) this.first = null;
    const index = this.others ? this.others.indexOf(task) : -1;
    if (index >= 0) this.others!.splice(index, 1);
  }

  /** Waits for the value: `const reply = yield* future.wait()`. */
  *wait(): Process<T> {
    return (yield this) as T;
  }
}

/** A notification without memory: `yield* signal.wait()` sleeps until the next `notify`. */
export class Signal implements Waitable {
  readonly ready = false;
  readonly value = undefined;
  private waiters: Task[] = [];

  notify(): void {
    if (this.waiters.length === 0) return;
    const waiters = this.waiters;
    this.waiters = [];
    for (const task of waiters) task.wake(undefined);
  }

  subscribe(task: Task): void {
    this.waiters.push(task);
  }

  unsubscribe(task: Task): void {
    const index = this.waiters.indexOf(task);
    if (index >= 0) this.waiters.splice(index, 1);
  }

  *wait(): Process<void> {
    yield this;
  }
}

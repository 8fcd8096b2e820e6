import type { LazyModule } from '../loading/lazy-module.ts';
import type { Actor } from './actor.ts';
import type { Call } from './connection.ts';
import type { Link } from './chain.ts';
import type { Engine } from './engine.ts';
import type { QueueEntry, Runnable } from './queue.ts';
import type { SpanId } from './trace.ts';

/** What a process may yield: a number of microseconds to sleep, or something that wakes it. */
export type Wait = number | Waitable;

/** A process: a generator that runs on the virtual clock. `const pod = yield* client.pods.get(…)`. */
export type Process<T = void> = Generator<Wait, T, unknown>;

/** Something a task can wait for. When `ready`, the task goes on at once with `value`. */
export interface Waitable {
  readonly ready: boolean;
  readonly value: unknown;
  subscribe(task: Task): void;
  unsubscribe(task: Task): void;
}

/** Indexes of the logged commands that are responsible for a task. Only a watchdog reads it. */
export interface Origin {
  commands: readonly number[];
}

/** Sleeps for `durationUs` microseconds of virtual time (≥ 0). */
export function* sleep(durationUs: number): Process<void> {
  yield durationUs;
}

/**
 * A running process, owned by an actor: it stops when the actor crashes and waits while the actor is frozen.
 * `span` is the cause that everything it does is traced back to.
 */
export class Task implements Runnable, Link<Task> {
  ahead: Task | null = null;
  behind: Task | null = null;
  span: SpanId;
  finished = false;
  onDone: ((value: unknown) => void) | undefined;
  /** The request that this task's return value responds to. */
  call: Call | undefined;
  /** Inherited from the task that spawned this one. */
  origin: Origin | undefined;
  /** The record of the packet that this task is responding to. Only packet trails read it. */
  serving: object | undefined;
  private input: unknown = undefined;
  private entry: QueueEntry | null = null;
  private waitingFor: Waitable | null = null;
  readonly engine: Engine;
  readonly actor: Actor;
  private readonly generator: Process<unknown>;

  constructor(engine: Engine, actor: Actor, generator: Process<unknown>, span: SpanId) {
    this.engine = engine;
    this.actor = actor;
    this.generator = generator;
    this.origin = engine.task?.origin;
    this.span = span;
  }

  /** Schedules the task to resume with `value` at the current time, after the events that are already due. */
  wake(value: unknown): void {
    if (this.finished) return;
    this.input = value;
    this.waitingFor = null;
    this.entry = this.engine.enqueue(this.engine.nowUs, this);
  }

  /** Resumes the task with `value` within the current event. Call it only while no task is running. */
  goOn(value: unknown): void {
    if (this.finished) return;
    this.input = value;
    this.waitingFor = null;
    this.run();
  }

  run(): void {
    if (this.finished) return;
    if (this.actor.holdsWhileFrozen(this)) return;
    this.entry = null;
    this.resume(this.span);
  }

  /** Stops the whole engine at this point of the task until the module is loaded. */
  holdFor(module: LazyModule): void {
    const { span } = this.engine;
    this.waitingFor = null;
    this.engine.hold(module, () => this.resume(span));
  }

  private resume(span: SpanId): void {
    const engine = this.engine;
    const outerTask = engine.task;
    const outerSpan = engine.span;
    engine.task = this;
    engine.span = span;
    engine.onTask?.();
    // There is no `finally` here. An exception ends the run, and the crash report needs the running task.
    this.advance();
    engine.task = outerTask;
    engine.span = outerSpan;
  }

  /** Switches the task to another cause, as a worker does for each key that it takes from its queue. */
  follow(span: SpanId): void {
    this.span = span;
    this.engine.span = span;
    this.engine.onTask?.();
  }

  /** Cancels the task. Its `finally` blocks run, but its caller isn't notified. */
  cancel(): void {
    if (this.finished) return;
    this.finished = true;
    if (this.entry) this.entry.target = null;
    this.waitingFor?.unsubscribe(this);
    this.actor.forget(this);
    // A task that cancels itself is inside its own generator, which must not be re-entered.
    if (this.engine.task !== this) this.generator.return(undefined);
  }

  private advance(): void {
    let input = this.input;
    for (;;) {
      const step = this.generator.next(input);
      if (this.finished) return;
      if (step.done) return this.finish(step.value);
      const wait = step.value;
      if (typeof wait === 'number') {
        this.input = undefined;
        this.entry = this.engine.enqueue(this.engine.nowUs + wait, this);
        return;
      }
      if (!wait.ready) {
        this.waitingFor = wait;
        wait.subscribe(this);
        return;
      }
      input = wait.value;
    }
  }

  private finish(value: unknown): void {
    this.finished = true;
    this.actor.forget(this);
    this.onDone?.(value);
    if (this.call) this.engine.network.answer(this.call, value);
  }
}

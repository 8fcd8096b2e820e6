import type { Actor, Process, Task } from '../../../engine/index.ts';

interface TimedWork {
  readonly node: string;
  readonly task: Task;
}

/**
 * Runs work at a given time unless it's canceled first. A key that's running or done is rejected until `cancel` is
 * called, so that no pod is deleted twice. Source: kubernetes v1.32 pkg/controller/tainteviction/timed_workers.go.
 */
export class TimedQueue {
  /** The waiting keys, with the time at which each is due. */
  readonly delayed = new Map<string, number>();
  readonly active = new Set<string>();
  private readonly waiting = new Map<string, TimedWork>();
  private readonly done = new Set<string>();
  private readonly self: Actor;
  private readonly act: (key: string, node: string) => Process<void>;
  /** Matches the workqueue interface for inspection. Keys here never wait for a worker. */
  readonly length = 0;

  constructor(self: Actor, act: (key: string, node: string) => Process<void>) {
    this.self = self;
    this.act = act;
  }

  /** Returns true if the key is waiting, running or done. */
  has(key: string): boolean {
    return this.waiting.has(key) || this.active.has(key) || this.done.has(key);
  }

  nodeOf(key: string): string {
    return this.waiting.get(key)?.node ?? '';
  }

  add(key: string, node: string, atUs: number): void {
    if (this.has(key)) return;
    const task = this.self.spawn(this.run(key, node, atUs - this.self.engine.nowUs));
    this.waiting.set(key, { node, task });
    this.delayed.set(key, atUs);
  }

  /** Forgets the key. True when it was waiting. */
  cancel(key: string): boolean {
    this.done.delete(key);
    const work = this.waiting.get(key);
    if (!work) return false;
    this.waiting.delete(key);
    this.delayed.delete(key);
    work.task.cancel();
    return true;
  }

  private *run(key: string, node: string, delayUs: number): Process<void> {
    if (delayUs > 0) yield delayUs;
    this.waiting.delete(key);
    this.delayed.delete(key);
    this.active.add(key);
    yield* this.act(key, node);
    this.active.delete(key);
    this.done.add(key);
  }
}

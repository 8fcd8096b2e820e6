import type { JobReply, JobRequest } from './job.ts';

// Browsers and Node.js both have these, but this project includes the types of neither.
declare function setTimeout(callback: () => void, delayMs: number): unknown;
declare function clearTimeout(timer: unknown): void;

/** The part of a Web Worker that the runner uses. hosts/node/thread.ts gives a Node.js thread this shape. */
export interface JobWorker {
  postMessage(request: JobRequest): void;
  terminate(): void;
  onmessage: ((event: never) => void) | null;
  onerror: ((event: never) => void) | null;
}

export interface RunnerOptions {
  readonly openWorker: () => JobWorker;
  readonly maxWorkers: number;
  /**
   * The real time that a job may take. Loading its code gets as long again. This also catches a Web Worker that runs
   * out of memory, which stops without an event.
   */
  readonly timeLimitMs?: number;
  /** A limit of another kind, such as CPU time. It's called when a job starts, and returns a function that lifts it. */
  readonly limit?: (onExceeded: () => void) => () => void;
}

/** Why a job has no result. `detail` is the error message, in English. */
export interface Crash {
  readonly reason: 'crashed' | 'timeout';
  readonly detail: string;
}

export type JobOutcome<Result> = { readonly result: Result } | Crash;

interface Task<Input, Result, Progress> {
  readonly input: Input;
  readonly onEnd: (outcome: JobOutcome<Result>) => void;
  readonly onProgress: ((progress: Progress) => void) | undefined;
  /** Functions that lift the task's limits. */
  readonly lifts: (() => void)[];
}

/**
 * Runs the job of one name in workers, one input at a time in each, so that an input that hangs or crashes fails alone.
 * Workers are reused until `close` is called.
 */
export class JobRunner<Input, Result, Progress = never> {
  private readonly name: string;
  private readonly options: RunnerOptions;
  private queue: Task<Input, Result, Progress>[] = [];
  /** Each open worker's task, or undefined while it's idle. */
  private readonly workers = new Map<JobWorker, Task<Input, Result, Progress> | undefined>();

  constructor(name: string, options: RunnerOptions) {
    this.name = name;
    this.options = options;
  }

  /** Opens all workers and has them load the job's code before there is any input. */
  warmUp(): void {
    while (this.workers.size < this.options.maxWorkers) this.open().postMessage({ type: 'job', name: this.name });
  }

  /** Queues an input. Returns a function that cancels it, after which neither listener is called. */
  start(
    input: Input,
    onEnd: (outcome: JobOutcome<Result>) => void,
    onProgress?: (progress: Progress) => void,
  ): () => void {
    const task = { input, onEnd, onProgress, lifts: [] };
    this.queue.push(task);
    this.dispatch();
    return () => {
      this.queue = this.queue.filter((other) => other !== task);
      for (const [worker, running] of this.workers) if (running === task) this.discard(worker);
      this.dispatch();
    };
  }

  /** Never rejects, and never resolves if the runner is closed first. */
  run(input: Input): Promise<JobOutcome<Result>> {
    return new Promise((resolve) => void this.start(input, resolve));
  }

  /** Ends all workers and cancels all inputs. A later input opens new workers. */
  close(): void {
    this.queue = [];
    for (const worker of this.workers.keys()) this.discard(worker);
  }

  private dispatch(): void {
    while (this.queue.length > 0) {
      let worker = [...this.workers].find(([, running]) => !running)?.[0];
      if (!worker && this.workers.size >= this.options.maxWorkers) return;
      const task = this.queue.shift()!;
      try {
        worker ??= this.open();
        worker.postMessage({ type: 'job', name: this.name, input: task.input });
        this.workers.set(worker, task);
        this.setLimits(worker, task, false);
      } catch (error) {
        task.onEnd({ reason: 'crashed', detail: String(error) });
      }
    }
  }

  private open(): JobWorker {
    const worker = this.options.openWorker();
    worker.onmessage = ({ data }: { readonly data: JobReply<Result, Progress> }) => this.receive(worker, data);
    worker.onerror = (event: { readonly message?: string; preventDefault?(): void }) => {
      event.preventDefault?.();
      this.finish(worker, { reason: 'crashed', detail: event.message ?? '' });
    };
    this.workers.set(worker, undefined);
    return worker;
  }

  /** Ignores other messages, which a simulation worker that was started ahead of time may send. */
  private receive(worker: JobWorker, reply: JobReply<Result, Progress>): void {
    const task = this.workers.get(worker);
    if (reply.type === 'job-failed') this.finish(worker, { reason: 'crashed', detail: reply.message });
    else if (reply.type === 'job-done') this.finish(worker, { result: reply.result });
    else if (reply.type === 'job-progress') task?.onProgress?.(reply.progress);
    else if (reply.type === 'job-started' && task) this.setLimits(worker, task, true);
  }

  private setLimits(worker: JobWorker, { lifts }: Task<Input, Result, Progress>, hasStarted: boolean): void {
    const { timeLimitMs, limit } = this.options;
    const onExceeded = (): void => this.finish(worker, { reason: 'timeout', detail: '' });
    for (const lift of lifts.splice(0)) lift();
    if (limit && hasStarted) lifts.push(limit(onExceeded));
    if (timeLimitMs === undefined) return;
    const timer = setTimeout(onExceeded, timeLimitMs);
    lifts.push(() => clearTimeout(timer));
  }

  private finish(worker: JobWorker, outcome: JobOutcome<Result>): void {
    if (!this.workers.has(worker)) return;
    const task = this.workers.get(worker);
    if ('reason' in outcome) this.discard(worker);
    else this.release(worker);
    task?.onEnd(outcome);
    this.dispatch();
  }

  private release(worker: JobWorker): void {
    for (const lift of this.workers.get(worker)?.lifts.splice(0) ?? []) lift();
    this.workers.set(worker, undefined);
  }

  private discard(worker: JobWorker): void {
    this.release(worker);
    this.workers.delete(worker);
    worker.terminate();
  }
}

import type { DrillReply, DrillRequest } from '../logic/types.ts';

export interface PoolOptions {
  readonly openWorker: () => Worker;
  readonly maxWorkers: number;
  /** The real time that one request may take. A worker that runs out of memory stops without an event. */
  readonly timeLimitMs: number;
}

/** Why a request has no reply. `detail` is the worker's error message, in English. */
export interface Crash {
  readonly reason: 'crashed' | 'timeout';
  readonly detail: string;
}

interface Job {
  readonly request: DrillRequest;
  readonly resolve: (result: DrillReply | Crash) => void;
}

/** Sends requests to simulation workers, one at a time to each. A worker is reused unless it has crashed. */
export class WorkerPool {
  private readonly options: PoolOptions;
  private readonly queue: Job[] = [];
  private readonly idle: Worker[] = [];
  private readonly busy = new Map<Worker, ReturnType<typeof setTimeout>>();

  constructor(options: PoolOptions) {
    this.options = options;
  }

  /** Never rejects, and never resolves if the pool is closed first. */
  ask<R extends DrillRequest>(request: R): Promise<Extract<DrillReply, { step: R['step'] }> | Crash> {
    return new Promise((resolve) => {
      this.queue.push({ request, resolve: resolve as Job['resolve'] });
      this.dispatch();
    });
  }

  /** Ends all workers and drops their requests. A later request starts new workers. */
  close(): void {
    for (const timer of this.busy.values()) clearTimeout(timer);
    for (const worker of [...this.idle.splice(0), ...this.busy.keys()]) worker.terminate();
    this.busy.clear();
    this.queue.length = 0;
  }

  private dispatch(): void {
    while (this.queue.length > 0 && this.busy.size < this.options.maxWorkers) {
      const job = this.queue.shift()!;
      try {
        this.send(this.idle.pop() ?? this.options.openWorker(), job);
      } catch (error) {
        job.resolve({ reason: 'crashed', detail: String(error) });
      }
    }
  }

  private send(worker: Worker, { request, resolve }: Job): void {
    const finish = (result: DrillReply | Crash): void => {
      if (!this.busy.has(worker)) return;
      clearTimeout(this.busy.get(worker));
      this.busy.delete(worker);
      if ('reason' in result) worker.terminate();
      else this.idle.push(worker);
      resolve(result);
      this.dispatch();
    };
    // A worker that was started ahead of time may still send other messages.
    worker.onmessage = ({ data }: MessageEvent<DrillReply>) => void (data.step === request.step && finish(data));
    worker.onerror = (event) => {
      event.preventDefault();
      finish({ reason: 'crashed', detail: event.message ?? '' });
    };
    worker.postMessage(request);
    const timer = setTimeout(() => finish({ reason: 'timeout', detail: '' }), this.options.timeLimitMs);
    this.busy.set(worker, timer);
  }
}

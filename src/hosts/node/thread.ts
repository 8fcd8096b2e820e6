import { availableParallelism } from 'node:os';
import { type ResourceLimits, Worker } from 'node:worker_threads';
import type { JobRequest } from '../../session/jobs/job.ts';
import type { JobWorker } from '../../session/jobs/runner.ts';

/** How many threads a command uses at most. */
export const MAX_THREADS = Math.min(4, availableParallelism());

/** Wraps a Node.js worker thread in the Web Worker interface. */
export class Thread implements JobWorker {
  onmessage: ((event: { readonly data: unknown }) => void) | null = null;
  onerror: ((error: Error) => void) | null = null;
  private readonly worker: Worker;

  constructor(entry: URL, resourceLimits?: ResourceLimits) {
    this.worker = new Worker(entry, { resourceLimits });
    this.worker
      .on('message', (data) => this.onmessage?.({ data }))
      .on('error', (error: Error) => this.onerror?.(error));
  }

  postMessage(request: JobRequest): void {
    this.worker.postMessage(request);
  }

  terminate(): void {
    void this.worker.terminate();
  }
}

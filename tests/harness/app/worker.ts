import { arrange, type LayoutRequest } from '../../../src/app/views/explore/arrange.ts';
import { WorkerHost } from '../../../src/hosts/worker/worker-host.ts';
import type { Foresight, ViewerMessage } from '../../../src/protocol/index.ts';
import { answerJob, type JobFile, type JobRequest } from '../../../src/session/jobs/job.ts';
import '../../../src/simulation/cluster/preload.ts';

// With a type argument, Vitest wouldn't recognize the glob, and would cache a list without new jobs.
const jobs = import.meta.glob('../../../src/features/*/logic/*.job.ts') as Record<string, () => Promise<JobFile>>;
const running = new Set<InProcessWorker>();

/** Replaces `Worker` for the simulation, its jobs and the graph layout. It works only during `runWorkers`. */
export class InProcessWorker {
  onmessage: ((event: { data: unknown }) => void) | null = null;
  private readonly isLayout: boolean;
  private readonly inbox: unknown[] = [];
  private readonly outbox: unknown[] = [];
  private isTerminated = false;
  private host: WorkerHost | undefined;
  private nextTurn: { readonly run: () => void; readonly delayMs: number } | undefined;
  /** Each reading of the clock costs 1 ms, so that a turn ends after the same work on every machine. */
  private workMs = 0;

  constructor(url: URL) {
    this.isLayout = url.pathname.includes('layout.worker');
    running.add(this);
  }

  postMessage(message: unknown): void {
    // The page's spare worker is kept in a module, so it outlives the page that opened it.
    if (!this.isTerminated) running.add(this);
    this.inbox.push(structuredClone(message));
  }

  terminate(): void {
    this.isTerminated = true;
    running.delete(this);
  }

  run(): void {
    for (const message of this.inbox.splice(0)) this.receive(message);
    do {
      const turn = this.nextTurn;
      this.nextTurn = undefined;
      turn?.run();
      this.workMs = 0;
    } while (this.isBusy);
    for (const data of this.outbox.splice(0)) if (running.has(this)) this.onmessage?.({ data });
  }

  private get isBusy(): boolean {
    return this.nextTurn?.delayMs === 0;
  }

  private receive(message: unknown): void {
    if (this.isLayout) {
      const request = message as LayoutRequest;
      this.outbox.push({ number: request.number, places: arrange(request) });
    } else if ((message as JobRequest).type === 'job') {
      void answerJob(jobs, message as JobRequest, (reply) => void this.outbox.push(structuredClone(reply)));
    } else if ((message as ViewerMessage | Foresight).type !== 'foresee') {
      this.host ??= new WorkerHost({
        post: (reply) => void this.outbox.push(structuredClone(reply)),
        nowMs: () => performance.now() + this.workMs++,
        later: (run, delayMs) => void (this.nextTurn = { run, delayMs }),
      });
      if ((message as ViewerMessage).type === 'start') this.host.forget();
      this.host.receive(message as ViewerMessage);
    }
  }
}

/** Lets each worker read its messages, take a turn and deliver its replies. */
export function runWorkers(): void {
  for (const worker of running) worker.run();
}

export function terminateWorkers(): void {
  running.clear();
}

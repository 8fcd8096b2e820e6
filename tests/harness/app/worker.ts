import { onTestFinished } from 'vitest';
import { arrange, type LayoutRequest } from '../../../src/app/views/explore/arrange.ts';
import { WorkerHost } from '../../../src/hosts/worker/worker-host.ts';
import type { Foresight, HostMessage, SimulationCommand, ViewerMessage } from '../../../src/protocol/index.ts';
import { answerJob, type JobFile, type JobRequest } from '../../../src/session/jobs/job.ts';
import '../../../src/simulation/cluster/preload.ts';

// With a type argument, Vitest wouldn't recognize the glob, and would cache a list without new jobs.
const jobs = import.meta.glob('../../../src/features/*/logic/*.job.ts') as Record<string, () => Promise<JobFile>>;
const running = new Set<InProcessWorker>();
let stalls = false;
let onLogged: ((command: SimulationCommand, isLeaving: boolean) => void) | undefined;

/** Replaces `Worker` for the simulation, its jobs and the graph layout. It works only during `runWorkers`. */
export class InProcessWorker {
  onmessage: ((event: { data: unknown }) => void) | null = null;
  onerror: ((event: ErrorEvent) => void) | null = null;
  private readonly isLayout: boolean;
  private readonly inbox: unknown[] = [];
  private readonly outbox: unknown[] = [];
  private isTerminated = false;
  private host: WorkerHost | undefined;
  private nextTurn: { readonly run: () => void; readonly delayMs: number } | undefined;
  /** Each reading of the clock costs 1 ms, so that a turn ends after the same work on every machine. */
  private workMs = 0;
  /** Whether it has been asked to start or replay, and then whether it has reported some progress. */
  private replay: 'asked' | 'under way' | undefined;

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

  run(delivers: boolean): void {
    for (const message of this.inbox.splice(0)) this.receive(message);
    do {
      if (this.isStalled) break;
      const turn = this.nextTurn;
      this.nextTurn = undefined;
      turn?.run();
      this.workMs = 0;
    } while (this.isBusy);
    for (const data of delivers ? this.outbox.splice(0) : []) if (running.has(this)) this.onmessage?.({ data });
  }

  get isStalled(): boolean {
    return stalls && this.replay === 'under way';
  }

  get isReplaying(): boolean {
    return this.replay !== undefined;
  }

  private post(reply: HostMessage): void {
    if (reply.type === 'progress') this.replay = reply.done ? undefined : 'under way';
    if (reply.type === 'logged') onLogged?.(reply.entry.command, this.isReplaying);
    this.outbox.push(structuredClone(reply));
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
        post: (reply) => this.post(reply),
        // On a slow host, a replay's first turn ends after one slice.
        nowMs: () => performance.now() + this.workMs++ * (stalls && this.isReplaying ? 1_000 : 1),
        later: (run, delayMs) => void (this.nextTurn = { run, delayMs }),
      });
      if ((message as ViewerMessage).type === 'start') this.host.forget();
      if (/^(start|branch)$/.test((message as ViewerMessage).type)) this.replay = 'asked';
      this.host.receive(message as ViewerMessage);
    }
  }
}

/** Lets each worker read its messages, take a turn and deliver its replies. */
export function runWorkers({ delivers = true } = {}): void {
  for (const worker of running) worker.run(delivers);
}

/** Makes each start or replay stop after its first slice, until the returned function is called. Cancel still works. */
export function stallReplays(): () => void {
  const finish = (): void => void (stalls = false);
  stalls = true;
  onTestFinished(finish);
  return finish;
}

export const hasStalledReplay = (): boolean => [...running].some(({ isStalled }) => isStalled);

/** Ends the workers that are replaying, as running out of memory does. */
export function crashReplay(): void {
  for (const worker of [...running].filter(({ isReplaying }) => isReplaying))
    worker.onerror?.(new ErrorEvent('error', { message: 'out of memory' }));
}

/** Until the test ends, reports each command that a host logs, and whether that host is replaying another branch. */
export function watchLog(listener: typeof onLogged): void {
  onLogged = listener;
  onTestFinished(() => (onLogged = undefined));
}

export function terminateWorkers(): void {
  running.clear();
}

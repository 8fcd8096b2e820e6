import { availableParallelism } from 'node:os';
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import type { Failure, FailureOutcome } from '../logic/types.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import '../../../simulation/cluster/preload.ts';
import { tryFailure } from '../logic/answer.ts';

const MAX_THREADS = 4;

/**
 * A drill runs a lot of code a few thousand times each. Node.js 20 would spend a third of the CPU time optimizing that
 * code, on cores that the other threads need. Later versions don't have this flag.
 */
export function optimizeOnlyHotCode(): void {
  if (process.versions.node.startsWith('20.')) setFlagsFromString('--interrupt-budget=1000000');
}

interface Job {
  readonly session: SessionFile;
  readonly failures: readonly Failure[];
  /** Holds the index of the next failure. Each thread takes its own work, so none waits for the busy main thread. */
  readonly next: Int32Array;
}

type Done = readonly [index: number, outcome: FailureOutcome];

function* work({ session, failures, next }: Job): Generator<Done> {
  for (let index; (index = Atomics.add(next, 0, 1)) < failures.length;)
    yield [index, tryFailure(session, failures[index]!)];
}

// The server is bundled into one file, so a worker thread loads that same file and starts here.
const drillJob = (workerData as { readonly drillJob?: Job } | null | undefined)?.drillJob;
if (drillJob) for (const done of work(drillJob)) parentPort!.postMessage(done);

/**
 * Tries the failures in this thread and in worker threads, and returns the outcomes in the same order. Rejects if a
 * simulation crashes or a worker can't start.
 */
export async function tryFailures(
  session: SessionFile,
  failures: readonly Failure[],
  onProgress: (done: number) => void,
): Promise<FailureOutcome[]> {
  const job: Job = { session, failures, next: new Int32Array(new SharedArrayBuffer(4)) };
  const outcomes: FailureOutcome[] = [];
  const threads = Math.min(MAX_THREADS, availableParallelism(), failures.length);
  const workers = Array.from(
    { length: threads - 1 },
    () => new Worker(new URL(import.meta.url), { workerData: { drillJob: job } }),
  );
  try {
    return await new Promise((resolve, reject) => {
      let count = 0;
      const take = ([index, outcome]: Done): void => {
        outcomes[index] = outcome;
        onProgress(++count);
        if (count === failures.length) resolve(outcomes);
      };
      const workHere = async (): Promise<void> => {
        for (const done of work(job)) await setImmediate(take(done));
      };
      for (const worker of workers) worker.on('message', take).on('error', reject);
      workHere().catch(reject);
    });
  } finally {
    Atomics.store(job.next, 0, failures.length);
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
}

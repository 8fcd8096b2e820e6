import { availableParallelism } from 'node:os';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import type { HandIn } from '../logic/hand-in.ts';
import type { Row } from '../logic/result.ts';
import type { Lesson } from '../../lesson/logic/lesson.ts';
import '../../../simulation/cluster/preload.ts';
import { gradeHandIn } from '../logic/grade.ts';

const MAX_WORKERS = 4;
const HEAP_MIB = 1_024;
const POLL_MS = 100;

type Outcome = Pick<Row, 'grade' | 'problem'>;

// The server is bundled into one file, so a worker thread loads that same file and starts here.
const lessonJson = (workerData as { readonly lessonToGrade?: string } | null | undefined)?.lessonToGrade;
if (lessonJson !== undefined) {
  const lesson = JSON.parse(lessonJson) as Lesson;
  parentPort!.on('message', (handIn: HandIn) => parentPort!.postMessage(gradeHandIn(lesson, handIn)));
  parentPort!.postMessage('ready');
}

/** Resolves once the worker has loaded, so that its start doesn't count toward a hand-in's time limit. */
function startWorker(lesson: Lesson): Promise<Worker> {
  const worker = new Worker(new URL(import.meta.url), {
    workerData: { lessonToGrade: JSON.stringify(lesson) },
    resourceLimits: { maxOldGenerationSizeMb: HEAP_MIB },
  });
  return new Promise((resolve, reject) => worker.once('message', () => resolve(worker)).on('error', reject));
}

/** How many hand-ins are being replayed. */
let running = 0;

/**
 * Calls `onLimit` once a replay has used `limitMs` of CPU time, so that a busy or sleeping machine fails no one. Node.js
 * measures only the whole process, which the running replays share equally. Returns a function that ends the count.
 */
function limitCpuTime(limitMs: number, onLimit: () => void): () => void {
  let [usedMs, cpu, wallMs] = [0, process.cpuUsage(), performance.now()];
  running++;
  const timer = setInterval(() => {
    const { user, system } = process.cpuUsage(cpu);
    usedMs += Math.min((user + system) / 1_000 / running, performance.now() - wallMs);
    [cpu, wallMs] = [process.cpuUsage(), performance.now()];
    if (usedMs > limitMs) onLimit();
  }, POLL_MS);
  return () => {
    running--;
    clearInterval(timer);
  };
}

function ask(worker: Worker, handIn: HandIn, limitMs: number): Promise<Outcome> {
  return new Promise((resolve) => {
    const end = (outcome: Outcome): void => {
      stopCounting();
      worker.off('message', end).off('error', fail);
      resolve(outcome);
    };
    const fail = ({ message }: Error): void => end({ problem: { reason: 'crashed', detail: message } });
    const stopCounting = limitCpuTime(limitMs, () => end({ problem: { reason: 'timeout' } }));
    worker.on('message', end).on('error', fail).postMessage(handIn);
  });
}

/**
 * Grades hand-ins in worker threads, and returns the outcomes in the same order. A worker that takes longer than
 * `limitMs` of CPU time for one hand-in, or runs out of memory, is replaced. Rejects if a worker can't start.
 */
export async function gradeAll(
  lesson: Lesson,
  handIns: readonly HandIn[],
  limitMs: number,
  onProgress: (done: number) => void,
): Promise<Outcome[]> {
  const outcomes: Outcome[] = [];
  let [next, done] = [0, 0];
  const work = async (): Promise<void> => {
    let worker: Worker | undefined;
    while (next < handIns.length) {
      const index = next++;
      worker ??= await startWorker(lesson);
      const { problem } = (outcomes[index] = await ask(worker, handIns[index]!, limitMs));
      onProgress(++done);
      if (problem?.reason !== 'timeout' && problem?.reason !== 'crashed') continue;
      await worker.terminate();
      worker = undefined;
    }
    await worker?.terminate();
  };
  await Promise.all(Array.from({ length: Math.min(MAX_WORKERS, availableParallelism()) }, work));
  return outcomes;
}

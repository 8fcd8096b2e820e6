import type { CommandContext } from '../../../hosts/node/command.ts';
import { MAX_THREADS } from '../../../hosts/node/thread.ts';
import { JobRunner } from '../../../session/jobs/runner.ts';
import type { Lesson } from '../../lesson/logic/index.ts';
import { type GradeRequest, gradeRequests, type GradeVerdict, verdictOf } from '../logic/grade-request.ts';
import type { HandIn } from '../logic/hand-in.ts';

const HEAP_MIB = 1_024;
const POLL_MS = 100;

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

interface GradingOptions extends CommandContext {
  /** The CPU time that one hand-in may take. */
  readonly limitMs: number;
  readonly onProgress: (done: number) => void;
}

/** Grades hand-ins in threads, and returns the verdicts in the same order. */
export async function gradeAll(
  originals: readonly Lesson[],
  handIns: readonly HandIn[],
  { openThread, limitMs, onProgress }: GradingOptions,
): Promise<GradeVerdict[]> {
  const runner = new JobRunner<GradeRequest, GradeVerdict>('grade', {
    openWorker: () => openThread({ maxOldGenerationSizeMb: HEAP_MIB }),
    maxWorkers: MAX_THREADS,
    limit: (onExceeded) => limitCpuTime(limitMs, onExceeded),
  });
  const requestFor = gradeRequests(originals);
  let done = 0;
  const grade = async (handIn: HandIn): Promise<GradeVerdict> => {
    const outcome = await runner.run(requestFor(handIn));
    onProgress(++done);
    return verdictOf(outcome);
  };
  return Promise.all(handIns.map(grade)).finally(() => runner.close());
}

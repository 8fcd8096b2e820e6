import { Progress, type Output } from './progress.ts';
import { forbidSkips } from './result.ts';
import { runStage, type Finished, type Stage } from './stage.ts';
import { failureLines, stageRow, type Report } from './summary.ts';

export interface SuiteOptions {
  /** Whether a skipped check counts as a failure. */
  readonly ci: boolean;
  /** How many cores to keep busy. */
  readonly cores: number;
  /** The command that runs one stage of this suite again. */
  readonly rerunStage: (name: string) => string;
  readonly output: Output;
}

/**
 * Runs every stage once, in order, with one stage on each core. Stages share the cores if there are fewer stages. The
 * exclusive stages run last. Prints progress, and a file's first failure as soon as it's known.
 */
export async function runSuite(stages: readonly Stage[], options: SuiteOptions): Promise<Report> {
  const startedAtMs = performance.now();
  const progress = new Progress(options.output, stages.length);
  const finished: Finished[] = [];
  const drain = async (queue: Stage[], cores: number): Promise<void> => {
    for (let stage = queue.shift(); stage; stage = queue.shift())
      finished.push(await runShown(stage, cores, progress, options));
  };
  const [shared, alone] = [stages.filter(({ exclusive }) => !exclusive), stages.filter(({ exclusive }) => exclusive)];
  const lanes = Math.min(options.cores, shared.length);
  try {
    await Promise.all(Array.from({ length: lanes }, () => drain(shared, Math.floor(options.cores / lanes))));
    await drain(alone, 1);
  } finally {
    progress.stop();
  }
  return { stages: finished, wallMs: performance.now() - startedAtMs };
}

/** A stage's output is printed in one piece when it ends, so that it isn't mixed with another one's. */
async function runShown(stage: Stage, cores: number, progress: Progress, options: SuiteOptions): Promise<Finished> {
  const { name } = stage;
  let files = 0;
  progress.update(name);
  const { finished, output } = await runStage(stage, cores, ({ of, failed }) => {
    progress.update(name, [++files, of]);
    if (failed[0]) progress.print(failureLines(failed[0]));
  });
  const result = options.ci ? forbidSkips(finished) : finished;
  const failed = result.failed.map((one) => ({ ...one, rerun: one.rerun ?? options.rerunStage(name) }));
  const judged = { ...finished, ...result, failed };
  progress.end(name);
  progress.print(stageRow(judged));
  if (output !== '' && (failed.length > 0 || !stage.isQuiet)) progress.print(output.replace(/^(?=.)/gm, '       '));
  return judged;
}

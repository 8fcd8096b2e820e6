import type { SessionFile } from '../../../../protocol/index.ts';
import type { JobRunner } from '../../../../session/jobs/runner.ts';
import type { TaskTest } from '../../logic/schema.ts';
import type { TestReply, TestRequest, TestSetting } from '../../logic/task-tests/result.ts';
import type { TestedSession } from './test-playback.ts';

/** The cluster first runs on for about as long as the task is read, because a step can start in the middle of a change. */
const READING_US = 60_000_000;

/** Runs a goal's tests, one after the other, in the cluster that the learner hasn't changed. */
export class UnchangedRuns {
  /** By the position of the test. Undefined stands for a crash. */
  readonly runs: readonly Promise<TestedSession | undefined>[];
  private isCanceled = false;

  /** `start` ends when the goal's step begins. */
  constructor(
    runner: JobRunner<TestRequest, TestReply>,
    start: SessionFile,
    tests: readonly TaskTest[],
    setting: TestSetting,
  ) {
    const session = { ...start, playheadUs: start.playheadUs + READING_US };
    const run = async (test: TaskTest): Promise<TestedSession | undefined> => {
      while (!this.isCanceled) {
        const outcome = await runner.run({ session, test, setting: { ...setting, runsToEnd: true } });
        if (!('result' in outcome)) break;
        if (outcome.result.result) return { session, result: outcome.result.result };
      }
      return undefined;
    };
    let previous: Promise<unknown> = Promise.resolve();
    this.runs = tests.map((test) => (previous = previous.then(() => run(test))) as ReturnType<typeof run>);
  }

  /** The first test that a solution fixes. One that passes anyway only guards against a fake solution. */
  async firstFailure(): Promise<{ readonly index: number; readonly before: TestedSession } | undefined> {
    for (const [index, run] of this.runs.entries()) {
      const before = await run;
      if (before?.result.failure) return { index, before };
    }
    return undefined;
  }

  cancel(): void {
    this.isCanceled = true;
  }
}

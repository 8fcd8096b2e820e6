import { store } from '../../../../app/state/index.ts';
import { getOrInsert } from '../../../../protocol/collections.ts';
import { JobRunner } from '../../../../session/jobs/runner.ts';
import type { TaskReply, TaskRequest, TaskScore, TaskStart, TaskWork } from '../../logic/graded/attempt.ts';
import type { Lesson } from '../../logic/lesson.ts';

const TIME_LIMIT_MS = 180_000;

const runnerOf = (maxWorkers: number) =>
  new JobRunner<TaskRequest, TaskReply>('graded-task', {
    openWorker: () => store().options.openWorker!(),
    maxWorkers,
    timeLimitMs: TIME_LIMIT_MS,
  });

/**
 * Prepares and scores a lesson's tasks in workers, and remembers the results. A promise rejects if its job fails, and
 * never settles after `close`.
 */
export class TaskJobs {
  private readonly lesson: string;
  /** Opening a task never waits for scoring. */
  private readonly starter = runnerOf(1);
  private readonly scorer = runnerOf(Math.min(3, Math.max(1, navigator.hardwareConcurrency - 1)));
  private readonly replies = new Map<string, Promise<TaskReply>>();

  constructor({ steps, session }: Lesson) {
    this.lesson = JSON.stringify({ steps, session });
  }

  async start(at: number): Promise<TaskStart> {
    return (await this.run(this.starter, at)).start;
  }

  async score(at: number, work: TaskWork): Promise<TaskScore> {
    return (await this.run(this.scorer, at, work)).score!;
  }

  /** A part of a task's review. */
  details(at: number, wants: TaskRequest['wants'], work?: TaskWork): Promise<TaskReply> {
    return this.run(this.starter, at, work, wants);
  }

  close(): void {
    this.starter.close();
    this.scorer.close();
    this.replies.clear();
  }

  private run(
    runner: TaskJobs['starter'],
    at: number,
    work?: TaskWork,
    wants?: TaskRequest['wants'],
  ): Promise<TaskReply> {
    const key = JSON.stringify([at, work, wants]);
    return getOrInsert(this.replies, key, () =>
      runner.run({ lesson: this.lesson, at, work, wants }).then((outcome) => {
        if ('result' in outcome) return outcome.result;
        this.replies.delete(key);
        throw new Error(outcome.detail || outcome.reason);
      }),
    );
  }
}

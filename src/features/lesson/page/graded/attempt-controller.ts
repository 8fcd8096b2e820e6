import { createStore, type StoreApi } from 'zustand/vanilla';
import { translate } from '../../../../app/i18n/index.ts';
import { store } from '../../../../app/state/index.ts';
import { StorageWarning } from '../../../../app/state/storage/storage-warning.ts';
import type { StoredWork } from '../../../../app/state/storage/stored-work.ts';
import { entryOf, isSkipped, type TaskScore, type TaskWork, scoreWithoutReplay } from '../../logic/graded/attempt.ts';
import { type GradedTask, tasksOf } from '../../logic/graded/tasks.ts';
import { lessonFor } from '../../logic/student.ts';
import { durationUs } from '../../logic/values.ts';
import type { LoadedLesson } from '../course/load.ts';
import { examOf } from './attempt-tasks.ts';
import { type Attempt, findAttempt, storedAttempt, supersedes } from './stored-attempt.ts';
import { TaskJobs } from './task-jobs.ts';

/** An open attempt: its rules, its saving and its scoring. `TaskSession` connects it to the cluster on the page. */
export class AttemptController {
  readonly key: string;
  /** The lesson as a new attempt would get it. */
  readonly original: LoadedLesson;
  /** With the attempt's own seed and tasks. */
  readonly lesson: LoadedLesson;
  readonly tasks: readonly GradedTask[];
  readonly attempt: StoreApi<Attempt>;
  readonly jobs: TaskJobs;
  /** Another tab has changed the attempt, so this one no longer saves it. */
  readonly isStale = createStore<boolean>()(() => false);
  /** Whether it took a change in this tab, which was then dropped, to find out that it's stale. */
  hasLostChange = false;
  /** What leaving this attempt returns to: the key of another one, or the curriculum page. */
  outer: string | undefined;
  /** Records the work in the open cluster. */
  record: () => void = () => undefined;
  private readonly stored: StoredWork;
  private readonly warning = new StorageWarning((notice) => store().tell(notice));

  constructor(key: string, original: LoadedLesson, attempt: Attempt) {
    const own = lessonFor(examOf(original, attempt), attempt.seedName);
    const revision = Math.min(own.session.revision, attempt.simulationRevision);
    this.key = key;
    this.original = original;
    this.lesson = { ...own, session: { ...own.session, revision } };
    this.tasks = tasksOf(own).filter(({ step }) => (attempt.practiced ?? step.id) === step.id);
    this.attempt = createStore<Attempt>()(() => attempt);
    this.jobs = new TaskJobs(this.lesson);
    this.stored = storedAttempt(key);
    this.stored.read();
  }

  get now(): Attempt {
    return this.attempt.getState();
  }

  get phase(): 'introduction' | 'work' | 'end' {
    const { startedAtMs, finishedAtMs } = this.now;
    return startedAtMs === undefined ? 'introduction' : finishedAtMs === undefined ? 'work' : 'end';
  }

  get task(): GradedTask {
    return this.tasks.find(({ step }) => step.id === this.now.current) ?? this.tasks[0]!;
  }

  /** What is offered during the work. Practice has everything. */
  get offers(): Readonly<Record<'stage' | 'check' | 'hints' | 'solutions', boolean>> {
    const { exam = false, hints = true, solutions = false } = this.lesson.graded!;
    if (this.now.practiced !== undefined) return { stage: true, check: true, hints: true, solutions: true };
    return { stage: !exam, check: !exam, hints: hints && !exam, solutions: solutions && !exam };
  }

  /** Undefined without a time limit. */
  get limitMs(): number | undefined {
    const { timeLimit } = this.lesson.graded!;
    return timeLimit === undefined || this.now.practiced !== undefined ? undefined : durationUs(timeLimit) / 1_000;
  }

  /** Infinity without a time limit, and before the start. */
  get deadlineAtMs(): number {
    return (this.now.startedAtMs ?? Infinity) + (this.limitMs ?? Infinity);
  }

  workOn({ step }: GradedTask): TaskWork | undefined {
    return entryOf(this.now.work, step.id);
  }

  isTouched(task: GradedTask): boolean {
    return !isSkipped(task.step, this.now);
  }

  change(changes: Partial<Attempt>): void {
    this.attempt.setState({ ...changes, changes: this.now.changes + 1 });
    if (this.isStale.getState() || this.write() !== 'behind') return;
    this.hasLostChange = true;
    this.isStale.setState(true, true);
  }

  /** Looks for changes from another tab, so that the user doesn't work on an outdated copy. */
  checkStale(): void {
    const stored = findAttempt(this.key);
    if (stored && supersedes(stored, this.now)) this.isStale.setState(true, true);
  }

  /** Saves the passing of time, unless another tab is at work. */
  tick(changes: Partial<Attempt>): void {
    this.attempt.setState(changes);
    this.write();
  }

  /** Shows another task. The one that is left is scored in the meantime, so that the result is ready sooner. */
  goTo({ step }: GradedTask): void {
    const left = this.task;
    if (left.step === step) return;
    this.record();
    this.change({ current: step.id });
    // A failure is reported when the result is shown.
    if (!this.now.student) this.score(left).catch(() => undefined);
  }

  finish(): void {
    this.record();
    this.change({ finishedAtMs: Math.min(Date.now(), this.deadlineAtMs), scores: {} });
  }

  /** Scores the recorded work on a task. Rejects if its replay fails. */
  async score(task: GradedTask): Promise<TaskScore> {
    const work = this.workOn(task);
    return (
      scoreWithoutReplay(task.step, work, entryOf(this.now.answers, task.step.id)) ?? this.jobs.score(task.at, work!)
    );
  }

  /** Scores the tasks of a finished attempt that have no score yet. Resolves to the first error, if there is one. */
  async scoreAll(): Promise<string | undefined> {
    const outcomes = await Promise.allSettled(
      this.tasks
        .filter(({ step }) => !entryOf(this.now.scores, step.id))
        .map(async (task) => {
          const score = await this.score(task);
          if (this.phase === 'end') this.tick({ scores: { ...this.now.scores, [task.step.id]: score } });
        }),
    );
    return (outcomes.find((outcome) => outcome.status === 'rejected')?.reason as Error | undefined)?.message;
  }

  private write(): ReturnType<StoredWork['write']> {
    if (this.isStale.getState()) return 'behind';
    const outcome = this.stored.write(() => JSON.stringify(this.now));
    this.warning.report(outcome === 'failed', { key: 'refused', params: { message: translate('graded')('notSaved') } });
    return outcome;
  }
}

import { createStore } from 'zustand/vanilla';
import { JobRunner, type RunnerOptions } from '../../../session/jobs/runner.ts';
import { handInText, readHandIns, rowOf, type HandIn } from '../logic/hand-in.ts';
import { type GradeRequest, gradeRequests, type GradeVerdict, verdictOf } from '../logic/grade-request.ts';
import type { HandInProblem, Row } from '../logic/result.ts';
import type { Lesson } from '../../lesson/logic/index.ts';

/** A row of the teacher's table. It is waiting for its replay while it has neither a grade nor a problem. */
export interface Entry extends Row {
  readonly id: number;
  readonly handIn?: HandIn;
}

/** What the teacher has added: a text with hand-ins, a file that couldn't be read, or the choice of a row's hand-ins. */
export type Input =
  | { readonly source: string; readonly text: string }
  | ({ readonly source: string } & HandInProblem)
  | { readonly keys: readonly string[]; readonly group: string };

export const isWaiting = ({ grade, problem }: Row): boolean => !grade && !problem;

/** A busy computer or a failed download may be the cause. */
export const canRetry = ({ problem }: Row): boolean => problem?.reason === 'timeout' || problem?.reason === 'crashed';

const reset = (entry: Entry): Entry => (entry.handIn ? { ...entry, grade: undefined, problem: undefined } : entry);

/** Replays hand-ins in workers, one at a time in each, so that one that hangs or crashes fails alone. */
export class Grader {
  readonly state = createStore<{ readonly entries: readonly Entry[]; readonly isCanceled: boolean }>()(() => ({
    entries: [],
    isCanceled: false,
  }));
  /** Adding these again gives the same table. */
  readonly inputs = createStore<readonly Input[]>()(() => []);
  private readonly runner: JobRunner<GradeRequest, GradeVerdict>;
  /** Undefined while there is no original. */
  private requestFor: ((handIn: HandIn) => GradeRequest) | undefined;
  /** The IDs of the entries that the runner has. */
  private readonly running = new Set<number>();
  /** The text of each hand-in, so that adding a folder twice doesn't make everyone a copy of themselves. */
  private readonly known = new Set<string>();
  private nextId = 0;

  constructor(options: RunnerOptions) {
    this.runner = new JobRunner('grade', options);
  }

  /** Sets the original lesson, or those of a set, and grades everything again. */
  setLessons(lessons: readonly Lesson[]): void {
    this.stopWorkers();
    this.requestFor = lessons.length > 0 ? gradeRequests(lessons) : undefined;
    this.run(this.state.getState().entries.map(reset));
  }

  /** Adds a hand-in's file or a text with links. Returns how many of its hand-ins were in the table already. */
  add(source: string, text: string): number {
    const all = readHandIns(text);
    const added = all.filter((read, index) =>
      this.isNew(read.ok ? handInText(read.value) : JSON.stringify([source, index, text])),
    );
    const entries = added.map((read): Entry => ({
      id: this.nextId++,
      ...rowOf(read, read.link ? `${source} (${read.link})` : source),
      ...(read.ok && { handIn: read.value }),
    }));
    this.run([...this.state.getState().entries, ...entries]);
    if (added.length > 0) this.note({ source, text });
    // The lessons of a set count as one hand-in.
    const [before, after] = [all, added].map((reads) => new Set(reads.map(({ link }) => link)).size);
    return before! - after!;
  }

  /** Adds the row of a file that couldn't be read. */
  addUnread(source: string, reason: HandInProblem['reason'], detail?: string): void {
    if (!this.isNew(source)) return;
    this.run([...this.state.getState().entries, { id: this.nextId++, name: '', source, problem: { reason, detail } }]);
    this.note({ source, reason, detail });
  }

  /** Gives the hand-ins with these keys a row of their own. `group` must be new. */
  regroup(keys: readonly string[], group: string): void {
    this.state.setState(({ entries }) => ({
      entries: entries.map((entry) => (keys.includes(entry.key!) ? { ...entry, group } : entry)),
    }));
    this.note({ keys, group });
  }

  /** Stops grading. The finished rows stay. */
  cancel(): void {
    this.stopWorkers();
    this.state.setState({ isCanceled: true });
  }

  /** Grades what was canceled, took too long or crashed. */
  retry(): void {
    this.run(this.state.getState().entries.map((entry) => (canRetry(entry) ? reset(entry) : entry)));
  }

  /** Empties the table. Returns a function that puts the rows back. */
  clear(): () => void {
    const { entries } = this.state.getState();
    const [known, requestFor, inputs] = [[...this.known], this.requestFor, this.inputs.getState()];
    this.stopWorkers();
    this.known.clear();
    this.run([]);
    this.inputs.setState([], true);
    return () => {
      this.note(...inputs);
      for (const text of known) this.known.add(text);
      this.run([...(requestFor === this.requestFor ? entries : entries.map(reset)), ...this.state.getState().entries]);
    };
  }

  private note(...added: readonly Input[]): void {
    this.inputs.setState([...this.inputs.getState(), ...added], true);
  }

  private isNew(text: string): boolean {
    return this.known.size < this.known.add(text).size;
  }

  private run(entries: readonly Entry[]): void {
    this.state.setState({ entries, isCanceled: false });
    const { requestFor, running } = this;
    const waiting = requestFor ? entries.filter((entry) => isWaiting(entry) && !running.has(entry.id)) : [];
    for (const { id } of waiting) running.add(id);
    for (const { id, handIn } of waiting)
      this.runner.start(requestFor!(handIn!), (outcome) => this.finish(id, verdictOf(outcome)));
  }

  private finish(id: number, verdict: GradeVerdict): void {
    this.running.delete(id);
    if (this.running.size === 0) this.runner.close();
    this.state.setState(({ entries }) => ({
      entries: entries.map((entry) => (entry.id === id ? { ...entry, ...verdict } : entry)),
    }));
  }

  private stopWorkers(): void {
    this.runner.close();
    this.running.clear();
  }
}

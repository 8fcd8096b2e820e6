import { createStore } from 'zustand/vanilla';
import { handInText, readHandIns, type HandIn } from '../logic/hand-in.ts';
import type { GradeReply, GradeRequest } from '../logic/messages.ts';
import type { Row } from '../logic/result.ts';
import type { Lesson } from '../../lesson/logic/lesson.ts';

/** A row of the teacher's table. It is waiting for its replay while it has neither a grade nor a problem. */
export interface Entry extends Row {
  readonly id: number;
  readonly handIn?: HandIn;
}

interface GraderOptions {
  readonly openWorker: () => Worker;
  readonly maxWorkers: number;
  /** The real time that one replay may take. Loading the worker's code gets as long again. */
  readonly timeLimitMs: number;
}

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
  private readonly options: GraderOptions;
  private lesson: Lesson | undefined;
  /** By the ID of the entry that is being graded. */
  private readonly running = new Map<number, { readonly worker: Worker; timer?: ReturnType<typeof setTimeout> }>();
  /** The text of each hand-in, so that adding a folder twice doesn't make everyone a copy of themselves. */
  private readonly known = new Set<string>();
  private nextId = 0;

  constructor(options: GraderOptions) {
    this.options = options;
  }

  /** Sets the original, and grades everything again. */
  setLesson(lesson: Lesson | undefined): void {
    this.stopWorkers();
    // A message can't carry the steps' functions.
    this.lesson = lesson && (JSON.parse(JSON.stringify(lesson)) as Lesson);
    this.run(this.state.getState().entries.map(reset));
  }

  /** Adds a hand-in's file or a text with links. Returns how many of its hand-ins were in the table already. */
  add(source: string, text: string): number {
    const all = readHandIns(text);
    const added = all.filter((read, index) =>
      this.isNew(read.ok ? handInText(read.value) : JSON.stringify([source, index, text])),
    );
    const entries = added.map((read): Entry => {
      const row = { id: this.nextId++, source: all.length > 1 ? `${source} (${all.indexOf(read) + 1})` : source };
      return read.ok
        ? { ...row, name: read.value.name, handIn: read.value }
        : { ...row, name: read.name ?? '', problem: read.problem };
    });
    this.run([...this.state.getState().entries, ...entries]);
    return all.length - added.length;
  }

  /** Adds the row of a file that couldn't be read. */
  addUnread(source: string, reason: 'tooLarge' | 'notHandIn' | 'damaged'): void {
    if (this.isNew(source))
      this.run([...this.state.getState().entries, { id: this.nextId++, name: '', source, problem: { reason } }]);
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
    const [known, lesson] = [[...this.known], this.lesson];
    this.stopWorkers();
    this.known.clear();
    this.run([]);
    return () => {
      for (const text of known) this.known.add(text);
      this.run([...(lesson === this.lesson ? entries : entries.map(reset)), ...this.state.getState().entries]);
    };
  }

  private isNew(text: string): boolean {
    return this.known.size < this.known.add(text).size;
  }

  private run(entries: readonly Entry[], idle?: Worker): void {
    this.state.setState({ entries, isCanceled: false });
    const waiting = this.lesson ? entries.filter((entry) => isWaiting(entry) && !this.running.has(entry.id)) : [];
    const next = waiting.slice(0, this.options.maxWorkers - this.running.size);
    if (next.length === 0) idle?.terminate();
    for (const [index, entry] of next.entries()) this.grade(entry, (index === 0 && idle) || this.options.openWorker());
  }

  private grade({ id, handIn }: Entry, worker: Worker): void {
    const job: { readonly worker: Worker; timer?: ReturnType<typeof setTimeout> } = { worker };
    this.running.set(id, job);
    const finish = (result: Pick<Row, 'grade' | 'problem'>): void => {
      if (this.running.get(id) !== job) return;
      clearTimeout(job.timer);
      this.running.delete(id);
      const isBroken = canRetry({ name: '', source: '', ...result });
      if (isBroken) worker.terminate();
      const entries = this.state.getState().entries.map((entry) => (entry.id === id ? { ...entry, ...result } : entry));
      this.run(entries, isBroken ? undefined : worker);
    };
    const startTimer = (): void => {
      clearTimeout(job.timer);
      job.timer = setTimeout(() => finish({ problem: { reason: 'timeout' } }), this.options.timeLimitMs);
    };
    worker.onmessage = ({ data }: MessageEvent<GradeReply>) => {
      if (data.type === 'grading') startTimer();
      else if (data.type === 'graded') finish(data.result);
    };
    worker.onerror = (event) => {
      event.preventDefault();
      finish({ problem: { reason: 'crashed', detail: event.message } });
    };
    startTimer();
    worker.postMessage({ type: 'grade', lesson: this.lesson!, handIn: handIn! } satisfies GradeRequest);
  }

  private stopWorkers(): void {
    for (const { worker, timer } of this.running.values()) {
      clearTimeout(timer);
      worker.terminate();
    }
    this.running.clear();
  }
}

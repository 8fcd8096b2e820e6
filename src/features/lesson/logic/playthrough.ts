import type { MessageRecord } from '../../../protocol/index.ts';
import { evaluate, type Evidence, type Outcome, type Timers } from './conditions/evaluate.ts';
import { messageMatches } from './conditions/history.ts';
import { read } from './conditions/query.ts';
import type { ClusterView, Context } from './conditions/view.ts';
import { fingerprintOf } from './fingerprint.ts';
import { isTask, type ConditionField, type Lesson, type Step } from './lesson.ts';
import type { Action } from './schema.ts';
import type { TestRun } from './task-tests/result.ts';
import { durationUs, fillAll, type Values } from './values.ts';

const DEFAULT_WAIT = '10m';
/** Tests run this long after a command, so that the conditions can notice what it changed. */
export const TEST_DELAY_US = 1_000_000;

/** A step that the learner has reached. It is plain data, so that it can be stored. */
export interface Visit {
  /** When it was reached, in virtual µs. */
  readonly us: number;
  /** The values of this step and all earlier ones. */
  readonly values: Values;
  /** The message that the step shows. */
  readonly message?: MessageRecord | undefined;
  /** In a step without a task, the position of the first remark that applied when it was reached. */
  readonly remark?: number | undefined;
  /** The learner gave a command during this step. */
  readonly acted?: boolean | undefined;
  /** How many hints the learner has opened. One more than the step has is its solution. */
  readonly hints?: number | undefined;
  /** A permanent `keep` condition that was broken during this step. */
  readonly broken?: Failure | undefined;
  /** When the step was passed: its task was complete (with tests, in the copies), or the learner first went on. */
  readonly passedUs?: number | undefined;
  /** The positions of the `solvedBy` entries that applied when the task was complete. */
  readonly solvedBy?: readonly number[] | undefined;
  /** When the latest wait for the next step started. */
  readonly leftUs?: number | undefined;
  /** When the timer of a condition with `for` started or stopped. With these, a replay repeats the evaluations. */
  readonly timersUs?: readonly number[] | undefined;
  /** In the first step, a hash of the cluster's objects. */
  readonly fingerprint?: string | undefined;
}

/** A condition that doesn't hold, a test that failed, or a value or message that couldn't be found. */
export interface Failure {
  readonly step: number;
  readonly field: ConditionField | 'tests' | 'values' | 'message';
  /** The position of the condition or test in its list, or the name of the value. */
  readonly index: number | string;
  readonly found: string;
  readonly evidence?: Evidence;
}

export type Approach =
  | { readonly state: 'waiting' | 'reached' }
  | { readonly state: 'stuck'; readonly failure: Failure; readonly timedOut: boolean };

/** The state of a task. */
export interface Judgment {
  readonly isDone: boolean;
  /** All `check` and `keep` conditions hold. */
  readonly holds: boolean;
  /** It's time to run the tests and to call `recordTests`. */
  readonly needsTests: boolean;
  /** The state of each `check` condition, and then of each `keep` condition of this step. */
  readonly conditions: readonly ('met' | 'settling' | 'unmet')[];
  /** Everything holds, and only has to stay that way for a while. */
  readonly isSettling: boolean;
  /** The first `check` that doesn't hold, or else the first test that failed. */
  readonly unmet: Failure | undefined;
  /** The first `keep` that doesn't hold. */
  readonly broken: Failure | undefined;
  /** The position of the first remark that applies, or -1. */
  readonly remark: number;
}

/**
 * The rules of a lesson, without a clock or an interface. The page and `kubeglass lesson check` both drive it: they
 * call `leave`, then `approach` as time passes, and during a task `judge`.
 */
export class Playthrough {
  readonly lesson: Lesson;
  visits: readonly Visit[];
  private readonly timers: Timers = new Map();
  private leftUs = 0;
  /** The latest results of the task's tests, unless something has changed since. */
  private tested: TestRun | undefined;
  private testsDueUs = 0;

  constructor(lesson: Lesson, visits: readonly Visit[] = []) {
    this.lesson = lesson;
    this.visits = visits;
  }

  /** The index of the latest step that was reached, or -1. */
  get index(): number {
    return this.visits.length - 1;
  }

  get values(): Values {
    return this.visits.at(-1)?.values ?? {};
  }

  /**
   * Starts the wait for the next step, or continues one that started at `leftUs`. Returns that step's setup actions,
   * which the caller must perform.
   */
  leave(nowUs: number, leftUs = nowUs): readonly Action[] {
    this.leftUs = leftUs;
    this.timers.clear();
    this.forgetAfter(nowUs);
    const passedUs = this.index >= 0 && isTask(this.lesson.steps[this.index]!) ? undefined : leftUs;
    this.change({ leftUs, passedUs: this.visits.at(-1)?.passedUs ?? passedUs });
    return fillAll(this.lesson.steps[this.index + 1]!.setup, this.values);
  }

  /** Reaches the next step if its `wait` is over and all that its text claims is true. */
  approach(view: ClusterView): Approach {
    return this.recordingTimers(view.nowUs, () => this.tryNextStep(view));
  }

  private tryNextStep(view: ClusterView): Approach {
    const at = this.index + 1;
    const step = this.lesson.steps[at]!;
    const context = this.context(view, this.leftUs);
    const broken = this.brokenKeep(at - 1, at, context);
    if (broken) return { state: 'stuck', failure: broken, timedOut: false };
    const message = step.message && this.nextMessage(step, view);
    const missing: Failure | undefined =
      step.message && !message ? { step: at, field: 'message', index: '', found: 'no such message' } : undefined;
    const awaited = this.failures(at, 'wait', context)[0] ?? missing;
    if (awaited) {
      const timedOut = view.nowUs - this.leftUs >= durationUs(step.timeout ?? DEFAULT_WAIT);
      return timedOut ? { state: 'stuck', failure: awaited, timedOut } : { state: 'waiting' };
    }
    const { values, failure: unread } = this.readValues(at, context);
    const failure = this.failures(at, 'verify', { ...context, values })[0] ?? unread;
    if (failure) return { state: 'stuck', failure, timedOut: false };
    const start = at === 0 ? { fingerprint: fingerprintOf(view.tables) } : {};
    const remarks = isTask(step) ? [] : (step.remarks ?? []);
    const remark = remarks.findIndex(({ when }) => evaluate(when, { ...context, values }, this.timers).holds);
    this.visits = [...this.visits, { us: view.nowUs, values, message, ...start, ...(remark >= 0 && { remark }) }];
    this.timers.clear();
    this.retestAt(0);
    return { state: 'reached' };
  }

  /** Evaluates the latest step's `check`, `keep` and `remarks`. */
  judge(view: ClusterView): Judgment {
    const judgment = this.recordingTimers(view.nowUs, () => this.judgeStep(view));
    if (judgment.isDone && isTask(this.lesson.steps[this.index]!) && this.visits.at(-1)!.passedUs === undefined)
      this.change({ passedUs: this.tested?.atUs ?? view.nowUs, solvedBy: this.solvedBy(view) });
    return judgment;
  }

  /** The positions of the latest step's `solvedBy` entries that apply now. Undefined if it has none. */
  solvedBy(view: ClusterView): Visit['solvedBy'] {
    const context = this.context(view, this.visits.at(-1)!.us);
    return this.lesson.steps[this.index]!.solvedBy?.flatMap(({ when }, at) =>
      evaluate(when, context, new Map()).holds ? at : [],
    );
  }

  private judgeStep(view: ClusterView): Judgment {
    const at = this.index;
    const context = this.context(view, this.visits[at]!.us);
    const unmet = this.failures(at, 'check', context);
    const broken = this.brokenKeep(at, at, context);
    const { check, keep, tests, remarks = [] } = this.lesson.steps[at]!;
    const holds = unmet.length === 0 && !broken;
    if (!holds) this.tested = undefined;
    const results = this.tested?.results ?? [];
    const failed = results.findIndex(({ failure }) => failure);
    const found = results[failed]?.failure?.found;
    const isBroken = (index: number): boolean => broken?.step === at && broken.index === index;
    const open = [...unmet, ...(broken ? this.failures(at, 'keep', context) : [])];
    const stateOf = (field: ConditionField, index: number) => {
      const failure = open.find((one) => one.field === field && one.index === index);
      return failure?.isSettling ? 'settling' : failure || (field === 'keep' && isBroken(index)) ? 'unmet' : 'met';
    };
    return {
      isDone: holds && failed < 0 && results.length === tests.length,
      holds,
      needsTests: holds && tests.length > 0 && !this.tested && view.nowUs >= this.testsDueUs,
      conditions: [
        ...check.map((_, index) => stateOf('check', index)),
        ...keep.map((_, index) => stateOf('keep', index)),
      ],
      isSettling: !broken && unmet.length > 0 && unmet.every(({ isSettling }) => isSettling),
      unmet:
        unmet.find(({ isSettling }) => !isSettling) ??
        unmet[0] ??
        (found === undefined ? undefined : { step: at, field: 'tests', index: failed, found }),
      broken,
      remark: remarks.findIndex(({ when }) => evaluate(when, context, this.timers).holds),
    };
  }

  /** The tests' results count until a condition stops holding or `retestAt` is called. */
  recordTests(run: TestRun): void {
    this.tested = run;
  }

  /** Discards the tests' results. They are needed again from this time on. */
  retestAt(us: number): void {
    [this.tested, this.testsDueUs] = [undefined, us];
  }

  /** Records that the learner gave a command. */
  noteAction(): void {
    this.change({ acted: true });
  }

  /** Returns how many are open. They stay open after a rewind. */
  openHint(): number {
    const hints = (this.visits.at(-1)!.hints ?? 0) + 1;
    this.change({ hints });
    return hints;
  }

  /** The step to rewind to when the lesson is stuck: the latest one in which the learner changed something. */
  get rewindTarget(): number {
    const acted = this.visits.findLastIndex((visit) => visit.acted);
    return acted < 0 ? Math.max(0, this.index) : acted;
  }

  /** The last moment before anything that the learner did in a step, which can be in the µs in which it started. */
  untouchedUs(index: number): number {
    return Math.max(this.lesson.session.commands.at(-1)?.atUs ?? 0, this.visits[index]!.us - 1);
  }

  /** Undo stops 1 µs before a command, which may have been given in the µs in which its step started. */
  stepAt(nowUs: number): number {
    const acted = this.visits.findIndex(({ us, acted }) => acted && us === nowUs + 1);
    return Math.max(
      0,
      acted,
      this.visits.findLastIndex(({ us }) => us <= nowUs),
    );
  }

  /** Returns to a step, after the cluster was rewound to `nowUs`. */
  rewindTo(index: number, nowUs: number): void {
    this.visits = this.visits.slice(0, index + 1).map((visit) => ({ ...visit, us: Math.min(visit.us, nowUs) }));
    this.change({ acted: false, broken: undefined });
    this.forgetAfter(nowUs);
    this.timers.clear();
    this.retestAt(0);
  }

  /** Drops the latest step's times that an undo or a rewind has put in the future. */
  private forgetAfter(nowUs: number): void {
    const { passedUs, leftUs, timersUs } = this.visits.at(-1) ?? {};
    for (const [test, sinceUs] of this.timers) if (sinceUs > nowUs) this.timers.delete(test);
    if (this.tested && this.tested.atUs > nowUs) this.retestAt(0);
    if (passedUs !== undefined && passedUs > nowUs) this.change({ passedUs: undefined });
    if (leftUs !== undefined && leftUs > nowUs) this.change({ leftUs: undefined });
    if (timersUs?.some((us) => us > nowUs)) this.change({ timersUs: timersUs.filter((us) => us <= nowUs) });
  }

  private recordingTimers<T>(nowUs: number, evaluation: () => T): T {
    this.forgetAfter(nowUs);
    const [index, before] = [this.index, [...this.timers.keys()]];
    const result = evaluation();
    const hasChanged = before.length !== this.timers.size || before.some((test) => !this.timers.has(test));
    if (hasChanged && index === this.index) this.change({ timersUs: [...(this.visits.at(-1)?.timersUs ?? []), nowUs] });
    return result;
  }

  private change(changes: Partial<Visit>): void {
    this.visits = this.visits.map((visit, index) => (index === this.index ? { ...visit, ...changes } : visit));
  }

  private context(view: ClusterView, waitUs: number): Context {
    const startUs = this.lesson.session.playheadUs;
    const reachedUs = (id: string): number =>
      this.visits[this.lesson.steps.findIndex((step) => step.id === id)]?.us ?? startUs;
    return { view, values: this.values, startUs, fromUs: this.visits.at(-1)?.us ?? startUs, waitUs, reachedUs };
  }

  private failures(step: number, field: ConditionField, context: Context): (Failure & Outcome)[] {
    return this.lesson.steps[step]![field].map((condition, index) => ({
      step,
      field,
      index,
      ...evaluate(condition, context, this.timers),
    })).filter(({ holds }) => !holds);
  }

  /** The first broken `keep` of the steps up to `last` that is still in force at step `at`. */
  private brokenKeep(last: number, at: number, context: Context): Failure | undefined {
    const { steps } = this.lesson;
    if (this.visits.at(-1)?.broken) return this.visits.at(-1)!.broken;
    const broken = steps.slice(0, last + 1).flatMap(({ keep }, step) =>
      this.failures(step, 'keep', { ...context, fromUs: this.visits[step]!.us })
        .map((failure) => ({ failure, ...keep[failure.index as number]! }))
        .filter(({ until }) => until === undefined || at < steps.findIndex(({ id }) => id === until)),
    );
    const permanent = broken.find((condition) => condition.permanent)?.failure;
    if (permanent) this.change({ broken: permanent });
    return permanent ?? broken[0]?.failure;
  }

  /** The first matching message after the one that the previous step showed, or else since the previous step. */
  private nextMessage(step: Step, view: ClusterView): MessageRecord | undefined {
    const previous = this.visits.at(-1);
    const pattern = fillAll(step.message!, this.values);
    const fromUs = previous?.message?.sentUs ?? previous?.us ?? this.lesson.session.playheadUs;
    const afterId = previous?.message?.id ?? 0;
    return view
      .messages(fromUs - 1)
      .find((message) => message.id > afterId && message.receivedUs <= view.nowUs && messageMatches(message, pattern));
  }

  private readValues(step: number, context: Context): { values: Values; failure?: Failure } {
    const values = { ...context.values };
    for (const [name, query] of Object.entries(this.lesson.steps[step]!.values ?? {})) {
      const { value = '', error = 'nothing' } = read(fillAll(query, values), { ...context, values });
      if (value === '') return { values, failure: { step, field: 'values', index: name, found: error } };
      values[name] = typeof value === 'boolean' ? String(value) : value;
    }
    return { values };
  }
}

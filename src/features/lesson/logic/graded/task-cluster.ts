import { type CommandResult, withoutOutcomes } from '../../../../protocol/index.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import type { Call } from '../../../../session/headless-cluster.ts';
import { SETUP_TERMINAL } from '../actions.ts';
import { evaluate, type Timers } from '../conditions/evaluate.ts';
import { plainOutput } from '../conditions/history.ts';
import { read } from '../conditions/query.ts';
import type { Context } from '../conditions/view.ts';
import { fileInput } from '../format/session.ts';
import { LessonCluster } from '../lesson-cluster.ts';
import type { Lesson, Step } from '../lesson.ts';
import type { Action } from '../schema.ts';
import { COMMAND_TIMEOUT_US, perform, type Script, type ScriptTarget, waitUntil } from '../script.ts';
import type { TestResult } from '../task-tests/result.ts';
import { runTest } from '../task-tests/run-test.ts';
import { settleWork } from '../task-tests/settle-work.ts';
import { durationUs, fillAll, type Values } from '../values.ts';
import {
  type Criterion,
  type DiagnosisStep,
  roundPoints,
  type ScoringRun,
  sessionAfter,
  type TaskScore,
  type TaskStart,
  type TaskWork,
} from './attempt.ts';
import { detailedFailure, withObjects } from './findings.ts';
import { changedGrants } from './grants.ts';
import { variablesOf } from './tasks.ts';

const MAX_WAIT_US = 600 * SECOND_US;
/** After the work, the cluster runs this long, settles, and gets the rest of `timeout` to meet its conditions. */
const MIN_SETTLING_US = 5 * SECOND_US;
const DEFAULT_TIMEOUT = '30s';
const SLICE_US = 30 * SECOND_US;

const criterionOf = ({ failure }: TestResult, index: number): Criterion => ({
  field: 'tests',
  index,
  passed: !failure,
  failure,
});

/**
 * The cluster of one graded task, without a page. Each task has its own, so tasks can't affect each other, and scoring
 * one replays only the work on it, once. The simulation's lazy modules must be loaded.
 */
export class TaskCluster {
  readonly cluster: LessonCluster;
  readonly start: TaskStart;
  /** The result of each `setup` action. It's undefined for one that didn't end. */
  readonly setupResults: readonly (CommandResult | undefined)[];
  /** The first `wait` condition or value that failed, with a path such as `wait[0]`. The task then can't be used. */
  readonly failure: { readonly field: string; readonly found: string } | undefined;
  private readonly step: Step;
  private readonly timers: Timers = new Map();
  private values: Values;
  private fromUs: number;
  private call: Call = {};
  private readonly replayed: Call[] = [];

  /** Builds the cluster and runs the task's setup. The seed and the rules are those of the lesson's session. */
  constructor(lesson: Lesson, at: number) {
    const step = (this.step = lesson.steps[at]!);
    const { seed, revision } = lesson.session;
    const session = withoutOutcomes(step.session ?? lesson.session);
    this.cluster = new LessonCluster({ ...session, seed, revision });
    this.values = variablesOf(step, seed);
    this.fromUs = this.cluster.nowUs;
    for (const [name, text] of Object.entries(step.files ?? {})) this.perform(fileInput(name, text), SETUP_TERMINAL);
    this.setupResults = step.setup.map((action) => this.perform(action, SETUP_TERMINAL));
    this.failure = this.wait() ?? this.readValues();
    this.start = { session: this.cluster.session, values: this.values };
    this.fromUs = this.cluster.nowUs;
  }

  /** Performs an action, by default as the student, and waits for its end. Returns undefined if it doesn't end. */
  perform(action: Action, terminal?: string): CommandResult | undefined {
    this.call = { result: { exitCode: 0, stdout: '', stderr: '', problems: [] } };
    const hasEnded = this.play(perform(this.target(terminal), fillAll(action, this.values), () => undefined));
    return hasEnded ? this.call.result : undefined;
  }

  /** Runs the task's `diagnosis`. A command may fail, because its error can be what shows the cause. */
  diagnose(): DiagnosisStep[] {
    return (this.step.diagnosis ?? []).map((entry) => {
      const line = typeof entry === 'string' ? entry : entry.run;
      const printed = () => this.cluster.output(-1).filter(({ kind }) => kind === 'stdout' || kind === 'stderr');
      const earlier = printed().length;
      this.perform(line);
      // Unlike the command's result, the records have stdout and stderr in their order.
      const output = printed()
        .slice(earlier)
        .map(({ text }) => text);
      return { command: fillAll(line, this.values).trimEnd(), output: plainOutput(output.join('')).trimEnd() };
    });
  }

  /** Repeats a student's work. */
  replay(work: TaskWork): void {
    const { commands, playheadUs } = sessionAfter(this.start, work);
    for (const { atUs, command } of commands.slice(this.start.session.commands.length)) {
      this.runTo(atUs);
      this.replayed.push(this.cluster.executeLogged(command));
    }
    this.runTo(playheadUs);
  }

  /** Waits for replayed commands, because pasted lines may still be waiting for their turn. */
  finishReplay(): void {
    this.until(() => this.replayed.every(({ result }) => result), COMMAND_TIMEOUT_US);
  }

  /**
   * Judges the cluster as it is, which is of no use afterward. The tests run in it one after the other. With
   * `stopsEarly`, none runs after a failure, so the points say only whether everything passed.
   */
  score({ stopsEarly = false } = {}): TaskScore {
    const criteria = this.judgeSettled();
    for (const index of this.step.tests.keys())
      if (!stopsEarly || criteria.every(({ passed }) => passed)) criteria.push(criterionOf(this.test(index), index));
    return this.scoreOf(criteria);
  }

  /** Replays and scores some work, and keeps what its review shows. */
  review(work: TaskWork): { readonly score: TaskScore; readonly run: ScoringRun } {
    const { cluster, step } = this;
    const before = new Map(cluster.tables.objects);
    this.replay(work);
    const conditions = this.judgeSettled();
    // Each end is a microsecond early, because the next test may start at once.
    const endUs = cluster.nowUs - 1;
    const grants = step.competencies?.includes('rbac') ? changedGrants(before, cluster.tables.objects) : [];
    const tests = step.tests.map((_, index) => {
      const result = this.test(index);
      // Components report what they did with a delay, and the next test would hide it.
      cluster.advance(2 * SECOND_US);
      return { ...result, endUs: cluster.nowUs - 1 };
    });
    return {
      score: this.scoreOf([...conditions, ...tests.map(criterionOf)]),
      run: { session: cluster.session, endUs, tests, grants },
    };
  }

  private judgeSettled(): Criterion[] {
    const { timeout = DEFAULT_TIMEOUT } = this.step;
    const conditions = (): Criterion[] => [...this.judge('check'), ...this.judge('keep')];
    this.finishReplay();
    this.cluster.advance(MIN_SETTLING_US);
    settleWork(this.cluster);
    this.until(() => conditions().every(({ passed }) => passed), durationUs(timeout) - MIN_SETTLING_US);
    return conditions().map((one) =>
      one.evidence ? { ...one, evidence: withObjects(one.evidence, this.context) } : one,
    );
  }

  private test(index: number): TestResult {
    const result = runTest(this.step.tests[index]!, this.cluster, { values: this.values, startUs: this.fromUs });
    return { ...result, failure: detailedFailure(result, this.cluster, this.context) };
  }

  private scoreOf(criteria: readonly Criterion[]): TaskScore {
    const { points = 0, check, tests } = this.step;
    const weightOf = (parts: readonly { readonly weight?: number | undefined }[]): number =>
      parts.reduce((sum, { weight = 1 }) => sum + weight, 0);
    const earned = weightOf(
      criteria.flatMap(({ field, index, passed }) => (passed && field !== 'keep' ? this.step[field][index]! : [])),
    );
    const isBroken = criteria.some(({ field, passed }) => field === 'keep' && !passed);
    const share = isBroken || earned === 0 ? 0 : earned / weightOf([...check, ...tests]);
    return { points: roundPoints(points * share), criteria };
  }

  private judge(field: 'check' | 'keep'): Criterion[] {
    return this.step[field].map((condition, index) => {
      const { holds, found, evidence } = evaluate(condition, this.context, this.timers);
      return { field, index, passed: holds, found, ...(!holds && { evidence }) };
    });
  }

  private wait(): TaskCluster['failure'] {
    const outcomes = () => this.step.wait.map((condition) => evaluate(condition, this.context, this.timers));
    if (this.until(() => outcomes().every(({ holds }) => holds), MAX_WAIT_US)) return undefined;
    const index = outcomes().findIndex(({ holds }) => !holds);
    return { field: `wait[${index}]`, found: outcomes()[index]!.found };
  }

  private readValues(): TaskCluster['failure'] {
    for (const [name, query] of Object.entries(this.step.values ?? {})) {
      const { value = '', error = 'nothing' } = read(fillAll(query, this.values), this.context);
      if (value === '') return { field: `values.${name}`, found: error };
      this.values = { ...this.values, [name]: typeof value === 'boolean' ? String(value) : value };
    }
    return undefined;
  }

  private get context(): Context {
    const { cluster: view, values, fromUs } = this;
    return { view, values, startUs: fromUs, fromUs, waitUs: fromUs, reachedUs: () => fromUs };
  }

  private target(terminal?: string): ScriptTarget {
    return {
      view: this.cluster,
      maxStepUs: () => SECOND_US,
      interrupt: () => this.cluster.interrupt(terminal),
      start: (action) => {
        const call = (this.call = this.cluster.start(action, terminal));
        return () => call.result !== undefined;
      },
    };
  }

  private until(holds: () => boolean, limitUs: number): boolean {
    return this.play(waitUntil(this.target(), holds, limitUs));
  }

  private runTo(us: number): void {
    while (this.cluster.nowUs < us) this.cluster.advance(Math.min(SLICE_US, us - this.cluster.nowUs));
  }

  private play<T>(script: Script<T>): T {
    let next = script.next();
    for (; !next.done; next = script.next()) this.cluster.advance(next.value);
    return next.value;
  }
}

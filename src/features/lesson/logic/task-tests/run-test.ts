import type { CommandResult, SessionFile } from '../../../../protocol/index.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import type { Call } from '../../../../session/headless-cluster.ts';
import { describeAction, SETUP_TERMINAL, TEST_TERMINAL } from '../actions.ts';
import { evaluate, type Timers } from '../conditions/evaluate.ts';
import { matchesText, plainOutput } from '../conditions/history.ts';
import { storedValues } from '../conditions/near-miss.ts';
import { read } from '../conditions/query.ts';
import type { Context } from '../conditions/view.ts';
import { LessonCluster } from '../lesson-cluster.ts';
import type { Action, Query, TaskTest, Test, TestStep } from '../schema.ts';
import { perform, type Script, type ScriptTarget, waitUntil } from '../script.ts';
import { durationUs, fill, fillAll, type Values } from '../values.ts';
import type { Mismatch, StepRecord, TestFailure, TestResult, TestRun, TestSetting } from './result.ts';
import { settleWork } from './settle-work.ts';

/** The pause before a command with `within` is tried again. */
const RETRY_US = 2 * SECOND_US;
/** A failure keeps this many characters from the end of a command's output. */
const MAX_OUTPUT = 600;
/** The learner may have chosen another default namespace. */
const RESET_NAMESPACE = 'kubectl config set-context --current --namespace=default';

type CommandStep = Extract<TestStep, { readonly run: string }>;
/** A note can be about the learner's earlier change, so it doesn't count as a test's output. */
const NOTE = /^Kubeglass note: .*\n/gm;

type Expected = Pick<CommandStep, 'output' | 'exitCode' | 'fails'>;

/** Runs a test in a copy of the learner's cluster, once that has settled. The copy is of no use afterward. */
export function runTest(test: TaskTest, copy: LessonCluster, setting: TestSetting): TestResult {
  settleWork(copy);
  const logged = copy.session.commands.length;
  const tester = new Tester(copy, setting);
  const script = tester.run(test.steps);
  let next = script.next();
  for (; !next.done; next = script.next()) copy.advance(next.value);
  const { fromUs, steps, peaks } = tester;
  const requests = copy.tallies(fromUs).map(({ atUs, answered, failed }) => ({ atUs, answered, failed }));
  return {
    failure: next.value,
    commands: copy.session.commands.slice(logged),
    fromUs,
    endUs: copy.nowUs,
    steps,
    peaks,
    requests,
  };
}

/** Runs each test in its own replay of a session, until one fails. */
export function runTests(tests: readonly TaskTest[], session: SessionFile, setting: TestSetting): TestRun {
  const results: TestResult[] = [];
  for (const test of tests)
    if (!results.at(-1)?.failure) results.push(runTest(test, new LessonCluster(session), setting));
  return { atUs: session.playheadUs, results };
}

function isExpected({ output, exitCode, fails }: Expected, result: CommandResult | undefined, text: string): boolean {
  const code = result?.exitCode;
  const endsRight = exitCode === undefined ? (code !== 0) === (fails === true) : code === exitCode;
  return endsRight && (output === undefined || matchesText(output, text));
}

class Tester {
  readonly fromUs: number;
  readonly steps: StepRecord[] = [];
  readonly peaks: Record<number, number> = {};
  private readonly copy: LessonCluster;
  private readonly target: ScriptTarget;
  private readonly timers: Timers = new Map();
  private readonly startUs: number;
  private readonly runsToEnd: boolean;
  private values: Values;
  /** The position of the current step, and when it started. */
  private at = 0;
  private stepUs: number;
  /** The `keep` conditions so far, by the position of their step. */
  private readonly kept = new Map<number, Test>();
  private failure: TestFailure | undefined;
  /** The first failure of a `keep` condition in a test that runs to its end. */
  private broken: TestFailure | undefined;
  private call: Call = {};
  private performed: Pick<StepRecord, 'action' | 'output'> = {};

  constructor(copy: LessonCluster, { values, startUs, runsToEnd = false }: TestSetting) {
    this.runsToEnd = runsToEnd;
    this.copy = copy;
    this.values = values;
    this.startUs = startUs;
    this.fromUs = this.stepUs = copy.nowUs;
    copy.forgetHistory(TEST_TERMINAL);
    this.target = {
      view: copy,
      maxStepUs: () => SECOND_US,
      interrupt: () => copy.interrupt(TEST_TERMINAL),
      start: (action) => {
        const call = (this.call = copy.start(action, TEST_TERMINAL));
        return () => call.result !== undefined;
      },
    };
  }

  *run(steps: readonly TestStep[]): Script<TestFailure | undefined> {
    this.copy.start(RESET_NAMESPACE, SETUP_TERMINAL);
    yield 1_000;
    for (const [at, step] of steps.entries()) {
      [this.at, this.stepUs, this.performed] = [at, this.copy.nowUs, {}];
      yield* this.step(step);
      const hasFailed = this.hasFailed();
      const isChecked =
        (typeof step === 'object' && 'run' in step) || (typeof step === 'string' && this.failure?.at === at);
      this.steps.push({ fromUs: this.stepUs, endUs: this.copy.nowUs, ...this.performed, isChecked });
      if (hasFailed) break;
    }
    return this.broken ?? this.failure;
  }

  private *step(step: TestStep): Script<void> {
    if (typeof step === 'string') return yield* this.act(step);
    const limitUs = 'within' in step && step.within !== undefined ? durationUs(step.within) : 0;
    if ('run' in step) yield* this.act(step.run, step, limitUs);
    else if ('expect' in step) yield* this.expect(step.expect, limitUs);
    else if ('values' in step)
      for (const [name, query] of Object.entries(step.values)) yield* this.readValue(name, query, limitUs);
    else if ('keep' in step) this.kept.set(this.at, step.keep);
    else if ('sleep' in step) yield* this.until(() => false, durationUs(step.sleep));
    else yield* this.act(step);
  }

  private *act(given: Action, expected: Expected = {}, limitUs = 0): Script<void> {
    const action = fillAll(given, this.values);
    for (;;) {
      const hasEnded = yield* perform(this.target, action, () => this.hasFailed());
      const { result } = this.call;
      const text = plainOutput(`${result?.stdout ?? ''}${result?.stderr.replace(NOTE, '') ?? ''}`).trimEnd();
      this.performed = { action, output: text.slice(-MAX_OUTPUT) };
      const wanted = { ...expected, output: expected.output && fill(expected.output, this.values) };
      if (this.failure || isExpected(wanted, hasEnded ? result : undefined, text)) return;
      if (this.copy.nowUs - this.stepUs >= limitUs) {
        const [exitCode, output] = [hasEnded ? result?.exitCode : undefined, text.slice(-MAX_OUTPUT)];
        const ending = exitCode === undefined ? "a command that doesn't end" : `exit code ${exitCode}`;
        const [stdout, stderr] = [result?.stdout.slice(-MAX_OUTPUT), result?.stderr.slice(-MAX_OUTPUT)];
        const stored = storedValues(this.copy.tables, wanted.output);
        const mismatch = { command: describeAction(action), exitCode, output, stdout, stderr, stored };
        return this.fail(this.at, mismatch, `${ending}, output ${JSON.stringify(output)}`);
      }
      yield* this.until(() => false, RETRY_US);
    }
  }

  /** A condition with `for` must become true within the limit, and gets that much more time to stay true. */
  private *expect(condition: Test, limitUs: number): Script<void> {
    const outcome = () => evaluate(condition, this.context, this.timers);
    yield* this.until(() => outcome().holds, limitUs);
    yield* this.until(() => !outcome().isSettling, durationUs(condition.for ?? '0s') + SECOND_US);
    this.require(condition, this.at);
  }

  private *readValue(name: string, query: Query, limitUs: number): Script<void> {
    const condition = fillAll(query, this.values);
    yield* this.until(() => (read(condition, this.context).value ?? '') !== '', limitUs);
    const reading = read(condition, this.context);
    const { value = '', error = 'nothing' } = reading;
    if (value === '') this.fail(this.at, { condition, isNegated: false, reading }, error);
    else this.values = { ...this.values, [name]: typeof value === 'boolean' ? String(value) : value };
  }

  private until(holds: () => boolean, limitUs: number): Script<boolean> {
    return waitUntil(this.target, () => this.hasFailed() || holds(), limitUs);
  }

  /** Also evaluates the `keep` conditions. */
  private hasFailed(): boolean {
    for (const [at, condition] of this.kept) this.require(condition, at);
    return this.failure !== undefined;
  }

  private require(condition: Test, at: number): void {
    const { holds, found, evidence } = evaluate(condition, this.context, this.timers);
    if (!holds) this.fail(at, evidence, found);
    const value = Number(evidence.reading.value);
    if (this.kept.has(at) && condition.atMost !== undefined && value > (this.peaks[at] ?? -Infinity))
      this.peaks[at] = value;
  }

  private fail(at: number, mismatch: Mismatch, found: string): void {
    const failure = { at, values: this.values, mismatch, found };
    if (this.runsToEnd && this.kept.has(at)) this.broken ??= failure;
    else this.failure ??= failure;
  }

  private get context(): Context {
    const { copy, values, startUs, fromUs, stepUs } = this;
    return { view: copy, values, startUs, fromUs, waitUs: stepUs, reachedUs: () => fromUs };
  }
}

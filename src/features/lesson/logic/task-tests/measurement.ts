import { matchesText } from '../conditions/history.ts';
import type { TaskTest, TestStep } from '../schema.ts';
import type { TestResult } from './result.ts';

/** What a run of a test measured. */
export type Measurement =
  | { readonly kind: 'requests' }
  | { readonly kind: 'output'; readonly line: string }
  /** The time from the test's last action until its condition was true, or until it gave up. */
  | { readonly kind: 'time'; readonly us: number }
  | { readonly kind: 'peak'; readonly field: string; readonly value: number }
  | { readonly kind: 'verdict' };

/** A shorter wait only allows for delays, and isn't what the test is about. */
const MIN_MEASURED_US = 20_000_000;
/** After this many seconds without a failed request, the picture no longer shows why they failed. */
const RECOVERED_SECONDS = 5;

const countsRequests = (step: TestStep): boolean => JSON.stringify(step).includes('"users":');

/**
 * The step at which runs of a test are compared: the one that counts requests if any failed, or else where a run
 * failed, or else the last one that checks anything.
 */
function decidingStep({ steps }: TaskTest, runs: readonly TestResult[]): number {
  const counting = steps.findIndex(countsRequests);
  // A command's wrong output has nothing to do with the requests that failed before it.
  const isOutput = (step: TestStep | undefined): boolean => typeof step === 'object' && 'run' in step;
  const lostRequests = (run: TestResult): boolean =>
    !!run.failure && !isOutput(steps[run.failure.at]) && run.requests.some(({ failed }) => failed > 0);
  if (counting >= 0 && runs.some((run) => run.steps[counting] && lostRequests(run))) return counting;
  const failed = runs.flatMap(({ failure }) => failure?.at ?? []);
  if (failed.length > 0) return Math.min(...failed);
  return steps.findLastIndex(
    (step) => typeof step === 'object' && ['run', 'expect', 'keep'].some((key) => key in step),
  );
}

function measurementOf(test: TaskTest, at: number, result: TestResult): Measurement {
  const [given, record] = [test.steps[at], result.steps[at]];
  const step = typeof given === 'string' ? result.failure && { run: given, output: undefined } : given;
  if (!step || !record) return { kind: 'verdict' };
  if (countsRequests(step)) return { kind: 'requests' };
  const field = 'keep' in step && /(\w+)\}$/.exec(step.keep.jsonpath ?? '')?.[1];
  if (field && result.peaks[at] !== undefined) return { kind: 'peak', field, value: result.peaks[at] };
  if ('run' in step) {
    const lines = (record.output ?? '').split('\n').filter((line) => /\w/.test(line) && !/ exit code \d+$/.test(line));
    // A wrong answer is easiest to compare on the line that starts like the right one.
    const patterns = step.output === undefined ? [] : [step.output, step.output.split(' ')[0]!];
    const line = patterns.flatMap((pattern) => lines.filter((one) => matchesText(pattern, one)))[0] ?? lines.at(-1);
    return line === undefined ? { kind: 'verdict' } : { kind: 'output', line };
  }
  const us = record.endUs - (result.commands.findLast(({ atUs }) => atUs <= record.fromUs)?.atUs ?? result.fromUs);
  return 'expect' in step && step.within ? { kind: 'time', us } : { kind: 'verdict' };
}

/** What each run measured. If that doesn't show how the runs differ, only their verdicts are compared. */
export function measurementsOf(test: TaskTest, runs: readonly TestResult[]): Measurement[] {
  const at = decidingStep(test, runs);
  const all = runs.map((run) => measurementOf(test, at, run));
  // Generated names differ in every run.
  const shapes = new Set(all.map((one) => JSON.stringify(one).replace(/-[a-z0-9]{5,10}\b/g, '')));
  const isTelling =
    all.every(({ kind }) => kind === all[0]!.kind) && (all[0]!.kind === 'requests' || shapes.size === all.length);
  if (isTelling && all.every((one) => one.kind !== 'time' || one.us >= MIN_MEASURED_US)) return all;
  return all.map(() => ({ kind: 'verdict' }));
}

/**
 * Whether a run's verdict can be shown after playing `playedUs` of it. Requests are counted as they are played, so the
 * first one that fails decides.
 */
export const isDecided = (
  { kind }: Measurement,
  { failure, requests, fromUs, endUs }: TestResult,
  playedUs: number,
): boolean =>
  playedUs >= endUs - fromUs ||
  (kind === 'requests' &&
    failure !== undefined &&
    requests.some(({ atUs, failed }) => failed > 0 && atUs - fromUs <= playedUs));

/**
 * A failed run up to the moment that shows why. That is its end, unless it looks back at a time in which the users'
 * requests failed, and the cluster has recovered since. Then it's the second in which most of them failed.
 */
export function untilFailure({ steps }: TaskTest, run: TestResult): TestResult {
  const step = steps[run.failure?.at ?? -1];
  const looksBack = typeof step === 'object' && 'expect' in step && !step.within;
  const worst = run.requests.toSorted((one, other) => other.failed - one.failed)[0];
  if (!looksBack || !worst?.failed || run.requests.slice(-RECOVERED_SECONDS).some(({ failed }) => failed > 0))
    return run;
  const started = run.steps.filter(({ fromUs }) => fromUs < worst.atUs);
  return {
    ...run,
    endUs: worst.atUs,
    steps: started.map((one) => ({ ...one, endUs: Math.min(one.endUs, worst.atUs) })),
  };
}

/** A passed run up to the step at which `before` failed. Later steps often break something on purpose. */
export function untilSuccess(test: TaskTest, before: TestResult, passed: TestResult): TestResult {
  const at = decidingStep(test, [before, passed]);
  const [step, endUs] = [test.steps[at]!, passed.steps[at]!.endUs];
  const isMoment = typeof step === 'object' && ('expect' in step || 'run' in step) && !countsRequests(step);
  if (!isMoment || endUs <= passed.fromUs || at === test.steps.length - 1) return passed;
  const commands = passed.commands.filter(({ atUs }) => atUs < endUs);
  return { ...passed, endUs, commands, steps: passed.steps.slice(0, at + 1) };
}

import type { ImportResult } from '../../import/logic/types.ts';
import { runImport } from '../../import/logic/index.ts';
import type { Command } from '../../../hosts/node/command.ts';
import { print, printError, printJson } from '../../../hosts/node/print.ts';
import { MAX_THREADS } from '../../../hosts/node/thread.ts';
import { JobRunner } from '../../../session/jobs/runner.ts';
import '../../../session/preload.ts';
import { tryAdvice } from '../logic/advice.ts';
import { planDrill } from '../logic/answer.ts';
import { sayInEnglish } from '../logic/english.ts';
import { idOfName, withImport } from '../logic/imported.ts';
import { markdownOf } from '../logic/markdown.ts';
import { untestedOf } from '../logic/sentences.ts';
import type { DrillPlan, DrillResults } from '../logic/types.ts';
import { type Broken, brokenIn, checkFailures, refusalsIn } from './broken.ts';
import { judge } from './gate.ts';
import { importLines, kustomizationError, refusalLines } from '../../import/command/import-text.ts';
import { readInputs } from '../../import/command/inputs.ts';
import { jsonOf } from './json.ts';
import { type Job, parse } from './options.ts';
import { reportLines } from './report.ts';
import { concerns, isIgnored, matches, withinScope } from './scope.ts';
import { fail, listOf, showProgress, usageError, wrap } from '../../import/command/text.ts';
import { askerOf, type DrillRunner, tryFailures } from './threads.ts';

const USAGE = 'usage: kubeglass drill [options] FILE…  (- reads standard input; --help lists the options)';
const OLD_BASELINE = "Warning: the baseline is too old to record these problems, so they don't fail the drill:";
const RENEW = 'To accept them and fail on new ones, create a new baseline:';

/** Why the drill can't run on what was imported, if so. */
function obstacleLines({ options, scope, failOn }: Job, result: ImportResult, plan: DrillPlan): string[] | undefined {
  const error = kustomizationError(result.summary, options);
  if (error) return [error];
  const { kustomizations } = result.summary;
  if (failOn && options.kustomization === undefined && kustomizations.length > 1)
    return wrap(
      `a drill tests one kustomization; run it with --kustomization for each of: ${kustomizations.join(', ')}`,
    );
  const summary = importLines(result, options);
  if (plan.failures.length === 0) return ['the cluster has no worker node to test', ...summary];
  if (result.readyPods === 0 && plan.notReady.length === 0) {
    const untested = untestedOf(sayInEnglish, plan).flatMap((text) => wrap(`Not tested: ${text}`));
    return ['the input has no workload that runs a pod', ...summary, ...untested];
  }
  const ids = [...Object.keys(plan.workloads), ...plan.notTested.map(({ object }) => object)];
  const unknown = scope.only.find((pattern) => !ids.some((id) => matches(pattern, id)));
  return unknown ? wrap(`--only ${unknown} matches no workload; the input has ${listOf(ids, 20)}`) : undefined;
}

async function run(job: Job, runner: DrillRunner, { session }: ImportResult, plan: DrillPlan): Promise<DrillResults> {
  const ask = askerOf(runner);
  const onProgress = (done: number): void =>
    showProgress(`Tried ${done} of ${plan.failures.length} failure${plan.failures.length === 1 ? '' : 's'}`);
  onProgress(0);
  const all = await tryFailures(ask, session, plan.failures, onProgress);
  const scoped = withinScope(job.scope, plan, all);
  showProgress('Trying changes…');
  // Only the chosen workloads get advice, but it mustn't harm the others either.
  const outcomes = all.map((outcome, index) => ({ ...outcome, findings: scoped.outcomes[index]!.findings }));
  const advice = job.triesAdvice ? await tryAdvice(ask, session, { plan, outcomes }) : [];
  showProgress('');
  return { ...scoped, advice };
}

/** Prints the report, and returns the exit code. The gate's verdict goes to standard error unless the report is text. */
function report(job: Job, result: ImportResult, results: DrillResults, broken: readonly Broken[]): number {
  const { format, failOn, baseline, scope, options, renewal } = job;
  const problems = refusalsIn(result).filter(({ object }) => !object || !isIgnored(scope, idOfName(object)));
  const judgment = failOn && judge(results, problems, failOn, baseline, broken);
  const bullets = (items: readonly string[]): string[] => items.flatMap((item) => wrap(`- ${item}`));
  const warning = judgment?.unjudged.length ? [OLD_BASELINE, ...bullets(judgment.unjudged), RENEW, renewal] : [];
  const verdict = judgment ? [...warning, judgment.summary, ...bullets(judgment.reasons)] : [];
  if (format === 'json') printJson(jsonOf(results, result.summary, broken));
  else if (format === 'text') print([...reportLines(result.session, results), ...verdict]);
  else {
    const title =
      broken.length > 0 && judgment?.hasPassed === false ? 'Your app is broken before any failure' : undefined;
    const lead = { ...judgment, title, preformatted: [warning, importLines(result, options)] };
    print(markdownOf(sayInEnglish, result.session, results, lead).trimEnd().split('\n'));
  }
  const hasFailed = judgment?.hasPassed === false;
  if (format !== 'text' && (hasFailed || warning.length > 0)) printError(verdict);
  return Number(hasFailed);
}

async function drill(argv: readonly string[], runner: DrillRunner): Promise<number> {
  let job: Job;
  try {
    job = parse(argv);
  } catch (error) {
    return fail([usageError(error), USAGE]);
  }
  const { paths, options } = job;
  const files = await readInputs(paths, options.kustomization !== undefined).catch((error: Error) => error);
  if (files instanceof Error) return fail([files.message]);
  showProgress('Importing…');
  // The threads load their code while this one imports.
  runner.warmUp();
  const result = runImport(files, options);
  if ('code' in result) return fail(refusalLines(result, 'drill'));
  const plan = withImport(planDrill(result.session), result.summary);
  const obstacle = obstacleLines(job, result, plan);
  if (obstacle) return fail(obstacle);
  showProgress('');
  if (job.format === 'text') print(importLines(result, options));
  // The threads have their first failures by the time that this one looks for what is already broken.
  const running = run(job, runner, result, plan);
  const broken = job.failOn || job.format === 'json' ? brokenIn(checkFailures(files, options), result, plan) : [];
  const chosen = broken.filter((one) => concerns(job.scope, plan, one));
  return report(job, result, await running, chosen);
}

/** Exits with 1 if `--fail-on` finds a problem, with 2 if the command line or the input is invalid, and else with 0. */
export const command: Command = (argv, { openThread }) => {
  const runner: DrillRunner = new JobRunner('drill', { openWorker: openThread, maxWorkers: MAX_THREADS });
  return drill(argv, runner).finally(() => runner.close());
};

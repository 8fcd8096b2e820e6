// What `kubeglass check` says about its runs, and its verdict on all of them. docs/CHECK-REFERENCE.md describes the JSON.
import { english } from '../../../diagnosis/english/index.ts';
import { listText, present } from '../../../diagnosis/sides.ts';
import { shortLabel } from '../../../diagnosis/words.ts';
import { sayerOf } from '../../../protocol/text/say.ts';
import { replacementTexts } from '../logic/app/review.ts';
import { resultTexts } from '../logic/check/english.ts';
import { isNote } from '../logic/check/file-mistakes.ts';
import { doubtWords } from '../logic/check/verdict.ts';
import { type ImportOptions, type ImportResult, MAX_APP_PODS, type Verdict } from '../logic/types.ts';
import { type Finding, findingLines, type Note } from './check-report.ts';
import { importLines } from './import-text.ts';
import { type SkippedFile, skippedLines } from './skipped-files.ts';
import { listOf, plain, plural, wrap } from './text.ts';

/** One kustomization's run, or that of files without one. */
export interface Run {
  readonly kustomization: string | undefined;
  readonly findings: readonly Finding[];
  readonly notes: readonly Note[];
  readonly result: ImportResult;
}

export interface Report {
  readonly runs: readonly Run[];
  /** The kustomizations that gave no objects, and those that `--kustomization` left out. */
  readonly unreadable: readonly string[];
  readonly unchosen: readonly string[];
  readonly skippedFiles: readonly SkippedFile[];
  readonly options: ImportOptions;
  readonly isStrict: boolean;
}

/** A longer list of names or notes is shown only with `--verbose`. */
const MAX_UNFOLDED = 3;

/** Joins one list from each run. Files beside the kustomizations are in every run, so equal items count once. */
const allOf = <T>(runs: readonly Run[], pick: (run: Run) => readonly T[]): T[] => [
  ...new Map(runs.flatMap(pick).map((item) => [JSON.stringify(item), item])).values(),
];
const sumOf = (runs: readonly Run[], pick: (result: ImportResult) => number | undefined): number =>
  runs.reduce((sum, { result }) => sum + (pick(result) ?? 0), 0);
const countOf = (runs: readonly Run[], wanted: Finding['severity']): number =>
  allOf(runs, ({ findings }) => findings).filter(({ severity }) => severity === wanted).length;
const standInsOf = ({ summary: { app, images } }: ImportResult): readonly string[] =>
  app?.standIns.map(({ image }) => image) ?? images;

const titleOf = ({ kustomization, result }: Run): string =>
  kustomization && result.summary.written ? kustomization : `the ${result.summary.written ? 'manifests' : 'dump'}`;

const resultOfRun = ({ findings, result }: Run, isStrict: boolean): Verdict['result'] =>
  isStrict && findings.length > 0 ? 'failed' : result.summary.verdict!.result;

/** The worst result of any run. */
export function resultOf({ runs, unreadable, isStrict }: Report): Verdict['result'] {
  const results = runs.map((run) => resultOfRun(run, isStrict));
  if (unreadable.length > 0 || results.includes('failed')) return 'failed';
  return results.includes('couldNotTell') ? 'couldNotTell' : 'passed';
}

const doubtsOf = ({ result }: Run): [reasons: string[], advice: string] =>
  doubtWords(result.summary.verdict!, sayerOf(resultTexts), '--nodes, --zones, --cpu and --memory');

function notTestedLines({ result, notes }: Run, isVerbose: boolean): string[] {
  const { summary, review: { untested = [] } = {} } = result;
  const standIns = standInsOf(result);
  const isFolded = ({ length }: readonly unknown[]): boolean => length > MAX_UNFOLDED && !isVerbose;
  const named = (names: readonly string[], noun: string): string =>
    isFolded(names) ? plural(names.length, noun) : names.join(', ');
  const items = present(
    standIns.length > 0 &&
      `What really runs in ${named(standIns, 'image')}. ${standIns.length > 1 ? 'Stand-ins' : 'A stand-in'} ran instead.`,
    ...replacementTexts(summary.app, sayerOf(english)).map(plain),
    untested.length > 0 && `Requests to ${named(untested, 'workload')}.`,
    ...(isFolded(notes)
      ? [`${notes.length} addresses, ports, scripts or schedules.`]
      : notes.map(({ message }) => message)),
  );
  const hint = [standIns, untested, notes].some(isFolded) ? ' (for details, use --verbose)' : '';
  return items.length > 0 ? [`Not tested${hint}:`, ...items.flatMap((item) => wrap(item, 2))] : [];
}

/** A run's findings, and then what ran and what didn't. */
function runLines(run: Run, options: ImportOptions, isVerbose: boolean): string[] {
  const { findings, result, kustomization } = run;
  const { summary, requests } = result;
  const targets = summary.app?.entrances.map(({ object }) => shortLabel(object)) ?? [];
  const sentences = present(
    ...summary.problems.filter(isNote).map(({ message }) => message),
    !summary.written && 'The input is a dump, so stand-ins replaced all images, and unknown fields were removed.',
    summary.written &&
      !summary.app &&
      `With more than ${MAX_APP_PODS} pods, stand-ins replace all images and there are no users.`,
    requests
      ? `${requests.succeeded} of ${requests.succeeded + requests.failed} requests from simulated users succeeded (${listText(targets)}).`
      : 'No users sent requests.',
  );
  const own = { ...summary, problems: [], kustomizations: present(kustomization) };
  return [
    ...findings.flatMap(findingLines),
    ...(findings.length > 0 ? [''] : []),
    ...importLines({ ...result, summary: own }, options),
    ...sentences.flatMap((one) => wrap(one)),
    ...notTestedLines(run, isVerbose),
  ];
}

/** What a pass takes for granted, as a clause. */
function assumptionsOf(runs: readonly Run[], isVerbose: boolean): string {
  const named = (names: readonly string[]): string => listOf(names, isVerbose ? Infinity : undefined);
  const added = allOf(runs, ({ result }) => result.summary.added.map(shortLabel));
  const unrun = allOf(runs, ({ result: { summary } }) =>
    summary.limitations.flatMap(({ code, object }) =>
      /^(unknown-kind|operator|webhook)$/.test(code) ? shortLabel(object) : [],
    ),
  );
  const jobs = allOf(runs, ({ result }) => result.summary.verdict!.unfinished?.map(shortLabel) ?? []);
  const clauses = present(
    jobs.length > 0 && `that what was still running finishes successfully (${named(jobs)})`,
    added.length > 0 && `that your cluster has what Kubeglass added (${named(added)})`,
    unrun.length > 0 && `that what Kubeglass can't simulate works (${named(unrun)})`,
    runs.some(({ result }) => result.summary.problems.some(({ message }) => message.startsWith('Kubeglass ignored'))) &&
      "that the ignored fields of the kustomization don't matter",
    runs.some(({ result }) => !result.summary.app) &&
      'that requests succeed, because only the start of the pods was tested',
  );
  return clauses.length > 0 ? `, assuming ${clauses.join(', and ')}` : '';
}

function verdictSentences(report: Report, isVerbose: boolean): string[] {
  const { runs, unreadable, unchosen } = report;
  const [failures, suspected, result] = [countOf(runs, 'failure'), countOf(runs, 'suspected'), resultOf(report)];
  const doubted = failures > 0 ? [] : runs.filter((run) => run.result.summary.verdict!.doubts.length > 0);
  const doubts = doubted.map((run) => {
    const where = runs.length > 1 ? ` in ${titleOf(run)}` : '';
    return `${resultTexts.couldNotTell} whether the app works${where}. ${plain(doubtsOf(run).flat().join(' '))}`;
  });
  const isClean = failures + suspected === 0;
  return present(
    unchosen.length > 0 && `Not checked: ${listOf(unchosen)}.`,
    !isClean && `${plural(failures, 'certain failure')} and ${plural(suspected, 'suspected mistake')}.`,
    unreadable.length > 0 && `Couldn't run ${unreadable.join(', ')}.`,
    result === 'passed' && isClean && `No mistakes found${assumptionsOf(runs, isVerbose)}.`,
    result === 'passed' && !isClean && 'To fail on suspected mistakes too, use --strict.',
    ...doubts,
    doubts.length > 0 && runs.length > 1 && 'To check only some files or folders, name those.',
  );
}

/** Each run, under a heading if there are several, and then the verdict. */
export function reportLines(report: Report, isVerbose: boolean): string[] {
  const { runs, unreadable, skippedFiles, options, isStrict } = report;
  const isOneOfMany = runs.length + unreadable.length > 1;
  return [
    ...runs.flatMap((run) => {
      const lines = runLines(run, options, isVerbose);
      const heading = `Result for ${titleOf(run)}: ${resultTexts[resultOfRun(run, isStrict)]}`;
      return isOneOfMany ? [heading, ...lines, ''] : lines;
    }),
    ...skippedLines(skippedFiles, isVerbose),
    ...verdictSentences(report, isVerbose).flatMap((one) => wrap(one)),
  ];
}

export function jsonOf(report: Report): object {
  const { runs, unreadable, unchosen, skippedFiles, isStrict } = report;
  const succeeded = sumOf(runs, ({ requests }) => requests?.succeeded);
  return {
    version: 1,
    result: resultOf(report),
    failures: countOf(runs, 'failure'),
    suspected: countOf(runs, 'suspected'),
    findings: allOf(runs, ({ findings }) => findings),
    notes: allOf(runs, ({ notes }) => notes),
    doubts: runs.flatMap((run) =>
      run.result.summary.verdict!.doubts.map((doubt, index) => {
        const [reasons, advice] = doubtsOf(run);
        return {
          kustomization: run.kustomization ?? null,
          ...doubt,
          message: plain([reasons[index], advice].join(' ')),
        };
      }),
    ),
    pods: {
      ready: sumOf(runs, ({ readyPods }) => readyPods),
      notReady: sumOf(runs, ({ notReady }) => notReady.length),
      finished: sumOf(runs, ({ finishedPods }) => finishedPods),
    },
    requests: runs.some(({ result }) => result.requests)
      ? { succeeded, failed: sumOf(runs, ({ requests }) => requests?.failed) }
      : null,
    kustomizations: runs.flatMap((run) =>
      run.kustomization ? { folder: run.kustomization, result: resultOfRun(run, isStrict) } : [],
    ),
    skipped: [...unreadable, ...unchosen],
    skippedFiles,
    standIns: allOf(runs, ({ result }) => standInsOf(result)),
    added: allOf(runs, ({ result }) => result.summary.added),
    limitations: allOf(runs, ({ result }) => result.summary.limitations),
  };
}

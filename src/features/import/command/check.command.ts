import { parseArgs } from 'node:util';
import type { Command } from '../../../hosts/node/command.ts';
import { print, printJson } from '../../../hosts/node/print.ts';
import '../../../session/preload.ts';
import { testAllFixes } from '../logic/check/joint-runs.ts';
import { manifestsBesideDump } from '../logic/dump.ts';
import type { Manifests } from '../logic/files.ts';
import { runImport } from '../logic/index.ts';
import type { ImportFile, ImportOptions, ImportResult } from '../logic/types.ts';
import { outlineOf } from '../logic/user-files/outline.ts';
import { findingOf, noteOf } from './check-report.ts';
import { jsonOf, type Report, reportLines, resultOf, type Run } from './check-summary.ts';
import { kustomizationError, refusalLines } from './import-text.ts';
import { readInputs } from './inputs.ts';
import { IMPORT_FLAGS, importOptionsOf } from './options.ts';
import { skippedFilesOf, skippedLines } from './skipped-files.ts';
import { fail, showProgress, usageError } from './text.ts';

const USAGE = 'usage: kubeglass check [options] FILE…  (- reads standard input; --help lists the options)';
const flag = { type: 'boolean' } as const;
const FLAGS = { json: flag, strict: flag, verbose: flag, 'no-fixes': flag, ...IMPORT_FLAGS } as const;

const EXIT_CODES = { passed: 0, failed: 1, couldNotTell: 3 } as const;

function parse(argv: readonly string[]) {
  const { values, positionals: paths } = parseArgs({ args: [...argv], options: FLAGS, allowPositionals: true });
  if (paths.length === 0) throw new Error('no files given');
  return { values, paths, options: { ...importOptionsOf(values, paths), asWritten: true, runsApp: true } };
}

type Job = ReturnType<typeof parse>;

const showTested = (done: number, total: number): void => showProgress(`Testing fixes: ${done} of ${total} done…`);

/** A dump repairs the manifests that come with it, so those also get a run of their own. */
function runsOf(result: ImportResult, read: Pick<Manifests, 'files' | 'kustomization'>, job: Job): Run[] {
  const [{ mistakes = [], notes = [], summary }, { files, kustomization }] = [result, read];
  const outline = mistakes.length + notes.length > 0 ? files.flatMap(outlineOf) : [];
  const run = (copy: readonly ImportFile[]): ReturnType<typeof runImport> => runImport(copy, job.options);
  const results = !job.values['no-fixes'] && summary.written ? testAllFixes(files, result, run, showTested) : new Map();
  const findings = mistakes.map((mistake) => findingOf(mistake, results, outline));
  const own = manifestsBesideDump(files, summary);
  const alone = own.length > 0 && run(own);
  return [
    { kustomization, findings, notes: notes.map((note) => noteOf(note, outline)), result },
    ...(alone && !('code' in alone) ? runsOf(alone, { files: own, kustomization }, job) : []),
  ];
}

async function check(job: Job): Promise<number> {
  const { values, paths, options } = job;
  const unread: ImportFile[] = [];
  const onSkipped = (path: string): void => void unread.push({ path, text: '' });
  const given = await readInputs(paths, options.kustomization !== undefined, onSkipped).catch((error: Error) => error);
  if (given instanceof Error) return fail([given.message]);
  const [runs, unreadable, read]: [Run[], string[], Manifests[]] = [[], [], []];
  // The first import finds the other kustomizations, which the loop then visits too.
  const queue: ImportOptions[] = [options];
  for (const own of queue) {
    showProgress(own.kustomization ? `Running ${own.kustomization}…` : 'Running…');
    const result = runImport(given, own, (manifests) => read.push(manifests));
    const { kustomization, kustomizations = [] } = read.at(-1) ?? {};
    const error = read.length > 0 && kustomizationError({ kustomizations }, own);
    if (error) return fail([error]);
    if (!own.kustomization) queue.push(...kustomizations.slice(1).map((one) => ({ ...own, kustomization: one })));
    if (!('code' in result)) runs.push(...runsOf(result, read.at(-1)!, job));
    else {
      const [first, ...more] = refusalLines(result, 'check');
      if (queue.length === 1) return fail([first!, ...more, ...skippedLines(skippedFilesOf(unread), false)]);
      fail([`${kustomization}: ${first}`, ...more]);
      unreadable.push(kustomization!);
    }
  }
  if (runs.length === 0) return 2;
  const used = new Set(read.flatMap((manifests) => manifests.used));
  const skippedFiles = skippedFilesOf([...unread, ...given.filter((file) => !used.has(file))]);
  const unchosen = read[0]!.kustomizations.filter((one) => !read.some(({ kustomization }) => kustomization === one));
  const report: Report = { runs, unreadable, unchosen, skippedFiles, options, isStrict: values.strict ?? false };
  showProgress('');
  if (values.json) printJson(jsonOf(report));
  else print(reportLines(report, values.verbose ?? false));
  const isRead =
    unreadable.length === 0 && runs.every(({ findings }) => findings.every(({ rule }) => rule !== 'unreadable'));
  return isRead ? EXIT_CODES[resultOf(report)] : 2;
}

/** Exits with 2 if the command line is invalid or any document can't be read, and else with one of `EXIT_CODES`. */
export const command: Command = async (argv) => {
  let job: Job;
  try {
    job = parse(argv);
  } catch (error) {
    return fail([usageError(error), USAGE]);
  }
  return check(job).catch((error: Error) => {
    fail([`couldn't tell whether the app works, because Kubeglass crashed: ${error.message}`]);
    return EXIT_CODES.couldNotTell;
  });
};

import { parseArgs } from 'node:util';
import type { Command } from '../../../hosts/node/command.ts';
import { print, printJson } from '../../../hosts/node/print.ts';
import '../../../session/preload.ts';
import { testAllFixes } from '../logic/check/joint-runs.ts';
import { manifestsIn } from '../logic/files.ts';
import { planImport, runImport, tryImport } from '../logic/index.ts';
import type { ImportFile, ImportOptions, ImportRefusal } from '../logic/types.ts';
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

const showTested = (done: number, total: number): void => showProgress(`Testing fixes: ${done} of ${total} done…`);

/** Runs the files with the kustomization in the options, if they have one. */
function runOnce(given: readonly ImportFile[], options: ImportOptions, testsFixes: boolean): Run | ImportRefusal {
  const { kustomization } = options;
  showProgress(kustomization ? `Running ${kustomization}…` : 'Running…');
  let files = given;
  const plan = planImport(given, options, (rendered) => (files = rendered));
  if ('code' in plan) return plan;
  const result = tryImport(plan);
  const { mistakes = [], notes = [] } = result;
  const outline = mistakes.length + notes.length > 0 ? files.flatMap(outlineOf) : [];
  const results =
    testsFixes && plan.summary.written
      ? testAllFixes(files, result, (copy) => runImport(copy, options), showTested)
      : new Map();
  const findings = mistakes.map((mistake) => findingOf(mistake, results, outline));
  return { kustomization, findings, notes: notes.map((note) => noteOf(note, outline)), result };
}

async function check({ values, paths, options }: ReturnType<typeof parse>): Promise<number> {
  const unread: ImportFile[] = [];
  const onSkipped = (path: string): void => void unread.push({ path, text: '' });
  const given = await readInputs(paths, options.kustomization !== undefined, onSkipped).catch((error: Error) => error);
  if (given instanceof Error) return fail([given.message]);
  const { kustomizations } = manifestsIn(given, options, []);
  const error = kustomizationError({ kustomizations }, options);
  if (error) return fail([error]);
  const chosen =
    options.kustomization !== undefined || kustomizations.length === 0 ? [options.kustomization] : kustomizations;
  const [runs, unreadable, used]: [Run[], string[], Set<ImportFile>] = [[], [], new Set()];
  for (const kustomization of chosen) {
    const own = { ...options, ...(kustomization && { kustomization }) };
    for (const file of manifestsIn(given, own, []).used) used.add(file);
    const run = runOnce(given, own, !values['no-fixes']);
    if (!('code' in run)) runs.push(run);
    else if (kustomization === undefined)
      return fail([...refusalLines(run, 'check'), ...skippedLines(skippedFilesOf(unread), false)]);
    else {
      fail(refusalLines(run, 'check').map((line, index) => (index === 0 ? `${kustomization}: ${line}` : line)));
      unreadable.push(kustomization);
    }
  }
  if (runs.length === 0) return 2;
  const skippedFiles = skippedFilesOf([...unread, ...given.filter((file) => !used.has(file))]);
  const unchosen = kustomizations.filter((one) => !chosen.includes(one));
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
  let job: ReturnType<typeof parse>;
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

import { parseArgs } from 'node:util';
import type { Command } from '../../../hosts/node/command.ts';
import '../../../session/preload.ts';
import { testAllFixes } from '../logic/check/joint-runs.ts';
import { planImport, runImport, tryImport } from '../logic/index.ts';
import type { ImportFile, ImportOptions, ImportResult } from '../logic/types.ts';
import { outlineOf } from '../logic/user-files/outline.ts';
import { findingOf, findingLines, jsonOf, noteOf, type Report, summaryLines } from './check-report.ts';
import { kustomizationError, refusalLines } from './import-text.ts';
import { readInputs } from './inputs.ts';
import { IMPORT_FLAGS, importOptionsOf } from './options.ts';
import { fail, printable, showProgress, usageError } from './text.ts';

const USAGE = 'usage: kubeglass check [options] FILE…  (- reads standard input; --help lists the options)';
const flag = { type: 'boolean' } as const;
const FLAGS = { json: flag, strict: flag, verbose: flag, 'no-fixes': flag, ...IMPORT_FLAGS } as const;

function parse(argv: readonly string[]) {
  const { values, positionals: paths } = parseArgs({ args: [...argv], options: FLAGS, allowPositionals: true });
  if (paths.length === 0) throw new Error('no files given');
  return { values, paths, options: { ...importOptionsOf(values, paths), asWritten: true, runsApp: true } };
}

const showTested = (done: number, total: number): void => showProgress(`Testing fixes: ${done} of ${total} done…`);

function reportOf(
  files: readonly ImportFile[],
  result: ImportResult,
  options: ImportOptions,
  testsFixes: boolean,
): Report {
  const { mistakes = [], notes = [] } = result;
  const outline = mistakes.length + notes.length > 0 ? files.flatMap(outlineOf) : [];
  const results = testsFixes ? testAllFixes(files, result, (copy) => runImport(copy, options), showTested) : new Map();
  const findings = mistakes.map((mistake) => findingOf(mistake, results, outline));
  return { findings, notes: notes.map((note) => noteOf(note, outline)), result, options };
}

/** Exits with 2 if the command line is invalid or any document can't be read, with 1 for a failure, and else with 0. */
export const command: Command = async (argv) => {
  let job: ReturnType<typeof parse>;
  try {
    job = parse(argv);
  } catch (error) {
    return fail([usageError(error), USAGE]);
  }
  const { values, paths, options } = job;
  const given = await readInputs(paths, options.kustomization !== undefined).catch((error: Error) => error);
  if (given instanceof Error) return fail([given.message]);
  showProgress('Running…');
  let files: readonly ImportFile[] = given;
  const plan = planImport(given, options, (rendered) => (files = rendered));
  if ('code' in plan) return fail(refusalLines(plan, 'check'));
  const error = kustomizationError(plan.summary, options);
  if (error) return fail([error]);
  const result = tryImport(plan);
  const report = reportOf(files, result, options, !values['no-fixes'] && plan.summary.written !== undefined);
  const { findings } = report;
  showProgress('');
  if (values.json) console.log(JSON.stringify(jsonOf(report), null, 2));
  else console.log(printable([...findings.flatMap(findingLines), ...summaryLines(report, values)]));
  if (findings.some(({ rule }) => rule === 'unreadable')) return 2;
  return Number(findings.some(({ severity }) => severity === 'failure' || values.strict));
};

// Runs a test suite. scripts/test.mjs starts this file.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname } from 'node:path';
import { parseArgs } from 'node:util';
import { sum } from './result.ts';
import { runSuite } from './run-suite.ts';
import { chooseStages, suites } from './suites.ts';
import { summaryOf, type Report } from './summary.ts';

/** A stage can take 2 GB of memory, so more cores than this aren't used. */
const MAX_CORES = 4;

/** Throws if the command line has an unknown suite or option. */
function readCommandLine() {
  const text = { type: 'string' } as const;
  const { values, positionals } = parseArgs({
    options: {
      only: { ...text, multiple: true },
      since: text,
      report: text,
      slowest: text,
      slow: { type: 'boolean' },
      'all-seeds': { type: 'boolean' },
    },
    allowPositionals: true,
  });
  const [suite = 'test', unexpected] = positionals;
  if (unexpected !== undefined) throw new Error(`Unexpected argument "${unexpected}". Choose a stage with --only.`);
  if (!Object.hasOwn(suites, suite))
    throw new Error(`Unknown suite "${suite}". Use ${Object.keys(suites).join(', ')}.`);
  if (!/^\d+$/.test(values.slowest ?? '0')) throw new Error('--slowest must be a number of files, such as 20.');
  return { suite, ...values };
}

/** Throws if the file exists and isn't a report, so that it isn't overwritten. */
function readReport(file: string | undefined): Report {
  if (file === undefined || !existsSync(file)) return { stages: [], wallMs: 0 };
  const text = readFileSync(file, 'utf8');
  if (!text.startsWith('{"stages":')) throw new Error(`--report: ${file} isn't a report. Choose another file.`);
  return JSON.parse(text) as Report;
}

async function main(): Promise<boolean> {
  const { suite, only, since, slow, report: file, slowest = 0, 'all-seeds': allSeeds } = readCommandLine();
  if (allSeeds) process.env['ALL_SEEDS'] = '1';
  const earlier = readReport(file);
  const { command, next } = suites[suite]!;
  const sameChange = [...(since === undefined ? [] : ['--since', since]), ...(slow ? ['--slow'] : [])];
  const { stages, wallMs } = await runSuite(chooseStages(suite, only, { since, slow }), {
    ci: !['', '0', 'false'].includes(process.env['CI'] ?? ''),
    cores: Math.min(availableParallelism(), MAX_CORES),
    rerunStage: (name) => [command, '-- --only', name, ...sameChange].join(' '),
    output: process.stdout,
  });
  const report: Report = { stages: [...earlier.stages, ...stages], wallMs: earlier.wallMs + wallMs };
  if (file !== undefined) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, JSON.stringify(report));
  }
  const { passed, failed } = sum(report.stages);
  if (next && !only && file === undefined && failed.length === 0) console.log(`\n${next}`);
  process.stdout.write(summaryOf(report, Number(slowest)));
  return failed.length === 0 && passed.length > 0;
}

try {
  process.exitCode = (await main()) ? 0 : 1;
} catch (error) {
  console.error((error as Error).message);
  process.exitCode = 1;
}

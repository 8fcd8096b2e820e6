// Runs a test suite. scripts/test.mjs starts this file.
import { parseArgs } from 'node:util';
import { runSuite } from './run-suite.ts';
import type { Stage } from './stage.ts';
import { suites } from './suites.ts';

/** Throws if the command line names an unknown suite, stage or option. */
function chosenStages(): readonly Stage[] {
  const { values, positionals } = parseArgs({
    options: { only: { type: 'string', multiple: true }, since: { type: 'string' }, 'all-seeds': { type: 'boolean' } },
    allowPositionals: true,
  });
  const [suite = 'test', unexpected] = positionals;
  if (unexpected !== undefined) throw new Error(`Unexpected argument "${unexpected}". Choose a stage with --only.`);
  if (!Object.hasOwn(suites, suite))
    throw new Error(`Unknown suite "${suite}". Use ${Object.keys(suites).join(', ')}.`);
  if (values['all-seeds']) process.env['ALL_SEEDS'] = '1';
  const stages = suites[suite](values.since);
  const names = stages.map(({ name }) => name);
  const unknown = values.only?.find((name) => !names.includes(name));
  if (unknown !== undefined) throw new Error(`Unknown stage "${unknown}". Use --only with ${names.join(', ')}.`);
  return stages.filter(({ name }) => values.only?.includes(name) ?? true);
}

try {
  const ci = !['', '0', 'false'].includes(process.env['CI'] ?? '');
  const passed = await runSuite(chosenStages(), { ci, print: (text) => void process.stdout.write(text) });
  process.exitCode = passed ? 0 : 1;
} catch (error) {
  console.error((error as Error).message);
  process.exitCode = 1;
}

// Compares the simulation with recorded timelines. `--cases DIR` replaces the golden cases, `--verbose` prints every
// difference, `--only NAME` runs one case, and `--seed TEXT` changes the random seed.
import { join } from 'node:path';
import { judge, knownDifferences, printVerdict } from '../known-differences.ts';
import { loadCases } from './case.ts';
import { check } from './check.ts';

const words = process.argv.slice(2);
const option = (name: string): string | undefined => {
  const at = words.indexOf(name);
  return at >= 0 ? words[at + 1] : undefined;
};
const folder = option('--cases') ?? join(process.cwd(), 'tests', 'conformance', 'golden', 'timelines');
const verbose = words.includes('--verbose');
const only = option('--only');

const cases = loadCases(folder);
const results = cases
  .filter(({ name }) => only === undefined || name === only)
  .map((one) => check(one, option('--seed')));
const list = option('--cases') === undefined ? knownDifferences.timelines : {};
const names = cases.map(({ name }) => name);
process.exitCode = printVerdict(judge(results, list, names), verbose ? Infinity : 4);

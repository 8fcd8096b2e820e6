// node tests/conformance/run-pages.ts [PAGE…] [--quiet]: runs the golden transcripts under bash with the built-in kubectl.
import { join } from 'node:path';
import { type CheckResult, judge, knownDifferences, printVerdict } from './known-differences.ts';
import { matches } from './page-result.ts';
import { allPageNames, checkPage } from './page-runner.ts';
import '../../src/simulation/cluster/preload.ts';

const CONCURRENCY = 3;

const folder = join(process.cwd(), 'tests/conformance');
const args = process.argv.slice(2);
const words = args.filter((word) => !word.startsWith('--'));
const all = allPageNames(folder);
const selected = all.filter((name) => matches(name, words));

const results: CheckResult[] = [];
const queue = selected.entries();
await Promise.all(
  Array.from({ length: CONCURRENCY }, async () => {
    for (const [i, name] of queue) results[i] = await checkPage(folder, name);
  }),
);
process.exitCode = printVerdict(judge(results, knownDifferences.pages, all), args.includes('--quiet') ? 0 : Infinity);

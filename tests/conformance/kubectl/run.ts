// node tests/conformance/kubectl/run.ts [OPTION…] [NAME…]: compares Kubeglass with the kubectl on the PATH (golden pages,
// differential sessions and YAML). Each NAME selects the pages and sessions whose `suite/file` contains it.
//   --pages DIR   run only the pages in this folder; one named pages-1.34 runs on that version, and needs its kubectl
//   --quiet       print no progress and only the start of each diff
//   --show        print the real kubectl's output for each command line of a session
import { parseArgs } from 'node:util';
import { type CheckResult, formatVerdict, judge, knownDifferences } from '../known-differences.ts';
import { matches } from '../page-result.ts';
import { allJobs, type Job, pageJobs } from './jobs.ts';
import { missingRequirement } from './requirements.ts';
import { runInWorkers, serveJobs } from './workers.ts';
import '../../../src/simulation/cluster/preload.ts';

const { values: options, positionals: words } = parseArgs({
  options: {
    pages: { type: 'string' },
    quiet: { type: 'boolean', default: false },
    show: { type: 'boolean', default: false },
    worker: { type: 'boolean', default: false },
  },
  allowPositionals: true,
});

interface Totals {
  passed: number;
  failed: number;
  skipped: number;
}

const checkNamesOf = (jobs: readonly Job[]): string[] => jobs.flatMap(({ checkNames }) => checkNames);

async function compare(selected: readonly Job[], all: readonly Job[]): Promise<Totals> {
  const results = new Map<Job, readonly CheckResult[]>();
  await runInWorkers(selected, (job, { checks, endMs }) => {
    results.set(job, checks);
    const time = endMs === undefined ? '' : ` (${(endMs / 1000).toFixed(3)} s of virtual time)`;
    if (!options.quiet) console.log(`ran    ${job.suite}/${job.name}${time}`);
  });
  const totals = { passed: 0, failed: 0, skipped: 0 };
  for (const suite of new Set(selected.map((job) => job.suite))) {
    const inSuite = (job: Job): boolean => job.suite === suite;
    const checks = selected.filter(inSuite).flatMap((job) => results.get(job)!);
    const list = options.pages === undefined ? knownDifferences[suite] : {};
    const verdict = judge(checks, list, checkNamesOf(all.filter(inSuite)));
    const { passed, failures, known } = verdict;
    for (const line of formatVerdict(verdict, options.quiet ? 10 : Infinity)) console.log(line);
    console.log(`${suite}: ${passed} passed, ${failures.length} failed, ${known.length} known to differ`);
    totals.passed += passed;
    totals.failed += failures.length;
  }
  return totals;
}

async function run(): Promise<Totals> {
  const all = options.pages === undefined ? await allJobs() : pageJobs(options.pages);
  const selected = all.filter(({ suite, name }) => matches(`${suite}/${name}`, words));
  if (selected.length === 0) {
    console.log('No page or session matches. Check the folder and the names.');
    return { passed: 0, failed: 1, skipped: 0 };
  }
  const problem = missingRequirement(options.pages !== undefined);
  if (problem === undefined) return await compare(selected, all);
  console.log(`Skipping the comparison with a real kubectl: ${problem}`);
  return { passed: 0, failed: 0, skipped: checkNamesOf(selected).length };
}

if (options.worker) await serveJobs(options.show);
else {
  const { passed, failed, skipped } = await run();
  console.log(`${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`);
  process.exitCode = failed > 0 ? 1 : 0;
}

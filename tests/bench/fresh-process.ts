import { execFileSync } from 'node:child_process';
import { median } from './cpu.ts';
import type { Figure } from './table.ts';

/** Runs a file in a new process, where nothing is compiled yet and the heap is empty. Returns the JSON that it prints. */
function measure(file: string, env: object = {}): Record<string, number> {
  const output = execFileSync(process.execPath, ['scripts/run-ts.mjs', '--expose-gc', file], {
    encoding: 'utf8',
    env: { ...process.env, ...env },
  });
  return JSON.parse(output.trim().split('\n').at(-1)!) as Record<string, number>;
}

/** Measures reopening a long session. See reopen-run.ts. */
export function reopen(): Figure[] {
  const { seconds, peak, heap } = measure('tests/bench/reopen-run.ts');
  const idle = measure('tests/bench/reopen-run.ts', { SHOP: 'idle' });
  return [
    { name: 'reopening ten hours of the demo shop, 12 requests/s', value: seconds, unit: 'CPU s', target: '≤ 16' },
    { name: '… compared with the shop without a behavior', value: seconds / idle.seconds, unit: '×', target: '≤ 1.5' },
    { name: '… peak memory of the process', value: peak, unit: 'MB', target: '≤ 300' },
    { name: '… heap afterwards', value: heap, unit: 'MB', target: '' },
  ];
}

/** Measures a rollout together with its JIT compilation. See cold-run.ts. */
export function cold(): Figure {
  return {
    name: 'Deployment of 1,000 on 10 nodes in a fresh process, median of 3',
    value: median(Array.from({ length: 3 }, () => measure('tests/bench/cold-run.ts').seconds)),
    unit: 'CPU s',
    target: '≤ 2.5',
  };
}

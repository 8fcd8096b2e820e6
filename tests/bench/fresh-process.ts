import { execFileSync } from 'node:child_process';
import { bundle } from '../../scripts/bundle.ts';
import { median } from './cpu.ts';
import type { Figure } from './table.ts';

const OUT_DIR = 'node_modules/.cache/kubeglass/bench';

/** Runs a file in a new process, where nothing is compiled yet and the heap is empty. Returns the JSON that it prints. */
function measure<T = Record<string, number>>(file: string, env: object = {}): T {
  const output = execFileSync(process.execPath, ['--expose-gc', file], {
    encoding: 'utf8',
    env: { ...process.env, ...env },
  });
  return JSON.parse(output.trim().split('\n').at(-1)!) as T;
}

/** Measures reopening a long session. See reopen-run.ts. */
export async function reopen(): Promise<Figure[]> {
  const program = await bundle('tests/bench/reopen-run.ts', OUT_DIR);
  const { seconds, peak, heap } = measure(program);
  const idle = measure(program, { SHOP: 'idle' });
  return [
    { name: 'reopening ten hours of the demo shop, 12 requests/s', value: seconds, unit: 'CPU s', target: '≤ 16' },
    { name: '… compared with the shop without a behavior', value: seconds / idle.seconds, unit: '×', target: '≤ 1.5' },
    { name: '… peak memory of the process', value: peak, unit: 'MB', target: '≤ 300' },
    { name: '… heap afterwards', value: heap, unit: 'MB', target: '' },
  ];
}

/** Measures a tab's memory over time. See endurance-run.ts. */
export async function endurance(minutes: number): Promise<Figure[]> {
  const program = await bundle('tests/bench/endurance-run.ts', OUT_DIR);
  return measure(program, { MINUTES: String(minutes) });
}

/** Measures a rollout together with its JIT compilation. See cold-run.ts. */
export async function cold(): Promise<Figure> {
  const program = await bundle('tests/bench/cold-run.ts', OUT_DIR);
  return {
    name: 'Deployment of 1,000 on 10 nodes in a fresh process, median of 3',
    value: median(Array.from({ length: 3 }, () => measure(program).seconds)),
    unit: 'CPU s',
    target: '≤ 2.5',
  };
}

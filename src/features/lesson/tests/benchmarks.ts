import { execFileSync } from 'node:child_process';
import type { Figure } from '../../../../tests/bench/table.ts';

/** The lessons with the longest waits, and those with a step that a later one looks back at after a long wait. */
const LONG_WAITS = ['scale-out', 'requests-limits', 'node-dies', 'brain-stops', 'outage-cronjob', 'outage-neighbor'];

function waits(name: string, target: string, ...what: string[]): Figure[] {
  const words = ['src/features/lesson/tests/bench-waits.ts', ...what];
  const line = execFileSync(process.execPath, words, { encoding: 'utf8' }).trim().split('\n').at(-1)!;
  const times = Object.entries(JSON.parse(line) as Record<string, number>).sort(([, a], [, b]) => a - b);
  const [step, slowestMs] = times.at(-1)!;
  return [
    { name: `${name}, median of ${times.length}`, value: times[times.length >> 1]![1], unit: 'ms', target: '' },
    { name: `… the slowest, ${step}`, value: slowestMs, unit: 'ms', target },
  ];
}

export const benchmarks = {
  links: () => waits("a link to a lesson's last step, once the page's clock runs", '≤ 2,000', 'links'),
  skips: () => waits('Skip ahead', '≤ 3,000', 'skips', ...LONG_WAITS),
  goals: () => waits("from a goal's solution until its test plays", '≤ 2,000', 'goals'),
};

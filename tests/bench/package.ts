import { execFileSync, execSync } from 'node:child_process';
import type { Figure } from './table.ts';

/** The size of the file that `npm pack` writes. */
export function packageSize(): Figure[] {
  execFileSync(process.execPath, ['scripts/package.mjs'], { stdio: ['ignore', 'ignore', 'inherit'] });
  const report = execSync('npm pack --dry-run --json --ignore-scripts', { encoding: 'utf8' });
  const [{ size }] = JSON.parse(report) as [{ readonly size: number }];
  return [{ name: 'the npm package, compressed', value: size / 1_000, unit: 'KB', target: '≤ 4,000' }];
}

import { execFileSync, execSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Figure } from './table.ts';

/** The gzipped size of the files that the service worker names, which it caches after a first visit. */
function cachedBytes(): number {
  const worker = readFileSync('dist/service-worker.js', 'utf8');
  return readdirSync('dist', { recursive: true, encoding: 'utf8' })
    .filter((path) => statSync(join('dist', path)).isFile() && worker.includes(path.replaceAll('\\', '/')))
    .reduce((sum, path) => sum + gzipSync(readFileSync(join('dist', path)), { level: 9 }).length, 0);
}

/** The sizes of the file that `npm pack` writes, of the single HTML file, and of the page's offline copy. */
export function packageSize(): Figure[] {
  execFileSync(process.execPath, ['scripts/package.mjs'], { stdio: ['ignore', 'ignore', 'inherit'] });
  const report = execSync('npm pack --dry-run --json --ignore-scripts', { encoding: 'utf8' });
  const [{ size }] = JSON.parse(report) as [{ readonly size: number }];
  return [
    { name: 'the npm package, compressed', value: size / 1_000, unit: 'KB', target: '≤ 6,000' },
    { name: 'kubeglass.html', value: statSync('dist/kubeglass.html').size / 1_000, unit: 'KB', target: '≤ 9,000' },
    {
      name: 'cached for offline use, with the first download',
      value: cachedBytes() / 1_000,
      unit: 'KB gzip',
      target: '',
    },
  ];
}

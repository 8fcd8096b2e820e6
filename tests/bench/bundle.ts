import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'fflate';
import type { Figure } from './table.ts';

/** Gzipped size of what the page loads before it is interactive: the entry with its static imports and the words of the longer language, and the worker. */
export function bundles(): Figure[] {
  const dist = join(process.cwd(), 'dist');
  const html = readFileSync(join(dist, 'index.html'), 'utf8').replace(/<template id="words-en">.*/, '');
  const first = [...html.matchAll(/(?:src|href)="\.?\/?([^"]+\.js)"/g)].map((match) => match[1]);
  const assets = join(dist, 'assets');
  const entries = readdirSync(assets).filter((name) => /^worker.*\.js$/.test(name));
  const worker = entries.flatMap((name) => [name, ...importsOf(join(assets, name))]);
  return [
    {
      name: 'first load: main-thread JavaScript',
      value: sizeKb(dist, [...new Set(first)]),
      unit: 'KB gzip',
      target: '≤ 300',
    },
    { name: 'first load: worker', value: sizeKb(assets, worker), unit: 'KB gzip', target: '≤ 300' },
  ];
}

/** The worker begins with a file of one line, which has the rest come: the files that it imports at once. */
const importsOf = (file: string): readonly string[] =>
  [...readFileSync(file, 'utf8').matchAll(/\bimport\s*"\.\/([^"]+\.js)"/g)].map((match) => match[1]!);

function sizeKb(folder: string, files: readonly string[]): number {
  return files.reduce((sum, file) => sum + gzipSync(readFileSync(join(folder, file)), { level: 9 }).length, 0) / 1000;
}

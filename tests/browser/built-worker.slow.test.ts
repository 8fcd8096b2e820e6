import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { dist } from '../../scripts/fresh-build.mjs';

const assets = join(dist, 'assets');
const scripts = readdirSync(assets)
  .filter((name) => name.endsWith('.js'))
  .map((name) => ({ name, code: readFileSync(join(assets, name), 'utf8') }));

/** The files that the built page starts workers with. */
function workerEntries(): string[] {
  const starts = scripts.flatMap(({ code }) => [...code.matchAll(/new Worker\([^;]*?[`'"]([\w.-]+\.js)[`'"]/g)]);
  return [...new Set(starts.map(([, name]) => name!))].sort();
}

// WebKit would run such an entry a second time, and the page's questions would go to the wrong one of the two.
test('nothing imports from a file that a worker begins with', () => {
  const entries = workerEntries();
  expect(entries.map((name) => name.replace(/-[\w-]{8}\.js$/, ''))).toEqual([
    'canvas.worker',
    'cpu-timer-worker',
    'layout.worker',
    'worker',
  ]);
  for (const entry of entries) {
    const importers = scripts.filter(({ code }) => code.includes(`./${entry}`));
    expect(importers.map(({ name }) => name)).toEqual([]);
  }
});

test("notes.html, which a class opens on its phones, doesn't load the main page's code", () => {
  expect(scripts.map(({ name }) => name)).toContainEqual(expect.stringMatching(/^page-/));
  expect(readFileSync(join(dist, 'notes.html'), 'utf8')).not.toContain('assets/page-');
});

test.each([
  ['re2js', 'missing closing ]'],
  ['cel-js', 'First param to error must be a string or object'],
  ['dagre', 'network-simplex'],
])('the page and its workers have one copy of %s', (_library, text) => {
  expect(scripts.filter(({ code }) => code.includes(text)).map(({ name }) => name)).toHaveLength(1);
});

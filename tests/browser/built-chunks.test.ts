import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseSync } from 'vite';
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
  expect(readFileSync(join(dist, 'notes.html'), 'utf8')).not.toMatch(/assets\/(page|simulation|lesson)[.-]/);
});

const server = readdirSync(join(dist, '../server'))
  .filter((name) => /\.m?js$/.test(name))
  .map((name) => ({ name, code: readFileSync(join(dist, '../server', name), 'utf8') }));

test.each([
  ['re2js', 'missing closing ]'],
  ['cel-js', 'First param to error must be a string or object'],
  ['dagre', 'network-simplex'],
  ['js-yaml', 'end of the stream or a document separator is expected'],
  ['the scheduler', 'Preemption is not helpful for scheduling'],
])('the page, its workers and the server have one copy of %s', (_part, text) => {
  expect([...scripts, ...server].filter(({ code }) => code.includes(text)).map(({ name }) => name)).toHaveLength(1);
});

const imports = new Map(
  scripts.map(({ name, code }) => [
    name,
    parseSync(name, code).module.staticImports.map(({ moduleRequest }) => moduleRequest.value.replace(/^\.\//, '')),
  ]),
);

/** The chunks that load together with a chunk. It's among them only if it's part of a circle. */
function importsOf(name: string): Set<string> {
  const found = new Set(imports.get(name));
  for (const other of found) for (const next of imports.get(other) ?? []) found.add(next);
  return found;
}

test('chunks import only each other, and not in a circle', () => {
  expect([...imports.values()].flat().filter((name) => !imports.has(name))).toEqual([]);
  expect([...imports.keys()].filter((name) => importsOf(name).has(name))).toEqual([]);
});

test("no worker loads the page's code", () => {
  const loaded = workerEntries().flatMap((entry) => [...importsOf(entry)]);
  expect(loaded).toContainEqual(expect.stringMatching(/^simulation-/));
  expect(loaded).not.toContainEqual(expect.stringMatching(/^(page|common)-.{8}\.js/));
});

test("no chunk loads both the page's code and the simulation", () => {
  const loadsBoth = (name: string): boolean =>
    [/^page-.{8}\.js/, /^simulation-.{8}\.js/].every((part) =>
      importsOf(name)
        .values()
        .some((one) => part.test(one)),
    );
  expect([...imports.keys()].filter(loadsBoth)).toEqual([]);
});

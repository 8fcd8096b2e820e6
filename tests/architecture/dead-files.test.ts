import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { importsOf, isTest, sourceFiles, sourceRoot } from './sources.ts';

/**
 * The entry points: the page (which references its worker), its second window, the service worker, the embed element
 * and the command line.
 */
const entries = [
  'main.tsx',
  'notes.tsx',
  'single-file.ts',
  'offline/service-worker.ts',
  'embed/main.ts',
  'hosts/worker/worker.ts',
  'hosts/node/cli.ts',
  'library/index.ts',
  // Started by `npm start`.
  'hosts/node/static-server.ts',
];

function reached(): Set<string> {
  const seen = new Set<string>();
  const open = entries.filter((file) => existsSync(join(sourceRoot, file)));
  while (open.length > 0) {
    const file = open.pop()!;
    if (seen.has(file) || !/\.tsx?$/.test(file) || !existsSync(join(sourceRoot, file))) continue;
    seen.add(file);
    open.push(...importsOf(file).flatMap(({ target }) => target ?? []));
  }
  return seen;
}

test('every file is reached from a program, not from its tests alone', () => {
  const alive = reached();
  const dead = sourceFiles().filter((file) => !isTest(file) && !file.endsWith('.d.ts') && !alive.has(file));
  expect(dead).toEqual([]);
});

test('every relative import leads to a file', () => {
  const broken = sourceFiles().flatMap((file) =>
    importsOf(file)
      .filter(({ target }) => target !== undefined && !existsSync(join(sourceRoot, target)))
      .map(({ specifier }) => `src/${file}: ${specifier}`),
  );
  expect(broken).toEqual([]);
});

import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { cachedBuild, serverFingerprint } from './fresh-server.mjs';

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'kubeglass-cache-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

async function build(outDir: string): Promise<void> {
  await setImmediate();
  writeFileSync(join(outDir, 'main.mjs'), 'built');
}

test.each([
  ['src/simulation/engine/engine.ts', true],
  ['src/features/quiz/command/usage.txt', true],
  ['package-lock.json', true],
  ['src/features/quiz/page/quiz.ts', false],
  ['src/app/App.tsx', false],
])('editing %s makes the server stale: %s', (path, isStale) => {
  const folder = temporaryFolder();
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), 'before');
  const before = serverFingerprint(folder);
  writeFileSync(join(folder, path), 'after');
  expect(serverFingerprint(folder) !== before).toBe(isStale);
});

test('concurrent calls end with one complete build, which the next call reuses', async () => {
  const cache = temporaryFolder();
  const folders = await Promise.all([1, 2, 3].map(() => cachedBuild(cache, () => 'one', build)));
  expect(folders.map((folder) => readFileSync(join(folder, 'main.mjs'), 'utf8'))).toEqual(['built', 'built', 'built']);
  expect(readdirSync(cache)).toEqual(['one']);
  const again = vi.fn(build);
  expect(await cachedBuild(cache, () => 'one', again)).toBe(folders[0]);
  expect(again).not.toHaveBeenCalled();
});

test("a build isn't cached if the sources change while it runs", async () => {
  const cache = temporaryFolder();
  const versions = ['one', 'two'];
  const folder = await cachedBuild(cache, () => versions.shift()!, build);
  expect(readFileSync(join(folder, 'main.mjs'), 'utf8')).toBe('built');
  expect(['one', 'two'].filter((key) => existsSync(join(cache, key)))).toEqual([]);
});

test("a new build removes only the builds that haven't been used recently", async () => {
  const cache = temporaryFolder();
  utimesSync(await cachedBuild(cache, () => 'recent', build), new Date(), new Date());
  utimesSync(await cachedBuild(cache, () => 'old', build), 0, 0);
  await cachedBuild(cache, () => 'new', build);
  expect(readdirSync(cache).sort()).toEqual(['new', 'recent']);
});

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { defineBuild, fingerprint } from './fresh-build.mjs';

function checkout() {
  const folder = mkdtempSync(join(tmpdir(), 'kubeglass-fresh-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  };
  return { folder, write };
}

test.each([
  ['lessons/2-workloads/01-pod-dies.md', true],
  ['lessons/2-workloads/01-pod-dies.ko.md', true],
  ['scripts/lesson-pages/pages.ts', true],
  ['scripts/lesson-catalog-plugin.ts', true],
  ['scripts/lesson-pages/plugin.slow.test.ts', false],
  ['docs/INSTALL.md', true],
  ['CONTRIBUTING.md', false],
])('editing %s makes the build stale: %s', (path, isStale) => {
  const { folder, write } = checkout();
  write(path, 'before');
  const before = fingerprint(folder, {});
  write(path, 'after');
  expect(fingerprint(folder, {}) !== before).toBe(isStale);
});

test("changing the site's address makes the build stale", () => {
  const { folder } = checkout();
  expect(fingerprint(folder, { KUBEGLASS_SITE_URL: 'https://school.example/' })).not.toBe(fingerprint(folder, {}));
});

test.each([
  ['src/simulation/engine/network.ts', 'after\n', true],
  ['src/session/jobs/job.ts', 'after\n', true],
  ['src/simulation/engine/network.ts', 'before\r\n', false],
  ['src/simulation/engine/network.test.ts', 'after\n', false],
  ['src/app/theme.ts', 'after\n', false],
  // The release workflow edits this file for the package, but not for the site.
  ['package.json', 'after\n', false],
])('changing %s to %j changes the build ID: %s', (path, text, changes) => {
  const { folder, write } = checkout();
  write(path, 'before\n');
  const before = defineBuild(folder).KUBEGLASS_BUILD;
  write(path, text);
  expect(defineBuild(folder).KUBEGLASS_BUILD !== before).toBe(changes);
});

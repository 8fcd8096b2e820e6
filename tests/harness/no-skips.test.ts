import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const reporter = JSON.stringify(join(import.meta.dirname, 'no-skips.ts'));

test.each([
  ["test('a', () => {})", 0, '1 passed, 0 failed'],
  ["test('a', () => {}); test.skip('b', () => {})", 1, '1 passed, 1 failed'],
  ["test('a', ({ skip }) => skip())", 1, '0 passed, 1 failed'],
  ["throw new Error('on import')", 1, '0 passed, 1 failed'],
])('in CI, %s exits with %i', (code, exitCode, lastLine) => {
  const root = mkdtempSync(join(tmpdir(), 'kubeglass-skips-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const config = `import { noSkips } from ${reporter}; export default { test: { globals: true, reporters: [noSkips] } };`;
  writeFileSync(join(root, 'vitest.config.mjs'), config);
  writeFileSync(join(root, 'one.test.js'), code);
  const args = ['node_modules/vitest/vitest.mjs', 'run', '--root', root];
  const { status, stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect([status, stdout.trim()]).toEqual([exitCode, lastLine]);
});

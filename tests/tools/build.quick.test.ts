import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { dist, ensureBuilt } from '../../scripts/fresh-build.mjs';

test('build', () => {
  ensureBuilt();
  expect(existsSync(join(dist, 'index.html'))).toBe(true);
});

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { bundle } from '../../scripts/bundle.ts';
import { lazyScenarios } from './lazy-scenarios.ts';
import { digest } from './scenarios.ts';

const outDir = mkdtempSync(join(tmpdir(), 'kubeglass-lazy-'));
let script: string;
beforeAll(async () => {
  script = await bundle('tests/determinism/print-lazy.ts', outDir);
});
afterAll(() => rmSync(outDir, { recursive: true, force: true }));

// Each scenario gets a new process, so that neither a module nor a cache is left from another one.
test.for(lazyScenarios)('$name: the run is the same with nothing preloaded', (scenario) => {
  const output = execFileSync(process.execPath, [script, String(lazyScenarios.indexOf(scenario))], {
    encoding: 'utf8',
  });
  const lazy = JSON.parse(output) as { digest: string; loaded: string[] };
  expect(lazy.digest).toBe(digest(scenario));
  expect(new Set(lazy.loaded)).toEqual(new Set(scenario.loads));
});

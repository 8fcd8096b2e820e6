import { defineConfig } from 'vitest/config';
import { nodeTests, plugins } from '../harness/vitest-options.ts';

/** Seed sweeps: each `*.sweep.ts` file runs many seeds. The matching `*.test.ts` runs a few of them. */
export default defineConfig({
  plugins,
  test: { ...nodeTests, include: ['{,src/features/*/}tests/**/*.sweep.ts'], testTimeout: 30 * 60_000 },
});

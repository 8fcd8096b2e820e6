import { defineConfig } from 'vitest/config';
import { nodeTests, plugins } from '../harness/vitest-options.ts';

/** Seed sweeps: each `*.sweep.ts` file runs many seeds. `npm test` runs a few of them from the matching `*.test.ts`. */
export default defineConfig({
  plugins,
  test: { ...nodeTests, include: ['{,src/features/*/}tests/**/*.sweep.ts'], testTimeout: 30 * 60_000 },
});

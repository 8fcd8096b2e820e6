import { defineConfig } from 'vitest/config';
import { nodeTests, plugins } from '../harness/vitest-options.ts';

/** Browser tests of the production build. `long.config.ts` runs the `*.long.test.ts` files. */
export default defineConfig({
  plugins,
  test: {
    ...nodeTests,
    include: ['{,src/features/*/}tests/browser/**/*.test.ts'],
    exclude: ['{,src/features/*/}tests/browser/**/*.long.test.ts'],
    setupFiles: [],
    globalSetup: ['tests/browser/built-page.ts'],
    // One page keeps two cores busy.
    maxWorkers: 1,
    // These limits catch a hang. They don't measure speed.
    testTimeout: 90_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 30_000 } },
  },
});

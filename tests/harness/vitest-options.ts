import { join } from 'node:path';
import type { TestUserConfig } from 'vitest/config';

/**
 * Has Node load the simulation as native modules, which run as fast as a bundle and faster than in Vite's module
 * runner. The listed folders import only each other, so no module is loaded twice.
 */
const nativeSimulation = {
  execArgv: ['--import', '@oxc-node/core/register'],
  server: {
    deps: {
      external: [
        /\/src\/(simulation|protocol|yaml|hosts|session|features\/\w+\/(logic|command|server))\/(?!.*\.test\.ts$)/,
      ],
    },
  },
} satisfies TestUserConfig;

/** The options that every Vitest configuration shares. */
export const nodeTests = {
  root: join(import.meta.dirname, '../..'),
  setupFiles: ['tests/harness/setup.ts'],
  pool: 'forks',
  // Test files share a worker's modules, so the simulation and the browser start once for each worker.
  isolate: false,
  maxWorkers: 2,
  // Keeps transformed modules between runs.
  experimental: { fsModuleCache: true },
  // Watch mode notices a change only in the modules that Vite loads.
  ...(process.argv.includes('run') ? nativeSimulation : {}),
} satisfies TestUserConfig;

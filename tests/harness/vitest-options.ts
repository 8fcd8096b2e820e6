import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestUserConfig } from 'vitest/config';
import { v8Flags } from '../../scripts/checks/v8-flags.ts';
import { simulationBundle } from './simulation-bundle.ts';

/** Watch mode only detects changes in modules that Vite loads, so it doesn't use the bundle. */
const isWatching = !process.argv.includes('run');

export const plugins = isWatching ? [] : [simulationBundle];

/** The options that every Vitest configuration shares. */
export const nodeTests = {
  root: join(import.meta.dirname, '../..'),
  setupFiles: ['tests/harness/setup.ts', ...(isWatching ? ['src/simulation/cluster/preload.ts'] : [])],
  // Child processes inherit this, so no server that a test starts saves a class in the user's data folder.
  env: { KUBEGLASS_DATA_HOME: join(tmpdir(), `kubeglass-tests-${process.pid}`) },
  pool: 'forks',
  // Test files share a worker's modules, so the simulation and the browser start once for each worker.
  isolate: false,
  maxWorkers: 2,
  // Node.js has its own `localStorage`, which would hide that of jsdom or of a test.
  execArgv: [...v8Flags, '--no-experimental-webstorage'],
  // Keeps transformed modules between runs.
  fsModuleCache: true,
} satisfies TestUserConfig;

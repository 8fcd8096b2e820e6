// docs/TESTING.md describes the projects, and which command runs each.
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { configDefaults, defineConfig, type TestUserConfig } from 'vitest/config';
import { lessonCatalog } from './scripts/lesson-catalog-plugin.ts';
import { hiddenChanges } from './tests/harness/hidden-changes.ts';
import { noSkips } from './tests/harness/no-skips.ts';
import { simulationBundle } from './tests/harness/simulation-bundle.ts';

/** Watch mode only detects changes in modules that Vite loads, so it doesn't use the simulation's bundle. */
const isWatching = !process.argv.includes('run');
const isCi = !['', '0', 'false'].includes(process.env['CI'] ?? '');

const MINUTE_MS = 60_000;

const inNode = { setupFiles: ['tests/harness/setup.ts', ...(isWatching ? ['src/simulation/cluster/preload.ts'] : [])] };
const inJsdom = { environment: 'jsdom', setupFiles: [...inNode.setupFiles, 'tests/harness/component-setup.ts'] };
/** The page keeps state in its modules, as it may until a reload, so each file gets a fresh process. */
const asPage = { ...inJsdom, isolate: true, provide: { isIsolated: true } };
/** These work in real time, and a page keeps two cores busy, so they run last, one at a time. */
const alone = { maxWorkers: 1, sequence: { groupOrder: 1 } };
const inBrowser = { ...alone, setupFiles: ['tests/browser/built-page.ts'], testTimeout: 1.5 * MINUTE_MS };
const unhurried = { testTimeout: 30 * MINUTE_MS };

const tests = '{,src/features/*/}tests';
const browser = `${tests}/browser`;

/** A file belongs to the first project that matches it. A name starts with the first command that runs the project. */
const projects: [name: string, include: string[], options: TestUserConfig][] = [
  ['full:kubectl', ['tests/conformance/kubectl/real-kubectl.slow.test.ts'], { ...inNode, ...alone, ...unhurried }],
  ['full:browser', [`${browser}/**/*.slow.test.ts`], inBrowser],
  ['full:page', ['{src,tests}/**/*.{slow.test,sweep}.tsx'], { ...asPage, ...unhurried }],
  ['full:node', ['{src,scripts,tests}/**/*.{slow.test,sweep}.ts'], { ...inNode, ...unhurried }],

  ['quick:browser', [`${browser}/**/*.quick.test.ts`], inBrowser],
  // Projects start in the order of their names, so these long tests don't come after the many short unit tests.
  ['quick:tools', ['tests/tools/*.quick.test.ts'], unhurried],
  ['quick:integration', [`${tests}/**/*.quick.test.ts`, 'tests/architecture/*.test.ts'], inNode],

  ['gate:browser', [`${browser}/**/*.test.ts`], inBrowser],
  ['gate:page', ['tests/page/*.test.tsx', '{src,tests}/**/*-page.test.tsx'], asPage],
  ['gate:component', ['{src,tests}/**/*.test.tsx'], { ...inJsdom, testTimeout: MINUTE_MS }],
  ['gate:integration', [`${tests}/**/*.test.ts`], inNode],

  ['quick:unit', ['{src,scripts}/**/*.test.ts'], inNode],
];

declare module 'vitest' {
  interface ProvidedContext {
    isIsolated: boolean;
  }
}

export default defineConfig({
  plugins: [...(isWatching ? [] : [simulationBundle]), lessonCatalog, hiddenChanges],
  test: {
    projects: projects.map(([name, include, options], index) => ({
      extends: true,
      test: { name, include, exclude: projects.slice(0, index).flatMap(([, earlier]) => earlier), ...options },
    })),
    reporters: [...configDefaults.reporters, ...(isCi ? [noSkips] : [])],
    // Child processes inherit this, so no server that a test starts saves a class in the user's data folder.
    env: { KUBEGLASS_DATA_HOME: join(tmpdir(), `kubeglass-tests-${process.pid}`) },
    // Test files share a worker's modules, so the simulation and the browser start once for each worker.
    isolate: false,
    // A worker can take 2 GB of memory.
    maxWorkers: Math.min(availableParallelism(), 4),
    execArgv: [
      // The simulation makes many short-lived objects. A larger young generation collects them less often.
      '--max-semi-space-size=64',
      // Helper threads would only wait for a core.
      '--single-threaded-gc',
      // Node.js has its own `localStorage`, which would hide that of jsdom or of a test.
      '--no-experimental-webstorage',
    ],
    fsModuleCache: true,
    // The reporter lists each test that takes longer, and a cluster often takes a few seconds.
    slowTestThreshold: 10_000,
    // All of the limits catch a hang. They don't measure speed.
    testTimeout: 3 * MINUTE_MS,
    hookTimeout: 3 * MINUTE_MS,
    expect: { poll: { timeout: 30_000 } },
  },
});

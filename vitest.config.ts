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

const anywhere = '{bin,scripts,src,tests}/**';
const tests = '{,src/features/*/}tests';

/**
 * A file belongs to the first project that matches it. A name starts with the first npm command that runs the project.
 * Vitest starts projects in the order of their names, so `test/checks` is first.
 */
const projects: [name: string, include: string[], options: TestUserConfig][] = [
  ['test:full/kubectl', ['tests/conformance/kubectl/real-kubectl.slow.test.ts'], { ...inNode, ...alone, ...unhurried }],
  ['test:full/browser', [`${tests}/browser/**/*.{slow.test,sweep}.ts`], inBrowser],
  ['test:full/page', [`${anywhere}/*.{slow.test,sweep}.tsx`], { ...asPage, ...unhurried }],
  ['test:full/node', [`${anywhere}/*.{slow.test,sweep}.ts`], { ...inNode, ...unhurried }],

  ['test/browser', [`${tests}/browser/**/*.quick.test.ts`], inBrowser],
  ['test/checks', ['tests/tools/*.quick.test.ts'], unhurried],
  ['test/integration', [`${tests}/**/*.quick.test.ts`, 'tests/architecture/*.test.ts'], inNode],

  ['test:all/browser', [`${tests}/browser/**/*.test.ts`], inBrowser],
  ['test:all/page', ['tests/page/**/*.test.tsx', `${anywhere}/*-page.test.tsx`], asPage],
  ['test:all/component', [`${anywhere}/*.test.tsx`], { ...inJsdom, testTimeout: MINUTE_MS }],
  ['test:all/integration', [`${tests}/**/*.test.ts`], inNode],

  ['test/unit', [`${anywhere}/*.test.ts`], inNode],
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
    silent: 'passed-only',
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

import { defineConfig } from 'vitest/config';
import { samples } from './scripts/checks/samples.ts';
import { lessonCatalog } from './scripts/lesson-catalog-plugin.ts';
import { nodeTests, plugins } from './tests/harness/vitest-options.ts';

const inJsdom = { environment: 'jsdom', testTimeout: 60_000, setupFiles: ['tests/harness/component-setup.ts'] };

/** The tests that open the whole page with `openApp`. */
const wholePage = ['tests/page/*.test.tsx', 'src/**/*-page.test.tsx'];

/** The gate leaves these to the full suite. `npm run check -- --slow` runs those that a change reaches. */
const slow = '**/*.slow.test.*';

const inTestsFolders = '{,src/features/*/}tests/**/*.test.ts';
const elsewhere = ['{,src/features/*/}tests/browser/**', '**/*.long.test.ts', slow];

/** These folders of `tests/` are projects of their own, which can run at the same time. `integration` has the rest. */
const ownProjects = ['architecture', 'transcripts', 'guide'];

/** Tests that need no browser. Browser tests and seed sweeps have their own configuration. */
export default defineConfig({
  plugins: [...plugins, lessonCatalog],
  test: {
    ...nodeTests,
    // These limits catch a hang. They don't measure speed.
    testTimeout: 180_000,
    hookTimeout: 180_000,
    expect: { poll: { timeout: 30_000 } },
    projects: [
      {
        extends: true,
        test: {
          name: 'unit',
          include: ['src/**/*.test.ts', 'scripts/**/*.test.ts'],
          exclude: ['**/tests/**', slow],
        },
      },
      {
        extends: true,
        test: {
          ...inJsdom,
          name: 'component',
          include: ['{src,tests}/**/*.test.tsx'],
          exclude: [...wholePage, slow],
        },
      },
      // The page keeps state in its modules, as it may until a reload, so each of these files gets a fresh process.
      { extends: true, test: { ...inJsdom, name: 'page', include: wholePage, isolate: true, testTimeout: 180_000 } },
      // A seed that fails is played again many times, to shorten its steps.
      { extends: true, test: { ...inJsdom, name: 'play', include: ['tests/play/*.sweep.tsx'], testTimeout: 900_000 } },
      { extends: true, test: { name: 'samples', include: [...samples] } },
      ...ownProjects.map((name) => ({
        extends: true as const,
        test: { name, include: [`tests/${name}/**/*.test.ts`], exclude: [...elsewhere, ...samples] },
      })),
      {
        extends: true,
        test: {
          name: 'integration',
          include: [inTestsFolders],
          exclude: [...elsewhere, ...samples, ...ownProjects.map((name) => `tests/${name}/**/*.test.ts`)],
        },
      },
      { extends: true, test: { name: 'slow', include: ['{src,scripts,tests}/**/*.slow.test.ts'] } },
      {
        extends: true,
        // Some of these open the whole page too.
        test: { ...inJsdom, name: 'slow-component', include: ['{src,tests}/**/*.slow.test.tsx'], isolate: true },
      },
      {
        extends: true,
        test: {
          name: 'long',
          include: ['{,src/features/*/}tests/**/*.long.test.ts'],
          exclude: ['{,src/features/*/}tests/browser/**'],
        },
      },
    ],
  },
});

// `vitest --changed` follows imports. It can't see through the simulation's bundle, or into files that a test reads.
import { globSync } from 'node:fs';
import { posix } from 'node:path';
import type { Plugin } from 'vite';

/** Each row has a pattern for changed files, and the test files that they reach without an import. */
const RULES: readonly [RegExp, string][] = [
  [/^/, 'tests/{architecture/*,tools/{lint,typecheck}.quick}.test.ts'],
  [/^src\/(simulation|protocol|yaml)\/(?!.*\.test\.ts$)/, 'tests/{transcripts,determinism}/**/*.test.ts'],
  [/^(lessons|answers)\//, 'src/features/lesson/tests/{course,solutions}.test.ts'],
];

/** The tests in the nearest folder that has any, such as those of a controller, a feature or a transcript. */
function testsNear(file: string): string[] {
  if (/\.test\.tsx?$/.test(file)) return [];
  for (let folder = posix.dirname(file); folder.includes('/'); folder = posix.dirname(folder)) {
    const beside = globSync(`${folder}/{,tests/}*.test.{ts,tsx}`);
    if (beside.length > 0) return beside;
  }
  return [];
}

/** The test files that a change reaches without an import. All paths are from the repository's root, with slashes. */
export function hiddenTests(changed: readonly string[]): string[] {
  const ruled = RULES.filter(([pattern]) => changed.some((file) => pattern.test(file))).map(([, tests]) => tests);
  return [...globSync(ruled), ...changed.flatMap(testsNear)].map((path) => path.replaceAll('\\', '/'));
}

/** Adds those tests to `--changed`. A test gets the changed files from `inject('changed')`, or else undefined. */
export const hiddenChanges: Plugin = {
  name: 'kubeglass:hidden-changes',
  configureVitest({ vitest, project }) {
    // This hook runs for each project, but they share the search for changes.
    if (project !== vitest.projects[0]) return;
    const git = vitest.vcs;
    vitest.vcs = {
      async findChangedFiles(options) {
        const changed = (await git.findChangedFiles(options)).map((path) => posix.relative(options.root, path));
        vitest.provide('changed', changed);
        return [...changed, ...hiddenTests(changed)].map((path) => posix.join(options.root, path));
      },
    };
  },
};

declare module 'vitest' {
  interface ProvidedContext {
    changed: readonly string[] | undefined;
  }
}

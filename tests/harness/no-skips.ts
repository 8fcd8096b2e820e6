import type { Reporter, TestModule } from 'vitest/node';

const namesOf = (modules: readonly TestModule[], state: 'passed' | 'failed' | 'skipped'): string[] =>
  modules.flatMap(({ relativeModuleId, children }) =>
    [...children.allTests(state)].map(({ fullName }) => `${relativeModuleId} > ${fullName}`),
  );

/** A reporter for CI, which must run everything. It fails the run for a skipped test, and counts that as failed. */
export const noSkips: Reporter = {
  onTestRunEnd(modules, unhandledErrors) {
    const skipped = namesOf(modules, 'skipped');
    for (const name of skipped) console.error(`Skipped, which fails in CI: ${name}`);
    if (skipped.length > 0) process.exitCode = 1;
    const outsideTests = [...modules.flatMap((module) => module.errors()), ...unhandledErrors];
    const failed = [...namesOf(modules, 'failed'), ...skipped, ...outsideTests];
    console.log(`${namesOf(modules, 'passed').length} passed, ${failed.length} failed`);
  },
};

/** The scheduler and the controllers at work, and the hashes that any change in their behavior alters. */
export const simulationSamples: readonly string[] = [
  'tests/transcripts/basics/basics.test.ts',
  'tests/determinism/determinism.test.ts',
];

/** The tests of several modules together that `npm test` runs. `npm run test:rest` runs the others. */
export const samples: readonly string[] = [
  ...simulationSamples,
  'tests/guide/opening.test.ts',
  'tests/guide/eviction.test.ts',
  'tests/released/sessions.test.ts',
  'tests/released/step-links.test.ts',
  'tests/released/7c079287-homework.test.ts',
];

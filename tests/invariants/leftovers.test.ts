import { test } from 'vitest';
import { leftovers } from './leftovers.ts';

// A short version of leftovers.sweep.ts.
test.each([1, 2, 3, 4])(
  'what is deleted leaves nothing behind, seed %i',
  (seed) => leftovers(`leftovers-${seed}`),
  60_000,
);

import { test } from 'vitest';
import { leftovers } from './leftovers.ts';
import { seeds } from './seeds.ts';

test.each(seeds(20, 120))(
  'deleted workloads leave nothing behind, seed %i',
  (seed) => leftovers(`leftovers-sweep-${seed}`),
  60_000,
);

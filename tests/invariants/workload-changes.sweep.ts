import { test } from 'vitest';
import { checkWorkloadChanges } from './workload-changes.ts';
import { seeds } from './seeds.ts';

test.each(seeds(20, 120))(
  'budgets, ordinals and indexes hold under changes, drains and outages, seed %i',
  (seed) => void checkWorkloadChanges(`shift-sweep-${seed}`),
  300_000,
);

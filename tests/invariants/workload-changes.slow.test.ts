import { expect, test } from 'vitest';
import { checkWorkloadChanges } from './workload-changes.ts';

// A short version of workload-changes.sweep.ts.
test('budgets, ordinals and indexes hold while people work, and every spec comes true', () => {
  let evictions = 0;
  for (let seed = 1; seed <= 8; seed++) evictions += checkWorkloadChanges(`shift-${seed}`);
  expect(evictions).toBeGreaterThan(10);
}, 300_000);

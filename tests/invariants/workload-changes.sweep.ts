import { describe, it } from 'vitest';
import { shift } from './workload-changes.ts';

describe('workloads under changes, drains and outages, 120 seeds', () => {
  for (let seed = 1; seed <= 120; seed++)
    it(`budgets, ordinals and indexes hold, seed ${seed}`, () => void shift(`shift-sweep-${seed}`), 300_000);
});

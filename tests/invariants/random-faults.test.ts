import { describe, it } from 'vitest';
import { checkRandomFaults } from './random-faults.ts';

// A short version of random-faults.sweep.ts, which runs a few seeds in the gate.
describe('invariants under random faults', () => {
  for (let seed = 1; seed <= 12; seed++)
    it(`hold and heal, seed ${seed}`, () => checkRandomFaults(`storm-${seed}`), 300_000);
  for (let seed = 1; seed <= 4; seed++)
    it(
      `hold and heal in a cluster that ran before, seed ${seed}`,
      () => checkRandomFaults(`before-${seed}`, true),
      300_000,
    );
  for (let seed = 1; seed <= 4; seed++)
    it(
      `hold and heal with three control planes, seed ${seed}`,
      () => checkRandomFaults(`controls-${seed}`, false, 3, 3),
      300_000,
    );
  for (let seed = 1; seed <= 4; seed++)
    it(
      `hold and heal with three members of etcd, seed ${seed}`,
      () => checkRandomFaults(`members-${seed}`, false, 3),
      300_000,
    );
});

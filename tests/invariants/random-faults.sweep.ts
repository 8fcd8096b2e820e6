import { describe, it } from 'vitest';
import { weather } from './random-faults.ts';

describe('invariants under random faults, 240 seeds', () => {
  for (let seed = 1; seed <= 240; seed++) it(`hold and heal, seed ${seed}`, () => weather(`sweep-${seed}`), 300_000);
  for (let seed = 1; seed <= 40; seed++)
    it(
      `hold and heal with three control planes, seed ${seed}`,
      () => weather(`ha-sweep-${seed}`, seed % 5 === 0, seed % 3 === 0 ? 5 : 3, 3),
      300_000,
    );
  for (let seed = 1; seed <= 60; seed++)
    it(
      `hold and heal with several members of etcd, seed ${seed}`,
      () => weather(`members-sweep-${seed}`, false, seed % 3 === 0 ? 5 : 3),
      300_000,
    );
});

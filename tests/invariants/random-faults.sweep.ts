import { test } from 'vitest';
import { checkRandomFaults } from './random-faults.ts';
import { seeds } from './seeds.ts';

test.each(seeds(40, 240))(
  'invariants hold under random faults, seed %i',
  (seed) => checkRandomFaults(`sweep-${seed}`),
  300_000,
);

test.each(seeds(10, 40))(
  'invariants hold with three control planes, seed %i',
  (seed) => checkRandomFaults(`ha-sweep-${seed}`, seed % 5 === 0, seed % 3 === 0 ? 5 : 3, 3),
  300_000,
);

test.each(seeds(10, 60))(
  'invariants hold with several etcd members, seed %i',
  (seed) => checkRandomFaults(`members-sweep-${seed}`, false, seed % 3 === 0 ? 5 : 3),
  300_000,
);

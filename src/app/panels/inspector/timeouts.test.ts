import { expect, test } from 'vitest';
import type { TallyRecord } from '../../../protocol/index.ts';
import { timeoutsAt } from './timeouts.ts';

const targets = [
  { ip: 'a', answered: 0, failed: 5 },
  { ip: 'b', answered: 0, failed: 2 },
];

test.each([
  [7, { count: 5, isExact: true }],
  [5, { count: 3, isExact: false }],
  [undefined, { count: 0, isExact: true }],
])("a pod gets only its own timeouts when %s of its Service's 7 failures are timeouts", (timedOut, expected) => {
  expect(timeoutsAt([{ failed: 7, timedOut, targets } as unknown as TallyRecord], 'a')).toEqual(expected);
});

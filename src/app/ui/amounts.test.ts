import { expect, test } from 'vitest';
import { cpuText } from './amounts.ts';

test("a request of 1250m isn't shown as 1.3", () =>
  expect([37, 1_250, 2_650, 4_000].map(cpuText)).toEqual(['37m', '1.25', '2.65', '4']));

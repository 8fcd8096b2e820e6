import { expect, test } from 'vitest';
import { rangeFor, snapRate } from './load-range.ts';

test('the range grows only for heavier traffic', () => {
  expect([0, 600, 601, 5_000].map(rangeFor)).toEqual([600, 600, 1_200, 5_400]);
});

test('a pointer lands on round rates, and never above what a command accepts', () => {
  expect([4, 8, 392, 408].map((value) => snapRate(value, 600))).toEqual([0, 12, 400, 400]);
  expect(snapRate(rangeFor(1e6), rangeFor(1e6))).toBe(1e6);
});

test('a key always reaches the next rate', () => {
  expect([snapRate(4, 600, 0), snapRate(16, 600, 12), snapRate(396, 600, 400)]).toEqual([12, 20, 380]);
});

import { expect, test } from 'vitest';
import { parseTime } from './time.ts';

test('timestamps of Kubernetes in virtual µs', () => {
  expect(parseTime('2025-01-01T00:00:00Z')).toBe(0);
  expect(parseTime('2025-01-01T00:10:52.653326Z')).toBe(652_653_326);
  expect(parseTime('2025-01-01T00:00:01.5Z')).toBe(1_500_000);
  expect([parseTime('soon'), parseTime(undefined)]).toEqual([NaN, NaN]);
});

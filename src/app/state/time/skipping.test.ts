import { expect, test } from 'vitest';
import { isWorthSkipping } from './skipping.ts';

test('a wait is offered to be skipped while a second of it is left', () => {
  expect(isWorthSkipping(10_000_000, 60_000_000)).toBe(true);
  expect(isWorthSkipping(59_000_000, 60_000_000)).toBe(true);
  // A skip stops 1 µs before the wait ends.
  expect(isWorthSkipping(59_999_999, 60_000_000)).toBe(false);
  expect(isWorthSkipping(0, undefined)).toBe(false);
});

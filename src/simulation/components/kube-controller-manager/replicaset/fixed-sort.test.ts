import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fixedSort } from './fixed-sort.ts';

test('it agrees with the built-in sort on a consistent order, also for equal items', () =>
  fc.assert(
    fc.property(fc.array(fc.nat(99)), (numbers) => {
      const byTens = (a: number, b: number) => Math.floor(a / 10) - Math.floor(b / 10);
      expect(fixedSort(numbers, byTens)).toEqual(numbers.toSorted(byTens));
    }),
  ));

test('an order that goes round in a circle has one result', () => {
  const circle = (a: number, b: number) => ((a + 1) % 3 === b ? -1 : 1);
  expect(fixedSort([0, 1, 2], circle)).toEqual([0, 1, 2]);
  expect(fixedSort([2, 1, 0], circle)).toEqual([0, 1, 2]);
});

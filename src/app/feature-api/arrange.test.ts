import { expect, test } from 'vitest';
import { arrange, type Placed } from './arrange.ts';

const order = (...entries: Placed[]): string =>
  arrange<Placed>([{ id: 'a' }, { id: 'b' }], entries)
    .map(({ id }) => id)
    .join('');

test('an entry goes before or after the one that it names, which may have been added too', () => {
  expect(order({ id: 'x', before: 'a' }, { id: 'y', after: 'a' }, { id: 'z', before: 'y' })).toBe('xazyb');
});

test('entries before the same one keep their order', () => {
  expect(order({ id: 'x', before: 'b' }, { id: 'y', before: 'b' })).toBe('axyb');
});

test('an entry goes at the end if it names nothing, or an entry of a feature that was removed', () => {
  expect(order({ id: 'x' }, { id: 'y', before: 'removed' }, { id: 'z', after: 'removed' })).toBe('abxyz');
});

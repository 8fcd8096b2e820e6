import { expect, test } from 'vitest';
import { unifiedHunks } from './unified-diff.ts';

const numbers = Array.from({ length: 20 }, (_, at) => `${at + 1}\n`).join('');
const headersOf = (after: string) => unifiedHunks(numbers, after).match(/^@@.*/gm);

// The expected values are those of GNU diff 3.8.
test('changes share a hunk if at most six lines are between them', () => {
  expect(headersOf(numbers.replace('2\n', '').replace('9\n', 'a\nb\n'))).toEqual(['@@ -1,12 +1,12 @@']);
  expect(headersOf(numbers.replace('2\n', '').replace('10\n', 'a\nb\n'))).toEqual([
    '@@ -1,5 +1,4 @@',
    '@@ -7,7 +6,8 @@',
  ]);
});

test.each([
  ['a\n', 'a\n', ''],
  ['', 'a\n', '@@ -0,0 +1 @@\n+a\n'],
  ['a\nb\n', '', '@@ -1,2 +0,0 @@\n-a\n-b\n'],
  ['a\nb\n', 'a\nc\n', '@@ -1,2 +1,2 @@\n a\n-b\n+c\n'],
])('%j and %j', (before, after, hunks) => expect(unifiedHunks(before, after)).toBe(hunks));

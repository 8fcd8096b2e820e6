import { expect, test } from 'vitest';
import { explanationsAfterEdit } from './explanations.ts';

const slide = { atUs: 0, name: 'Which?', choices: ['a', 'b', 'c'], right: 1, why: 'B', whyNot: ['A', '', 'C'] };

test.each([
  ['reworded', ['ax', 'b', 'c'], ['A', 'B', 'C']],
  ['moved', ['b', 'a', 'c'], ['B', 'A', 'C']],
  ['deleted', ['b', 'c'], ['B', 'C']],
  ['added', ['new', 'a', 'b', 'c'], [undefined, 'A', 'B', 'C']],
  ['pasted again', ['a', 'cut', 'b', 'c'], ['A', 'CUT', 'B', 'C']],
])('explanations stay with their choices when one is %s', (_, choices, expected) => {
  expect(explanationsAfterEdit(slide, choices, new Map([['cut', 'CUT']]))).toEqual(expected);
});

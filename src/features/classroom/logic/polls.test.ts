import { expect, test } from 'vitest';
import { pollIdOf, pollsOf } from './polls.ts';

const quiz = { atUs: 0, name: 'Who notices?', choices: ['A', 'B'], right: 1 };
const slides = [quiz, { ...quiz, predict: 'who' }, { atUs: 0, name: 'The answer', reveal: 'who' }];

test.each([
  ['a question takes answers', 0, false, 0, []],
  ['a revealed question shows its results', 0, true, undefined, [0]],
  ['a prediction takes answers even when its slide is open', 1, true, 1, []],
  ['a later slide shows the results of the prediction', 2, true, undefined, [1]],
  ['there are no polls without a slide', -1, true, undefined, []],
])('%s', (_, at, open, asked, revealed) => {
  const polls = pollsOf({ slides, at, open });
  expect([polls.asked?.at, polls.revealed.map((question) => question.at)]).toEqual([asked, revealed]);
});

test('a poll keeps its ID when the answer is revealed, but not when the choices change', () => {
  const asked = { at: 0, name: '누가 알아챕니까?', choices: ['A', 'B'] };
  expect(pollIdOf(asked)).toMatch(/^[\w-]{1,64}$/);
  expect(pollIdOf({ ...asked, right: 1 })).toBe(pollIdOf(asked));
  expect(pollIdOf({ ...asked, choices: ['B', 'A'] })).not.toBe(pollIdOf(asked));
});

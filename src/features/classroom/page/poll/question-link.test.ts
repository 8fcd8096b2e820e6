import { expect, test } from 'vitest';
import { questionAddress, questionIn } from './question-link.ts';

const question = { text: '누가 먼저 알아챌까요?', choices: ['스케줄러', 'Nobody & "none"'] };

test('a question arrives as it was asked, whatever the page around it opened', () => {
  const address = new URL(questionAddress('https://a.example/k/?lang=ko#slide=3', question));
  expect(address.pathname + address.search).toBe('/k/notes.html');
  expect(questionIn(address.hash)).toEqual(question);
});

test('an address that was cut off anywhere asks nothing', () => {
  const { hash } = new URL(questionAddress('https://a.example/', question));
  for (let length = 0; length < hash.length; length++) expect(questionIn(hash.slice(0, length))).toBeUndefined();
  expect(questionIn('#ask=WyJhIl0')).toBeUndefined();
});

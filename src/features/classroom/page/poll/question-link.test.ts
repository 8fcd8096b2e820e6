import { expect, test } from 'vitest';
import { ballotPage, questionAddress, questionIn } from './question-link.ts';

const question = { text: '누가 먼저 알아챌까요?', choices: ['스케줄러', 'Nobody & "none"'] };

test('a question arrives as it was asked, whatever the page around it opened', () => {
  const address = new URL(questionAddress(ballotPage('https://a.example/k/?lang=ko', true), question));
  expect(address.pathname + address.search).toBe('/k/notes.html');
  expect(questionIn(address.hash)).toEqual(question);
});

test.each([
  ['https://a.example/files/week%201.html', 'https://a.example/files/week%201.html?notes'],
  ['https://a.example/file.php?id=7', 'https://a.example/file.php?id=7&notes'],
])('without notes.html, a question opens in %s itself', (page, expected) => {
  expect(questionAddress(ballotPage(page, false), question).split('#ask=')[0]).toBe(expected);
});

test('an address that was cut off anywhere asks nothing', () => {
  const { hash } = new URL(questionAddress('https://a.example/', question));
  for (let length = 0; length < hash.length; length++) expect(questionIn(hash.slice(0, length))).toBeUndefined();
  expect(questionIn('#ask=WyJhIl0')).toBeUndefined();
});

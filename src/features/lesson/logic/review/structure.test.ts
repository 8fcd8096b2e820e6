import { expect, test } from 'vitest';
import { problemMessage } from '../format/problems.ts';
import { readLesson } from '../read.ts';
import { reviewFile } from './review.ts';

const lesson = `---
kubeglass: 1
id: a
title: A
---
## Is {{node}} Ready?
~~~sh
ls
~~~
~~~yaml step
id: guess
values: {node: {get: nodes}}
predict: true
choices: [{text: a, correct: true}, {text: b}]
~~~
## It is
~~~yaml step
reveal: guess
verify: [{get: nodes}]
~~~
`;

test.each([
  ['A\n---', 'A', 5, "the front matter isn't closed"],
  ['ls\n~~~', 'ls', 7, "this code block isn't closed"],
  ['## It', '##It', 16, 'starts with ## and a space'],
  ['step\nreveal', 'steps\nreveal', 17, 'did you mean "step"'],
  ['reveal: guess', 'reveal: gues', 18, 'did you mean "guess"'],
])('%j written as %j is the only finding', (right, wrong, line, message) => {
  const source = lesson.replace(right, wrong).replaceAll('~~~', '```');
  const findings = reviewFile(source, { read: readLesson, describe: (one) => ({ message: problemMessage(one) }) });
  expect(findings).toMatchObject([{ line, message: expect.stringContaining(message) }]);
});

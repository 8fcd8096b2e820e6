import { expect, test } from 'vitest';
import { readLesson } from '../read.ts';

const FENCE = '```';
const lesson = `---
kubeglass: 1
id: pasted
title: Pasted
scenario: {nodes: 1}
---

## Does a pod have an address?

${FENCE}yaml step
id: address
choices:
- {text: It does, correct: true, why: Each pod has one.}
- {text: It does not, why: Each pod has one.}
${FENCE}
`;

test.each([
  ['a heading', lesson.replace('## ', '##\u00a0'), 8, 'noBreakSpace'],
  ['a colored heading', lesson.replace('## ', '\x1b[32m## '), 8, 'colorCodes'],
  ['the front matter', lesson.replace('id: pasted', 'id:\u00a0pasted'), 3, 'noBreakSpace'],
  ['a step block', lesson.replace('- {text: It does not', '-\u00a0{text: It does not'), 14, 'noBreakSpace'],
  ['an indented heading', lesson.replace('## ', '\t## '), 8, 'markdownTab'],
  ['a fenced file', `${FENCE}markdown\n${lesson}${FENCE}\n`, 1, 'strayFence'],
  ['fenced front matter', lesson.replace('kubeglass: 1', `${FENCE}yaml\nkubeglass: 1`), 2, 'strayFence'],
])('a pasting mistake in %s is named', (_name, source, line, reason) => {
  expect(readLesson(source)).toMatchObject({
    problems: expect.arrayContaining([{ line, field: '', reason }]) as unknown,
  });
});

test("the problems that follow from it aren't reported", () => {
  expect(readLesson(lesson.replace('## ', '##\u00a0'))).toMatchObject({ problems: [{ reason: 'noBreakSpace' }] });
});

test('a no-break space in text is allowed', () => {
  expect(readLesson(lesson.replace('a pod', 'a\u00a0pod')).ok).toBe(true);
});

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { examplePath, webLesson } from '../../../../../tests/harness/lessons.ts';
import { problemMessage } from '../format/problems.ts';
import { readLesson } from '../read.ts';
import { reviewFile } from './review.ts';

const review = (source: string): string[] =>
  reviewFile(source, { read: readLesson, describe: (problem) => ({ message: problemMessage(problem) }) }).map(
    ({ line, message, isWarning }) => `${line}: ${isWarning ? 'warning: ' : ''}${message}`,
  );
/** The step block starts on line 10. */
const step = (block: string): string => webLesson(['A', `${block}\ncheck: [{get: pods}]`]);
const condition = (fields: string): string => webLesson(['A', `check:\n- get: pods\n${fields}`]);

test('the example has no findings', () => expect(review(readFileSync(examplePath, 'utf8'))).toEqual([]));

test.each([
  [step('').replace('title: Web', 'title: Week 2: pods'), 4, "title: 'Week 2: pods'"],
  [step('').replace('title: Web', 'title: 2027'), 4, "title: '2027'"],
  [step('hints:\n- `kubectl get pods` lists them.'), 11, "- '`kubectl get pods` lists them.'"],
  [step('hints:\n- Try this: scale it.'), 11, "- 'Try this: scale it.'"],
  [step('hints:\n- Tip: scale it.'), 11, "- 'Tip: scale it.'"],
  [step('hints:\n- **Scale** it.'), 11, "- '**Scale** it.'"],
  [step('hints:\n- "Ready" is a condition.'), 11, `- '"Ready" is a condition.'`],
  [step('hints: [`kubectl scale` helps.]'), 10, "hints: ['`kubectl scale` helps.']"],
  [step(`solution:\n- kubectl patch cm a -p '{"a": 1}'`), 11, `- "kubectl patch cm a -p '{\\"a\\": 1}'"`],
  [condition('  jsonpath: {.data.soup}'), 12, "jsonpath: '{.data.soup}'"],
  [condition('  jsonpath: {.spec.containers[0].name}'), 12, "jsonpath: '{.spec.containers[0].name}'"],
  [condition('  count: >= 2'), 12, "count: '>= 2'"],
  [condition("  otherwise: 'It isn't ready.'"), 12, `otherwise: "It isn't ready."`],
  [condition('  otherwise: Run this:'), 12, "otherwise: 'Run this:'"],
  [
    webLesson(['A', 'choices:\n- {text: Yes, always, correct: true}\n- {text: No}']),
    11,
    "- {text: 'Yes, always', correct: true}",
  ],
])('text that needs quotes is shown with them (%#)', (source, line, fixed) => {
  expect(review(source)).toEqual([`${line}: YAML misreads this text; put it in quotes: ${fixed}`]);
});

test.each([
  [step('hint: [a]'), /^10: hint: unknown field; did you mean "hints"\?$/],
  [condition('  jsonPath: a'), /^12: check\[0\].jsonPath: .*did you mean "jsonpath"/],
  [step('').replace('nodes:', 'ndoes:'), /^5: scenario.ndoes: .*did you mean "nodes"/],
  [step('show: [deploymnet/web]'), /^10: .*did you mean "deployment"/],
  [step('view: netwrok'), /^10: .*did you mean "network"/],
  [step('setup:\n- {fault: poweroff, target: node-1}'), /^11: .*did you mean "power-off"/],
  [step('setup:\n- fualt: power-off\n  target: node-1'), /^11: .*did you mean "fault"/],
  [condition('otherwise: Not yet.'), /^12: otherwise: .*indent it/],
  [condition('  hints: [a]'), /^12: .*remove its indentation/],
  [condition('   count: 2'), /^12: invalid YAML/],
  [step('solution: {fault: cut, target: node-1'), /invalid YAML/],
  [step('').replace('yaml step', 'yaml setp'), /^9: .*did you mean "step"/],
  [step('').replace('yaml step', 'yaml'), /^9: .*start it with ```yaml step/],
  [step('').replace('yaml step', 'yaml-step'), /^9: .*start it with ```yaml step/],
  [webLesson(['A', 'values: {a: {get: pods}}\nshow: [pod]'], ['{{a}}']).replace(' step', ''), /^9: .*```yaml step/],
  [webLesson(['A\n```run\nls\n```']), /^9: warning: .*```sh run/],
  [condition('  otherwise: Pod #2 is missing.'), /^12: warning: .*as a comment/],
  [step("hints: ['![A](a.png)']"), /^10: warning: an image in a step block/],
  [webLesson(['A\n![A](https://example.com/a.png)']), /^9: warning: .*loads nothing from other sites/],
  [webLesson(['A\n![](a.gif)\n\n[a.gif]: data:image/gif;base64,R0lGODlh']), /^9: warning: describe the image/],
])('mistake %# has one finding, which names it', (source, message) => {
  expect(review(source)).toEqual([expect.stringMatching(message)]);
});

test('a manifest is not mistaken for a step block', () => {
  expect(review(webLesson(['A\n```yaml\nkind: Pod\nmetadata: {name: a}\nwait: true\n```']))).toEqual([]);
});

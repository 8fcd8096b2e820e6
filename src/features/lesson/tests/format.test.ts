import * as fc from 'fast-check';
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { MAX_LESSON_BYTES, problemMessage, type Parsed } from '../logic/format/problems.ts';
import { plainText, viewOfStep } from '../logic/lesson.ts';
import { readLesson } from '../logic/read.ts';
import { readTranslation } from '../logic/translate.ts';
import { examplePath, lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';

const example = readFileSync(examplePath, 'utf8');
const problemsOf = (parsed: Parsed<unknown>): string[] =>
  parsed.ok ? [] : parsed.problems.map((problem) => `${problem.line}: ${problemMessage(problem)}`);
const lineWith = (text: string, part: string): number => text.split('\n').findIndex((line) => line.includes(part)) + 1;

test('the example has three steps and an ending, and its choice `No` is text', () => {
  const { steps, text, minutes, session } = lessonFrom(example);
  expect(steps.map(({ id }) => id)).toEqual(['pods', 'answer', 'service', 'step-4']);
  expect(text.steps[1]!.choices.map((choice) => plainText(choice.text))).toEqual(['Yes', 'No']);
  expect(text.summary).toMatch(/^Customers get no answer from the Service bakery\./);
  expect([minutes, session.playheadUs]).toEqual([10, 55_000_000]);
});

test.each([
  ['CRLF', example.replaceAll('\n', '\r\n')],
  ['CR', example.replaceAll('\n', '\r')],
  ['a byte order mark', `\uFEFF${example}`],
  ['no final newline', example.trimEnd()],
])('the example is the same with %s', (_, source) => {
  expect(JSON.stringify(lessonFrom(source))).toBe(JSON.stringify(lessonFrom(example)));
});

test.each([
  [
    "  jsonpath: '{.status.readyReplicas}'",
    '  jsonpth: x',
    /^check\[0\]\.jsonpth: unknown field; expected one of: get, /,
  ],
  ['{.status.readyReplicas}', '{.status.ready', /^check\[0\]\.jsonpath: is invalid: .*unclosed action/],
  ["'^nginx:'", "'(nginx'", /^keep\[0\]\.matches: is invalid/],
  ["  equals: '2'", "\tequals: '2'", /^YAML can't be indented with tabs/],
  [
    '  answered: 100%',
    '  answered: all',
    /^check\[0\]\.answered: has the wrong format; expected something like: 0% to 100%/,
  ],
  ['  for: 10s', '  ready: true', /^check\[0\]\.ready: can't be combined with `users`/],
  ['  nodes: 3', '  nodes: -3', /^scenario\.nodes: must be a whole number/],
  ['  dns: true', '  dnss: true', /^scenario\.dnss: unknown field/],
  ['minutes: 10', 'minutes: ten', /^minutes: must be a number/],
  ['kubeglass: 1', 'kubeglass: 2', /^kubeglass: must be one of: 1/],
  ['id: service', 'id: pods # again', /^id: another step has the ID "pods"/],
  ['show: [deployment/bakery]', 'show: [oven]', /^show\[0\]: the stage can't show "oven"/],
  ['```sh run', '```sh rnu', /^unknown code block option "rnu"/],
  ['Start with the pods.', '[Start](ftp://example.com)', /^the link ftp:\/\/example.com isn't allowed/],
  ['solution: kubectl set selector', 'solution: kubectl {{verb}} selector', /^solution: \{\{verb\}\} isn't defined/],
])('changing %j to %j is reported with its line and field', (from, to, message) => {
  const source = example.replace(from, () => to);
  const [problem] = problemsOf(readLesson(source));
  expect(problem!.replace(/^\d+: /, '')).toMatch(message);
  expect(parseInt(problem!)).toBe(lineWith(source, to));
});

const POLL = 'predict: true\nchoices: [{text: a}, {text: b}]';

test('a prediction that nothing reveals needs no correct choice', () => {
  expect(readLesson(webLesson(['A', POLL], ['B'])).ok).toBe(true);
});

test.each([
  ['', 'the file is empty'],
  ['Hello', 'must start with front matter'],
  [example.replace('title: The bakery is down\n', ''), 'title: is required'],
  [example.split('## ')[0]!, 'needs at least one step'],
  [example.replace('  correct: true\n', ''), 'exactly one has `correct: true`'],
  [example.replace('id: answer', 'id: answer\npredict: true'), 'needs a later step with `reveal: answer`'],
  [webLesson(['A', `${POLL}\nscored: true`]), 'exactly one has `correct: true`'],
  [webLesson(['A', `id: a\n${POLL}`], ['B', 'reveal: a\nverify: [{get: pods}]']), 'exactly one has `correct: true`'],
  [example.replace(/```\n$/, ''), "this code block isn't closed"],
  [webLesson(['A', 'check: [{cel: "pods.size() >"}]']), 'check[0].cel: is invalid'],
  [webLesson(['A', 'looksBack: later'], ['B', 'id: later']), 'no suitable step with the ID "later"'],
  [webLesson(['A', 'id: a'], ['B', 'looksBack: a\ncheck: [{get: pods}]']), "looksBack: can't be combined with `check`"],
  [webLesson(['A', 'check: [{equals: 1}]']), 'check[0]: needs one of: get'],
  [webLesson(['A', 'wait: [{after: 1s, since: later}]'], ['B', 'id: later']), 'no suitable step with the ID "later"'],
  [example + '가'.repeat(MAX_LESSON_BYTES / 3), 'the file is larger than 256 KB'],
])('mistake %# is named', (source, message) => {
  expect(problemsOf(readLesson(source)).join('\n')).toContain(message);
});

test('aliases that expand to too much data are refused', () => {
  const levels = [...'bcdefghi'].map((name, index) => `${name}: &${name} [${`*${'abcdefgh'[index]}, `.repeat(9)}]`);
  const source = webLesson(['A', ['a: &a [1]', ...levels].join('\n')]);
  expect(problemsOf(readLesson(source))).toEqual([expect.stringContaining('too much data')]);
});

test('HTML and script links are text', () => {
  const markup = '<script>alert(1)</script> <img src=x onerror=alert(1)> [a](javascript:alert(1))';
  const { blocks } = lessonFrom(webLesson([`A\n\n${markup} ![b](https://example.com/b.png)`])).text.steps[0]!;
  expect(blocks).toEqual([
    { kind: 'paragraph', text: [{ text: `${markup} ` }] },
    { kind: 'image', name: 'https://example.com/b.png', alt: 'b', line: 10 },
  ]);
});

test('the revision changes with the steps and the cluster, but not with the prose', () => {
  const revisionAfter = (from: string, to: string): string => lessonFrom(example.replace(from, to)).revision;
  const { revision } = lessonFrom(example);
  expect(revisionAfter('Requests still fail.', 'Still failing.')).toBe(revision);
  expect(revisionAfter("equals: '2'", "equals: '3'")).not.toBe(revision);
  expect(revisionAfter('nodes: 3', 'nodes: 2')).not.toBe(revision);
});

test('a view comes from the step, the lesson or `show`, and leaves the revision alone', () => {
  const lessonWith = (front: string, first: string) => {
    const pull = 'show: [toleration]\ncheck: [{fault: power-off}]\nsolution: [{fault: power-off, target: node-1}]';
    const text = webLesson(['A', `show: [pod]${first}`], ['B', 'show: [pod, hpa/web, usage]'], ['C', pull], ['D']);
    return lessonFrom(text.replace('kubeglass: 1', `kubeglass: 1${front}`));
  };
  const [plain, named] = [lessonWith('', ''), lessonWith('\nview: app', '\nview: pod\nsubject: pod/web-*')];
  expect(plain.steps.map(viewOfStep)).toEqual(['cluster', 'history', 'cluster', 'cluster']);
  expect(named.steps.map(viewOfStep)).toEqual(['pod', 'app', 'app', 'app']);
  expect(named.revision).toBe(plain.revision);
});

test('a damaged file is read or refused, and never throws', async () => {
  const edit = fc.tuple(
    fc.nat(example.length),
    fc.nat(40),
    fc.constantFrom('', ':', '\t', '`', '- ', '\n', '{', '*a', '#'),
  );
  await fc.assert(
    fc.property(edit, ([at, removed, inserted]) => {
      const parsed = readLesson(example.slice(0, at) + inserted + example.slice(at + removed));
      expect(parsed.ok || parsed.problems.every(({ line }) => line >= 1)).toBe(true);
    }),
    { seed: 27, numRuns: 400 },
  );
});

describe('a translation', () => {
  const block = 'check: [{get: pods, count: 3, otherwise: Not yet.}, {after: 1s}]\nhints: [Scale.]';
  const lesson = lessonFrom(webLesson(['Scale\n```sh run\nkubectl scale deploy web --replicas=3\n```', block]));
  const korean = `---\nkubeglass: 1\nid: web\ntranslation: ko\ntitle: 웹\n---\n## **확장**하세요\n\`\`\`sh\n\`\`\`\n\`\`\`yaml step\ncheck: [아직입니다.]\nhints: [늘리세요.]\n\`\`\`\n`;

  test("has only text, and takes the original's code", () => {
    const parsed = readTranslation(korean, lesson);
    expect(parsed.ok && parsed.value.steps[0]).toMatchObject({
      title: [{ text: '확장', bold: true }, { text: '하세요' }],
      blocks: lesson.text.steps[0]!.blocks,
      check: [[{ text: '아직입니다.' }], undefined],
    });
  });

  test.each([
    ['hints: [늘리세요.]', 'hints: []', "12: hints: doesn't match the original, which has: 1"],
    ['hints: [늘리세요.]', 'solution: x', '12: solution: unknown field'],
    ['```sh\n', '```sh\nkubectl delete deploy web\n', "8: ```: doesn't match the original"],
    ['## ', '## 하나\n## ', "7: ##: doesn't match the original, which has: 1"],
  ])('with %j changed to %j is refused', (from, to, message) => {
    expect(problemsOf(readTranslation(korean.replace(from, to), lesson))[0]).toContain(message);
  });
});

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runLessonCommand } from '../command/lesson.command.ts';
import { examplePath, webLesson } from '../../../../tests/harness/lessons.ts';

const folder = mkdtempSync(join(tmpdir(), 'kubeglass-lesson-'));
afterAll(() => rmSync(folder, { recursive: true }));
const example = readFileSync(examplePath, 'utf8');

function run(...argv: string[]): { code: number; output: string } {
  const lines: string[] = [];
  const code = runLessonCommand(argv, (line) => lines.push(line));
  return { code, output: lines.join('\n').replaceAll(`${folder}/`, '') };
}

function check(content: string | Uint8Array, ...flags: string[]) {
  writeFileSync(join(folder, 'a.md'), content);
  return run('check', ...flags, join(folder, 'a.md'));
}

test('the example passes, also in UTF-16 and with a careless learner', () => {
  const utf16 = Buffer.from(`\uFEFF${example}`, 'utf16le');
  const output =
    /^ok {5}a\.md\n {7}waiting: [\d.]+ s, of which [\d.]+ s outside the taught events\n1 passed, 0 failed$/;
  expect(check(utf16, '--seed', '1')).toEqual({ code: 0, output: expect.stringMatching(output) });
});

test("--student plays in that student's cluster", () => {
  const source = webLesson(['Look', 'values: {pod: {get: pods}}']);
  const podOf = (name: string) => /\{\{pod\}\} = (.*)/.exec(check(source, '--verbose', '--student', name).output)![1];
  expect(podOf('Ada')).not.toBe(podOf('Bo'));
});

const guide = readFileSync(join(import.meta.dirname, '../../../../docs/LESSONS.md'), 'utf8');
const [exercise, gradedExercise] = [...guide.matchAll(/````md\n([^]*?)````/g)].map(([, text]) => text);

test('the graded exercise in the guide for authors passes', () => {
  expect(check(gradedExercise!).code).toBe(0);
});

test('the exercise in the guide for authors passes', () => {
  const { code, output } = check(exercise!, '--verbose');
  expect(output).toMatch(/\{\{pod\}\} = web-\w+-\w+\n(.* waiting: .*\n)*ok {5}a\.md\n.*\n1 passed, 0 failed$/);
  expect(code).toBe(0);
});

const scale = 'kubectl scale deploy web --replicas=3';
const task = `check: [{get: pods, ready: true, count: 3}]\ntimeout: 20s\nsolution: ${scale}`;

test('--solutions-only finds a wrong solution, and tries no other answer', () => {
  const withFake = webLesson(['Step', `${task}\nrejects:\n- kubectl run x --image=nginx:1.27`]);
  expect(check(withFake, '--solutions-only')).toEqual({ code: 0, output: 'ok     a.md\n1 passed, 0 failed' });
  expect(check(webLesson(['Step', task.replace('=3', '=1')]), '--solutions-only').code).toBe(1);
});

test.each([
  [task.replace('count: 3', 'count: 2'), 'a.md:10: check: is already true before the solution'],
  [task.replace('=3', '=1'), 'a.md:10: check[0]: is false after the solution (found: count 1'],
  [task.replace('deploy web', 'deploy api'), 'which printed "error: no objects passed to scale'],
  [task.replace(/solution.*/, ''), 'a.md:10: check: has no `solution`'],
  [`${task}\nrejects:\n- kubectl run x --image=nginx:1.27`, 'a.md:14: rejects[0]: completes the task'],
  [`${task}\nkeep: [{get: pods, count: 2}]`, 'a.md:13: keep[0]: is false after the solution'],
  [`${task}\nkeep: [{get: pods, count: 9}]`, "a.md:13: keep[0]: doesn't hold before the solution"],
  ['wait: [{get: pod/never}]\ntimeout: 5s', "a.md:10: wait[0]: timed out (found: pod/never wasn't found)"],
  ['verify: [{get: pods, count: 1}]', "a.md:10: verify[0]: isn't true when the step starts"],
  ['values: {name: {get: services/web}}', "a.md:10: values.name: isn't true when the step starts"],
])('a lesson with %j fails', (block, message) => {
  const { code, output } = check(webLesson(['Step', block]));
  expect(output).toContain(message);
  expect(output).toMatch(/^FAILED a\.md\n[^]*\n0 passed, 1 failed$/);
  expect(code).toBe(1);
});

const manifest = 'apiVersion: apps/v1\n    kind: Deployment\n    metadata: {name: api}\n    spec:\n      replica: 2';
const withScenario = (yaml: string): string =>
  webLesson(['Step', 'verify: [{get: deploy/api}]']).replace(/scenario: .*\n.*/, `scenario:\n  nodes: 1\n  ${yaml}`);

test.each([
  [
    withScenario(`manifests: |\n    ${manifest}`),
    /^FAILED a.md\na.md:12: scenario.manifests: fails: .*unknown field "spec.replica".*did you mean "replicas"\?\n0 passed/,
  ],
  [
    withScenario('commands:\n  - {atMs: 9000, type: kubectl, line: crate deploy api --image=nginx}'),
    /^FAILED a.md\na.md:8: scenario.commands\[0\]: fails: .*unknown command "crate"/,
  ],
  [
    webLesson(['Step', `setup:\n- kubectl get pods\n- ${scale}x\nwait: [{get: pods, count: 3}]\ntimeout: 3s`]),
    /^FAILED a.md\na.md:12: setup\[1\]: fails: .*invalid argument "3x"/,
  ],
  [webLesson(['Step', 'verify: [{not: {get: configmapp/a}}]']), /:10: verify\[0\].not.get: .*did you mean "configmap"/],
  [webLesson(['Step', 'verify: [{get: deploy/wbe}]']), /did you mean "deploy\/web"/],
  [webLesson(['Step', "verify: [{get: deploy/web, jsonpath: '{.spec.replica}'}]"]), /did you mean "replicas"/],
])('the cause of failure %# is named', (source, message) => expect(check(source).output).toMatch(message));

test('images are looked for beside the lesson', () => {
  writeFileSync(join(folder, 'map.svg'), '<?xml version="1.0"?>\n<svg/>');
  writeFileSync(join(folder, 'text.png'), 'Not an image');
  writeFileSync(join(folder, 'huge.png'), new Uint8Array(600_000));
  const { code, output } = check(
    webLesson(['Look\n\n![A](./map.svg)\n\n![B](text.png)\n\n![C](huge.png)\n\n![D](no.png)']),
  );
  expect(output.split('\n').filter((line) => line.startsWith('a.md'))).toEqual([
    expect.stringMatching(/^a.md:12: warning: the image text.png .*use a PNG/),
    expect.stringMatching(/^a.md:14: warning: the image huge.png .*512 KB/),
    expect.stringMatching(/^a.md:16: warning: the image no.png is missing/),
  ]);
  expect(code).toBe(0);
});

test('the example needs its `keep` condition to refuse another image', () => {
  expect(check(example.replace("matches: '^nginx:'", "matches: ':'")).output).toContain(
    'rejects[0]: completes the task',
  );
});

test('a permanent `keep` stays broken, and `until` ends one', () => {
  const keep = 'keep: [{get: pods, ready: true, count: ">= 2", permanent: true, until: last}]';
  const rejects = `rejects: [[kubectl scale deploy web --replicas=0, {sleep: 2s}, ${scale}]]`;
  const last = 'id: last\ncheck: [{get: pods, count: 0}]\nsolution: kubectl delete deploy web';
  const source = webLesson(['Scale', `${task}\n${keep}\n${rejects}`], ['Delete', last]);
  expect(check(source).code).toBe(0);
  expect(check(source.replace('permanent: true, ', '')).output).toContain('rejects[0]: completes the task');
  expect(check(source.replace(', until: last', '')).output).toContain('keep[0]: is false after the solution');
});

test.each([
  [new Uint8Array(1_000_000).fill(97), 'the file is larger than 256 KB'],
  [Uint8Array.of(0xb0, 0xa1, 0xff), "Line 1 isn't UTF-8 text"],
])('file %# is refused', (bytes, message) => {
  expect(check(bytes)).toEqual({ code: 1, output: expect.stringContaining(`a.md:1: ${message}`) });
});

test('one missing file fails alone', () => {
  writeFileSync(join(folder, 'b.md'), webLesson(['Read']));
  const { code, output } = run('check', join(folder, 'none.md'), join(folder, 'b.md'));
  expect(output.split('\n')).toEqual([
    'FAILED none.md',
    "none.md:1: none.md doesn't exist",
    'ok     b.md',
    '       waiting: 0.0 s, of which 0.0 s outside the taught events',
    '1 passed, 1 failed',
  ]);
  expect(code).toBe(1);
});

test.each([[[]], [['check']], [['grade', 'a.md']], [['check', '--seed', 'x', 'a.md']], [['check', '--fast', 'a.md']]])(
  'the command line %j prints the usage',
  (argv) => expect(run(...argv)).toEqual({ code: 2, output: expect.stringContaining('usage: kubeglass lesson check') }),
);

test("a folder's lessons and translations are read whatever the case of their extension", () => {
  const upper = mkdtempSync(join(folder, 'upper-'));
  const head = '---\nkubeglass: 1\nid: upper\ntitle: Upper\n';
  writeFileSync(join(upper, 'a.MD'), `${head}scenario: {nodes: 1}\n---\n## One\nText\n## End\nText\n`);
  writeFileSync(join(upper, 'a.ko.md'), `${head}translation: ko\n---\n## 하나\n본문\n## 끝\n본문\n`);
  writeFileSync(join(upper, 'README.MD'), 'Not a lesson');
  expect(run('check', upper)).toEqual({ code: 0, output: expect.stringMatching(/\n2 passed, 0 failed$/) });
});

import { load } from 'js-yaml';
import { beforeAll, expect, test } from 'vitest';
import { checkLesson } from '../logic/check/check.ts';
import { Learner } from '../logic/check/learner.ts';
import { problemMessage } from '../logic/format/problems.ts';
import { readLesson } from '../logic/read.ts';
import type { TestStep } from '../logic/schema.ts';
import { Copies } from '../logic/task-tests/copies.ts';
import { runTests } from '../logic/task-tests/run-test.ts';
import { lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';

const task = `check: [{get: cm/color, label: It exists}]
tests:
- name: It is blue
  steps:
  - {run: 'kubectl get cm color -o jsonpath={.data.sky}', output: ^blue$, otherwise: It isn't blue.}
  - kubectl delete cm color
timeout: 3s
solution: kubectl create cm color --from-literal=sky=blue`;
const red = 'kubectl create cm color --from-literal=sky=red';
const source = webLesson(['Color', task]);
const lesson = lessonFrom(source);

let learner: Learner;
beforeAll(() => {
  learner = new Learner(lesson, () => undefined);
  learner.next();
  learner.perform('echo mine; kubectl config set-context --current --namespace=kube-system');
});

function failureOf(steps: string) {
  const tests = [{ name: '', steps: load(steps) as TestStep[] }];
  return runTests(tests, learner.cluster.session, { values: { name: 'web' }, startUs: 0 }).results[0]!.failure;
}

test('a test reads values, runs commands and waits, in the default namespace and with its own history', () => {
  const steps = `
- values: {old: {get: pods, selector: 'app={{name}}'}}
- keep: {get: pods, ready: true}
- kubectl delete pod {{old}} --wait=false
- {run: 'kubectl get pod {{old}}', fails: true, output: 'pods "{{old}}" not found', within: 1m}
- {expect: {get: pods, ready: true, count: 2, for: 2s}, within: 30s}
- {run: (exit 3), exitCode: 3}
- expect: {not: {output: mine}}`;
  expect(failureOf(steps)).toBeUndefined();
});

test('`latest` leaves out earlier commands with the same output', () => {
  const steps = (word: string) =>
    `[echo ok one, echo ok two, echo, {expect: {command: ${word}, output: ok, latest: true}}]`;
  expect([failureOf(steps('one'))?.at, failureOf(steps('two'))]).toEqual([3, undefined]);
});

test.each([
  ['[kubectl get pod none]', 0, { exitCode: 1, output: expect.stringContaining('not found') }],
  ['[{run: echo a, fails: true}]', 0, { command: 'echo a', exitCode: 0, output: 'a' }],
  ['[{values: {x: {get: svc/none}}, within: 1s}]', 0, { condition: { get: 'svc/none' }, reading: { count: 0 } }],
  [
    '[echo, {keep: {all: [{get: nodes}, {not: {get: cm/x}}]}}, kubectl create cm x, {sleep: 10m}]',
    1,
    { condition: { get: 'cm/x' }, isNegated: true },
  ],
  ['[(sleep 2; kubectl create cm x) &, {expect: {get: cm/x, exists: false, for: 5s}}]', 1, { reading: { count: 1 } }],
])('%s fails at step %i', (steps, at, mismatch) => {
  expect(failureOf(steps)).toMatchObject({ at, mismatch });
});

test('a prepared copy is the same as a replay, unless the session has taken another way', () => {
  const copies = new Copies();
  const { session } = learner.cluster;
  const early = { ...session, commands: [], playheadUs: lesson.session.playheadUs - 1 };
  expect([copies.prepare(early, 2), copies.take(session)!.hash()]).toEqual([true, learner.cluster.hash()]);
  copies.prepare(session, 1);
  const undone = { ...session, commands: [] };
  expect(copies.take(undone)!.session.commands).toEqual([]);
  const later = { ...session, playheadUs: 61_000_000 };
  expect([copies.take(later), copies.take(later)?.nowUs]).toEqual([undefined, later.playheadUs]);
});

test("a task needs its tests, which run again after a change and leave the learner's cluster alone", () => {
  const own = new Learner(lesson, () => undefined);
  own.next();
  own.perform(red);
  expect(own.finishTask()).toBe(false);
  expect(own.judge()).toMatchObject({ holds: true, conditions: ['met'], unmet: { field: 'tests', index: 0 } });
  own.perform(`kubectl patch cm color -p '{"data":{"sky":"blue"}}'`);
  expect(own.finishTask()).toBe(true);
  expect(own.cluster.object('configmaps/default/color')).toBeDefined();
  expect(own.cluster.session.commands).toHaveLength(2);
});

test('`lesson check` tries `accepts` and `rejects` with the tests', () => {
  const answers = `accepts: [${red}]\nrejects: [${red}, ${red.replace('red', 'blue')}]`;
  const findings = checkLesson(lessonFrom(webLesson(['Color', `${task}\n${answers}`])), () => undefined);
  expect(findings.map(({ message }) => message)).toEqual([
    'tests[0]: "It is blue" fails at steps[0] after accepts[0] (found: exit code 0, output "red")',
    'rejects[1]: completes the task; add a `keep` condition or a test',
  ]);
});

test.each([
  ['kubectl delete cm color', 'echo {{pod}}', "tests[0].steps[1]: {{pod}} isn't defined here"],
  ['kubectl delete cm color', '{get: pods}', 'tests[0].steps[1]: needs one of: run, expect'],
  ['kubectl delete cm color', '{run: ls, within: 5}', 'tests[0].steps[1].within: must be text'],
  ['^blue$', '(blue', 'tests[0].steps[0].output: is invalid'],
  ['kubectl delete cm color', 'expect: {count: 1}', 'tests[0].steps[1].expect: needs one of'],
])('replacing %s with %s is a mistake', (before, after, message) => {
  const read = readLesson(source.replace(before, after));
  expect(read.ok ? [] : read.problems.map(problemMessage)).toEqual([expect.stringContaining(message)]);
});

test('the revision depends on what tests do, but not on their texts or on `accepts`', () => {
  const revisionWith = (before: string, after: string) => lessonFrom(source.replace(before, after)).revision;
  expect(revisionWith('It is blue', 'Blue')).toBe(lesson.revision);
  expect(revisionWith('timeout:', 'accepts: [ls]\ntimeout:')).toBe(lesson.revision);
  expect(revisionWith('^blue$', '^red$')).not.toBe(lesson.revision);
});

test('a translation has each label, and the name and messages of each test', () => {
  const front = '---\nkubeglass: 1\nid: web\ntranslation: ko\ntitle: 웹\n---\n## 색\n```yaml step\nlabels: [있음]\n';
  const translated = (tests: string) => lessonFrom(source, `${front}${tests}\n\`\`\`\n`).translation!.steps[0]!;
  expect(translated('tests: [{name: 파랑, otherwise: [아님]}]')).toMatchObject({
    labels: [[{ text: '있음' }]],
    tests: [{ name: [{ text: '파랑' }], otherwise: [[{ text: '아님' }], undefined] }],
  });
  expect(() => translated('tests: [{name: 파랑}]')).toThrow("tests[0].otherwise: doesn't match");
  expect(() => translated('')).toThrow("tests: doesn't match");
});

test('`output` sees what any command printed, even inside a container, but not an echo', () => {
  const check = "check: [{output: '^(HOSTNAME=)?web-\\w+-\\w+$', inCommand: false}]";
  const own = new Learner(lessonFrom(webLesson(['Find', check])), () => undefined);
  own.next();
  const isDoneAfter = (line: string): boolean => (own.cluster.start(line), own.finishTask(2_000_000));
  const lines = ['echo web-a-b', 'kubectl exec -it deploy/web -- sh', 'printenv'];
  expect(lines.map(isDoneAfter)).toEqual([false, false, true]);
});

test('a goal knows which answers solved it, and the check warns about one that it has no sentence for', () => {
  const goal = `check: [{get: cm/a}]
solved: Done.
solution: kubectl create cm a --from-literal=x=1 --from-literal=z=1
accepts: [kubectl create cm a --from-literal=y=1, kubectl create cm a]`;
  const entries = ['x', 'y', 'z'].map((key) => `{when: {get: cm/a, jsonpath: '{.data.${key}}'}, text: ${key}}`);
  const described = lessonFrom(webLesson(['Goal', `${goal}\nsolvedBy: [${entries}]`]));
  const solver = new Learner(described, () => undefined);
  solver.next();
  solver.perform(solver.step.solution[0]!);
  solver.finishTask();
  expect(solver.playthrough.visits[0]!.solvedBy).toEqual([0, 2]);
  expect(checkLesson(described, () => undefined).map(({ message }) => message)).toEqual([
    'accepts[1]: matches no entry of `solvedBy`',
  ]);
  const vacuous = lessonFrom(webLesson(['Goal', `${goal}\nsolvedBy: [{when: {get: pods}, text: a}]`]));
  expect(checkLesson(vacuous, () => undefined)[0]!.message).toBe('solvedBy[0]: applies before any change');
  expect(described.revision).toBe(lessonFrom(webLesson(['Goal', goal])).revision);
});

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { lessonFrom } from '../../../../tests/harness/lessons.ts';
import { commandOf } from '../logic/actions.ts';
import { checkLesson } from '../logic/check/check.ts';
import { TaskCluster } from '../logic/graded/task-cluster.ts';
import { variablesOf } from '../logic/graded/tasks.ts';
import type { Action } from '../logic/schema.ts';
import { runTest } from '../logic/task-tests/run-test.ts';
import { fillAll } from '../logic/values.ts';

const example = readFileSync(new URL('graded-example.md', import.meta.url), 'utf8');
const lesson = lessonFrom(example);
const [CREATE, REPAIR] = [1, 2];

const findingsIn = (source: string): string[] =>
  checkLesson(lessonFrom(source), () => undefined).map(({ message }) => message);

/** Works in one cluster of a task, and scores the recorded work in another. */
function pointsFor(at: number, ...actions: Action[]): number {
  const [student, grader] = [new TaskCluster(lesson, at), new TaskCluster(lesson, at)];
  for (const action of actions) student.perform(action);
  const { playheadUs: startUs, commands: setup } = student.start.session;
  const { commands, playheadUs: endUs } = student.cluster.session;
  grader.replay({ startUs, endUs, commands: commands.slice(setup.length) });
  return grader.score().points;
}

test('the example passes lesson check', () => expect(findingsIn(example)).toEqual([]));

test('checks and tests earn their share of the points by weight', () => {
  const create = 'kubectl create deployment {{name}} --image=nginx:1.27';
  expect(pointsFor(CREATE, `${create} --replicas={{replicas}}`)).toBe(2);
  expect(pointsFor(CREATE, create, 'kubectl set env deployment/{{name}} MODE=live', { sleep: '15s' })).toBe(4);
});

const CREATE_ALL = 'kubectl create deployment {{name}} --image=nginx:1.27 --replicas={{replicas}}';
const SET_MODE = 'kubectl set env deployment/{{name}} MODE=live';
const SLOW_DOWN = `kubectl patch deployment {{name}} -p '{"spec":{"minReadySeconds":20}}'`;

test.each([
  ['a rollout', [CREATE_ALL, SET_MODE], 6],
  ['a slow rollout', [CREATE_ALL, SLOW_DOWN, SET_MODE], 6],
  ['lines that wait for an earlier one', [CREATE_ALL, 'sleep 35', 'sleep 35', SET_MODE], 6],
  ['a command that never ends', [CREATE_ALL, 'kubectl get pods -w'], 2],
  ['changes that never end', ['while true; do kubectl run a --image=nginx; sleep 9; kubectl delete pod a; done'], 0],
])('pasted work that is left during %s is scored by its outcome', (_, lines, points) => {
  const task = new TaskCluster(lesson, CREATE);
  const commands = fillAll(lines, task.start.values).map((line) => ({ atUs: 0, command: commandOf(line, 'page')! }));
  task.replay({ startUs: 0, endUs: 0, commands });
  expect(task.score().points).toBe(points);
});

test('a test waits for a rollout, but not in a cluster that is at rest', () => {
  const task = new TaskCluster(lesson, CREATE);
  for (const line of [CREATE_ALL, 'kubectl rollout status deployment {{name}}', SET_MODE]) task.perform(line);
  const run = () => runTest(lesson.steps[CREATE]!.tests[0]!, task.cluster, { values: task.start.values, startUs: 0 });
  const { failure, endUs } = run();
  expect(failure).toBeUndefined();
  expect(run().commands[0]!.atUs).toBe(endUs);
});

test('a broken keep condition costs all points of a task that otherwise works', () => {
  const replace = 'kubectl delete deployment web && kubectl create deployment web --image=nginx:1.27';
  expect(pointsFor(REPAIR, ...lesson.steps[REPAIR]!.solution)).toBe(3);
  expect(pointsFor(REPAIR, replace, ...lesson.steps[REPAIR]!.solution)).toBe(0);
});

test("a task's files can be in directories, but not outside the home directory", () => {
  const withFile = (path: string): string => example.replace('id: repair', `id: repair\nfiles: {${path}: text}`);
  const task = new TaskCluster(lessonFrom(withFile('app/base/a.txt')), REPAIR);
  expect(task.perform('cat ~/app/base/a.txt')?.stdout).toBe('text\n');
  for (const path of ['../a.txt', 'app/../../a.txt', '/etc/a.txt', 'app/'])
    expect(() => lessonFrom(withFile(path))).toThrow(
      'has the wrong format; expected something like: web.yaml, base/web.yaml',
    );
});

test('seeds pick every combination of the variables, and the same seed the same one', () => {
  const picked = (seed: string): string => JSON.stringify(variablesOf(lesson.steps[CREATE]!, seed));
  expect(new Set(Array.from({ length: 60 }, (_, index) => picked(`seed ${index}`))).size).toBe(9);
  expect(picked('a')).toBe(picked('a'));
});

test('lesson check finds free points, a wrong solution and a fake that earns everything', () => {
  const task = `points: 2
check:
- {get: nodes, label: A}
- {get: configmap/a, label: B}
solution: kubectl create configmap b
rejects: [kubectl create configmap a]`;
  const source = `---\nkubeglass: 1\nid: a\ntitle: A\ngraded: true\nscenario: {nodes: 1}\n---\n## A\n\`\`\`yaml step\n${task}\n\`\`\`\n`;
  expect(findingsIn(source)).toEqual([
    expect.stringMatching(/^check\[0\]: earns points for doing nothing/),
    expect.stringMatching(/^check\[1\]: fails after solution/),
    expect.stringMatching(/^rejects\[0\]: earns all points/),
  ]);
});

test.each([
  ['points: 6\n', '', 'points: is required'],
  ['domain: networking', 'domain: storage', 'domain: needs one of: workloads, networking'],
  ['  label: All replicas are Ready\n', '', 'check[0].label: is required'],
  ['min: 2, max: 4', 'min: 5, max: 4', 'variables.replicas: is invalid'],
  ['timeLimit: 30m', 'timeLimit: 0m', 'graded.timeLimit'],
  ['id: repair', 'id: create', 'another step has the ID "create"'],
  ["The Service `web` doesn't", "The Service `{{name}}` doesn't", "{{name}} isn't defined here"],
  ['id: who', 'id: who\nremarks: [{when: {get: pods}, text: a}]', "remarks: can't be combined with `graded`"],
  [/graded:\n.*\n.*\n/, '', 'points: also needs `graded: true`'],
])('replacing %j with %j is refused', (from, to, message) => {
  expect(() => lessonFrom(example.replace(from, to))).toThrow(message);
});

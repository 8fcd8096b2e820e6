import { expect, test } from 'vitest';
import { isAllowed } from '../logic/means.ts';
import { lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';
import { graded, Student } from './student.ts';

const task = `check: [{get: cm/color}]
tests:
- name: It is blue
  steps:
  - {fault: power-off, target: node-1}
  - {run: 'kubectl get cm color -o jsonpath={.data.sky}', output: ^blue$}
forbid: [faults, kubectl get]
solution: kubectl create cm color --from-literal=sky=blue
accepts: [ssh node-0 true]`;
const lesson = lessonFrom(webLesson(['Color', task]));

test("a task's tests may use means that the student may not", () => {
  const { grade } = graded(lesson, new Student(lesson, 'Ada').solve().handIn());
  expect(grade).toMatchObject({ tasks: { passed: 1 }, notes: [], commands: { length: 1 } });
});

test("a hand-in can't skip the tests", () => {
  const student = new Student({ ...lesson, steps: lesson.steps.map((step) => ({ ...step, tests: [] })) }, 'Eve');
  student.perform('kubectl create cm color --from-literal=sky=red');
  expect([student.finishTask(), student.next().state]).toEqual([true, 'reached']);
  const { grade } = graded(lesson, student.handIn());
  expect(grade).toMatchObject({ tasks: { passed: 0 }, notes: [{ reason: 'notReproduced' }] });
});

test('the means of an answer in `accepts` are allowed', () => {
  expect([isAllowed(lesson, 0, 'ssh'), isAllowed(lesson, 0, 'etcdctl')]).toEqual([true, false]);
});

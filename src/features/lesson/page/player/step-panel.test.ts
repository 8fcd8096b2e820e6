import { expect, test } from 'vitest';
import { lessonFrom, webLesson } from '../../../../../tests/harness/lessons.ts';
import { keepsPanel } from './step-panel.ts';

const task = (command: string, check = 'get: pods') =>
  [`Run\n\`\`\`sh run\n${command}\n\`\`\``, `check: [{${check}}]`] as const;

test.each([
  ['kubectl delete pod web', false],
  ['kubectl label pod web \\\n  app=shop && kubectl scale deploy web --replicas=1', false],
  ['kubectl scale deploy web --replicas=1; kubectl get pods', true],
  ['kubectl run test --image=busybox -it -- nslookup web', true],
  ['kubectl drain node-1', true],
])('after %j, the terminal stays: %s', (command, stays) => {
  expect(keepsPanel(lessonFrom(webLesson(task(command), ['Read'], ['End'])), 1)).toBe(stays);
});

test('an output that the task was about stays for one step, but not for the summary', () => {
  const read = task('kubectl apply -f web.yaml', 'output: unchanged');
  const lesson = lessonFrom(webLesson(read, ['Explained'], ['Next topic'], read, ['End']));
  expect([1, 2, 4].map((at) => keepsPanel(lesson, at))).toEqual([true, false, false]);
});

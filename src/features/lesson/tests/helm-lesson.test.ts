import { expect, test } from 'vitest';
import { builtInLesson } from '../../../../tests/harness/lessons.ts';
import { Learner } from '../logic/check/learner.ts';
import { isTask } from '../logic/lesson.ts';

test('the Helm lesson can be finished after a failed upgrade, and describes only the last attempt', () => {
  const learner = new Learner(builtInLesson('helm'), () => undefined);
  const solve = (): void => {
    for (const action of learner.step.solution) learner.perform(action);
    expect(learner.finishTask(), learner.step.id).toBe(true);
  };
  const playTo = (id: string): void => {
    while (learner.next().state === 'reached' && learner.step.id !== id) if (isTask(learner.step)) solve();
    expect(learner.step.id).toBe(id);
  };
  playTo('upgrade');
  learner.perform('kubectl scale deployment shop --replicas=4; helm upgrade shop ~/chart --set replica=4; sleep 20');
  expect(learner.judge()).toMatchObject({ isDone: false, remark: 0 });
  solve();
  playTo('image');
  learner.perform('helm upgrade shop ~/chart --set tag=1.28 --force-conflicts');
  expect(learner.finishTask()).toBe(true);
  playTo('both');
  learner.perform('helm upgrade shop ~/chart --set replicas=4,tag=nginx:1.28');
  expect(learner.judge().remark).toBe(1);
  solve();
  expect(learner.playthrough.visits.at(-1)!.solvedBy).toEqual([0]);
});

import { expect, test } from 'vitest';
import { lessonAt, lessonPaths } from '../../../../tests/harness/lessons.ts';
import { Learner, SECOND_US } from '../logic/check/learner.ts';
import { isTask } from '../logic/lesson.ts';
import { applyCommands } from '../logic/manifest/draft.ts';
import { manifestSolution } from '../logic/manifest/solution.ts';
import { fillAll } from '../logic/values.ts';
import { HOME } from '../../../app/state/commands/home.ts';

function solveInEditor(learner: Learner): void {
  const { cluster, step, playthrough } = learner;
  const [manifest, actions] = [fillAll(step.manifest!, playthrough.values), fillAll(step.solution, playthrough.values)];
  const { first, text, last } = manifestSolution({ session: cluster.session, manifest, actions, home: HOME })!;
  expect(JSON.stringify([first, last])).not.toMatch(/patch|apply|replace|sed |create/);
  for (const action of first) learner.perform(action);
  for (const command of applyCommands(manifest, text, cluster.tables))
    expect(cluster.finish(cluster.execute(command), 60 * SECOND_US)).toMatchObject({ exitCode: 0 });
  playthrough.retestAt(cluster.nowUs + SECOND_US);
  for (const action of last) learner.perform(action);
}

const lessons = lessonPaths.map(lessonAt).filter(({ steps }) => steps.some(({ manifest }) => manifest));

test.each(lessons)('the YAML that $id shows as a solution solves its goal', (lesson) => {
  const learner = new Learner(lesson, () => undefined);
  for (const step of lesson.steps.slice(0, lesson.steps.findLastIndex(({ manifest }) => manifest) + 1)) {
    expect(learner.next().state).toBe('reached');
    if (step.manifest) solveInEditor(learner);
    else for (const action of step.solution) learner.perform(action);
    if (isTask(step)) expect(learner.finishTask()).toBe(true);
  }
});

import { expect, test } from 'vitest';
import { decodeShareLink } from '../../src/app/state/session/share-link.ts';
import { readInputs } from '../../src/features/homework/command/inputs.ts';
import { gradeHandIn } from '../../src/features/homework/logic/grade.ts';
import { runLessonCommand } from '../../src/features/lesson/command/lesson.command.ts';
import { TaskCluster } from '../../src/features/lesson/logic/graded/task-cluster.ts';
import { lessonFor } from '../../src/features/lesson/logic/student.ts';
import { loadLesson } from '../../src/features/lesson/page/course/load.ts';
import type { Attempt } from '../../src/features/lesson/page/graded/stored-attempt.ts';
import { parseSessionFile, type SessionFile } from '../../src/protocol/index.ts';
import { addStartupWrites } from '../harness/extra-writes.ts';
import { lessonFrom } from '../harness/lessons.ts';
import { openRun } from '../harness/session-run.ts';
import { accepted, samplesOf } from './artefacts.ts';

const { released, jsonOf, textOf } = samplesOf('bce8a69d');
const backup = jsonOf<{ sessions: { session: SessionFile }[]; items: Record<string, string> }>('backup.json');
const backedUp = (seed: string) =>
  parseSessionFile(backup.sessions.find(({ session }) => session.seed === seed)!.session);

test.each([
  ['session file', () => parseSessionFile(jsonOf('session.json'))],
  ['link', () => decodeShareLink(new URL(jsonOf<{ session: string }>('links.json').session).hash)],
  ['backup', () => backedUp('shop')],
])("the %s has the user's edit, binding and data", (_, read) => {
  const session = accepted(read());
  expect(session.revision).toBe(5);
  const { shell, cluster } = openRun(session);
  expect(cluster.object('deployments/default/shop')!.status.readyReplicas).toBe(4);
  expect(cluster.object('pods/default/shop-77dc44bc9f-88jw9')!.spec.nodeName).toBe('node-3');
  expect(cluster.object('pods/default/shop-77dc44bc9f-7pc9q')).toBeUndefined();
  expect(shell('kubectl exec notes -- cat /data/who.txt')).toBe('bound by hand 직접\n');
  expect(shell('kubectl exec cart-685cfc5b86-tgcj2 -- redis-cli get basket')).toBe('3\n');
});

test('the backup has the applied goal manifest, and the pod that was bound to a full node', () => {
  const goal = openRun(accepted(backedUp('lesson: greeting')));
  expect(goal.shell('kubectl exec deployment/web -- printenv GREETING')).toBe('hello\n');
  const { cluster } = openRun(accepted(backedUp('lesson: be-the-control-plane')));
  expect(cluster.object('pods/default/shop-84bb789c98-lmt74')!.status.reason).toBe('OutOfcpu');
});

test.each([0, 1])("the backup's exam attempt keeps its points with %i extra writes", async (writes) => {
  addStartupWrites(writes);
  const { seedName, work } = JSON.parse(backup.items['kubeglass.graded:exam-cka']!) as Attempt;
  const exam = lessonFor((await loadLesson('exam-cka'))!, seedName);
  const points = ['rbac', 'node-not-ready'].map((id) => {
    const at = exam.steps.findIndex((step) => step.id === id);
    const task = new TaskCluster({ ...exam, session: { ...exam.session, revision: 5 } }, at);
    task.replay(work[id]!);
    return task.score().points;
  });
  expect(points).toEqual([4, 6]);
});

test('the hand-ins keep their points', () => {
  const lesson = lessonFrom(textOf('homework/week5.md'));
  const points = readInputs([released('homework/hand-ins')], [])
    .flatMap(({ read }) => (read.ok ? read.value : []))
    .map((handIn) => Object.values(gradeHandIn(lesson, handIn).grade!.scores!).map((score) => score.points));
  expect(points).toEqual([
    [8, 6, 6],
    [8, 6, 3],
  ]);
});

test('the lesson passes `lesson check`', () => {
  const lines: string[] = [];
  expect(
    runLessonCommand(['check', released('lesson.md')], (line) => void lines.push(line)),
    lines.join('\n'),
  ).toBe(0);
});

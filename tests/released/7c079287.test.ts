import { expect, test } from 'vitest';
import { decodeShareLink } from '../../src/app/state/session/share-link.ts';
import { runLessonCommand } from '../../src/features/lesson/command/lesson.command.ts';
import { TaskCluster } from '../../src/features/lesson/logic/graded/task-cluster.ts';
import { lessonFor } from '../../src/features/lesson/logic/student.ts';
import { loadLesson } from '../../src/features/lesson/page/course/load.ts';
import type { Attempt } from '../../src/features/lesson/page/graded/stored-attempt.ts';
import { readProgress } from '../../src/features/lesson/page/progress/progress.ts';
import { parseSessionFile, type SessionFile } from '../../src/protocol/index.ts';
import { addStartupWrites } from '../harness/extra-writes.ts';
import { builtInLesson } from '../harness/lessons.ts';
import { openRun } from '../harness/session-run.ts';
import { accepted, samplesOf } from './artefacts.ts';
import { editedCopy } from './command-line.ts';

const { released, jsonOf } = samplesOf('7c079287');
const links = jsonOf<Readonly<Record<'page' | 'library', string>>>('links.json');
const backup = jsonOf<{ sessions: { session: SessionFile }[]; items: Record<string, string> }>('backup.json');

test.each([
  ['session file', () => parseSessionFile(jsonOf('session.json'))],
  ["page's link", () => decodeShareLink(new URL(links.page).hash)],
  ["library's link", () => decodeShareLink(new URL(links.library).hash)],
  [
    'backup',
    () => parseSessionFile(backup.sessions.find(({ session }) => session.seed === 'released-7c079287')!.session),
  ],
])("the %s has the user's version, data, resized pod and file", (_, read) => {
  const session = accepted(read());
  expect(session.revision).toBe(4);
  const { shell } = openRun(session);
  expect(JSON.parse(shell('kubectl version -o json'))).toMatchObject({ serverVersion: { minor: '37' } });
  expect(shell("kubectl exec deploy/db -- psql -U postgres -Atc 'select * from notes'")).toBe('week 4 넷째 주\n');
  expect(shell('kubectl exec cache -- redis-cli get greeting')).toBe('안녕\n');
  expect(shell('kubectl get pod cache -o jsonpath={.status.containerStatuses[0].resources.requests.cpu}')).toBe('250m');
  expect(shell('cat mine.txt')).toBe('mine\n');
});

test("the backup's progress is read, and the course has its question to review", () => {
  expect(readProgress(backup.items['kubeglass.lessons']!)).toMatchObject({
    finished: { 'wrong-image': { right: 0, of: 1 } },
    review: { 'wrong-image/cause': { missed: true } },
  });
  expect(builtInLesson('wrong-image').steps.find(({ id }) => id === 'cause')?.choices).toBeDefined();
});

// An attempt holds only a seed and commands, so it depends on the exam's tasks and on the names that the seed picks.
test.each([0, 1])("the backup's exam attempt keeps its points with %i extra writes", async (writes) => {
  addStartupWrites(writes);
  const { seedName, work } = JSON.parse(backup.items['kubeglass.graded:exam-ckad']!) as Attempt;
  const exam = lessonFor((await loadLesson('exam-ckad'))!, seedName);
  const at = exam.steps.findIndex(({ id }) => id === 'rollback');
  const task = new TaskCluster({ ...exam, session: { ...exam.session, revision: 4 } }, at);
  task.replay(work['rollback']!);
  expect(task.score().points).toBe(6);
});

function checkLesson(path: string) {
  const lines: string[] = [];
  const status = runLessonCommand(['check', path], (line) => void lines.push(line));
  return { status, printed: lines.join('\n') };
}

test('the lesson passes `lesson check`, and its tests refuse a readiness probe', () => {
  const { status, printed } = checkLesson(released('lesson.md'));
  expect(status, printed).toBe(0);
  const wrong = checkLesson(editedCopy(released('lesson.md'), 'livenessProbe', 'readinessProbe'));
  expect(wrong).toEqual({ status: 1, printed: expect.stringMatching(/tests\[0\]|hangs is restarted/) });
});

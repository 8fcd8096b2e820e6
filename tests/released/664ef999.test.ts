import { expect, test } from 'vitest';
import { readInputs } from '../../src/features/homework/command/inputs.ts';
import { gradeHandIn } from '../../src/features/homework/logic/grade.ts';
import { csvOf } from '../../src/features/homework/logic/report.ts';
import { runLessonCommand } from '../../src/features/lesson/command/lesson.command.ts';
import { TaskCluster } from '../../src/features/lesson/logic/graded/task-cluster.ts';
import { lessonFor } from '../../src/features/lesson/logic/student.ts';
import { loadLesson } from '../../src/features/lesson/page/course/load.ts';
import type { LessonFiles } from '../../src/features/lesson/page/editor/drafts.ts';
import { filesInLink } from '../../src/features/lesson/page/editor/link.ts';
import { attemptAt } from '../../src/features/lesson/page/graded/stored-attempt.ts';
import { unfinishedAt } from '../../src/features/lesson/page/progress/stored-unfinished.ts';
import { scenarioFrom } from '../../src/hosts/node/scenario.ts';
import { parseSessionFile, type SessionFile } from '../../src/protocol/index.ts';
import { addStartupWrites } from '../harness/extra-writes.ts';
import { lessonFrom } from '../harness/lessons.ts';
import { openRun } from '../harness/session-run.ts';
import { accepted, exitCodesOf, firstRowOf, linked, replay, samplesOf } from './artefacts.ts';

const { released, jsonOf, textOf } = samplesOf('664ef999');
const links = jsonOf<Readonly<Record<'lab' | 'app' | 'homework', string>>>('links.json');
const backup = jsonOf<{ sessions: { name: string; session: unknown }[]; items: Record<string, string> }>('backup.json');

const saved = (file: string): SessionFile => accepted(parseSessionFile(jsonOf(file)));
const backedUp = (name: string): SessionFile =>
  accepted(parseSessionFile(backup.sessions.find((entry) => entry.name === name)!.session));

function attemptStartingWith(start: string) {
  const [key, text] = Object.entries(backup.items).find(([one]) => one.startsWith(`kubeglass.graded:${start}`))!;
  return attemptAt(key, text)!;
}

const CURL_STATUS = "curl -s -o /dev/null -w '%{http_code}'";

function expectLabToRun({ shell }: ReturnType<typeof openRun>): void {
  shell('kubectl apply -f course/week1/app.yaml');
  shell('kubectl rollout status deployment/front && kubectl rollout status deployment/catalog; sleep 5');
  expect(shell('curl -s localhost:30007').trim()).toBe('front uses http://catalog:8080');
  const catalogIp = shell('kubectl get service catalog -o jsonpath={.spec.clusterIP}');
  expect(shell(`minikube ssh -- curl -s ${catalogIp}:8080`).trim()).toBe('3 products 상품');
  shell('kubectl scale deployment catalog --replicas=0; sleep 10');
  expect(shell(`${CURL_STATUS} localhost:30007`)).toBe('500');
}

test("the lab's link has its files, its addon and its behaviors", () => {
  const run = replay(linked(links.lab), 6);
  expect(run.shell('cat course/README.txt')).toBe('Apply week1/app.yaml. 첫째 주\n');
  expect(run.shell('kubectl get ingressclass -o name')).toBe('ingressclass.networking.k8s.io/nginx\n');
  expectLabToRun(run);
});

test("the lab's scenario has no unknown field, and its behaviors run the lab's files", () => {
  const unknown: string[] = [];
  const session = scenarioFrom(textOf('lab.yaml'), 'lab.yaml', undefined, (problem) => unknown.push(problem));
  expect(unknown).toEqual([]);
  const lab = linked(links.lab).commands.map(({ command }) => command);
  expect(session.commands.map(({ command }) => command)).toContainEqual(lab.find(({ type }) => type === 'behavior'));
  const run = openRun(session);
  run.answer(lab.find(({ type }) => type === 'write-files')!);
  expectLabToRun(run);
});

test.each([
  ['session file', () => saved('helm.json')],
  ['backup', () => backedUp('Week 1')],
])('the %s has the Helm releases, the generated password and the chart archive', (_, read) => {
  const session = read();
  expect(exitCodesOf(session)).toEqual([...Array<number>(13).fill(0), 1]);
  const { shell } = replay(session, 6);
  const history = JSON.parse(shell('helm history hi -o json')) as { status: string }[];
  expect(history.map(({ status }) => status)).toEqual(['superseded', 'superseded', 'superseded', 'deployed']);
  expect(JSON.parse(shell('helm get values hi -o json'))).toEqual({ greeting: '안녕', replicas: 2 });
  expect(shell('kubectl exec deployment/hi -- printenv GREETING')).toBe('안녕\n');
  expect(shell('kubectl exec db-redis-master-0 -- redis-cli -a "$(cat password.txt)" get week')).toBe('6\n');
  expect(shell('helm upgrade hi hello-0.1.0.tgz')).toContain('REVISION: 5');
});

test.each([
  ['session file', () => saved('app.json')],
  ['backup', () => backedUp('Imported cluster')],
])("the %s has the imported app's users, its guessed call and its confirmed call", (_, read) => {
  const session = read();
  expect(session.commands.map(({ command }) => command)).toContainEqual(
    expect.objectContaining({ type: 'traffic', service: 'default/web', requestsPerSecond: 10 }),
  );
  const { shell } = replay(session, 6);
  shell('kubectl run client --image=nginx:1.27 && kubectl wait pod/client --for=condition=Ready');
  const statuses = () => ['api', 'web'].map((host) => shell(`kubectl exec client -- ${CURL_STATUS} ${host}:8080`));
  expect(statuses()).toEqual(['200', '200']);
  shell('kubectl scale deployment cache --replicas=0; sleep 10');
  expect(statuses()).toEqual(['500', '500']);
});

test("the app's link has its Deployments, without their environment values", () => {
  const { cluster } = openRun(linked(links.app));
  const deployments = ['api', 'cache', 'web'].map((name) => cluster.object(`deployments/default/${name}`)!);
  expect(deployments.map(({ status }) => status.readyReplicas)).toEqual([1, 1, 1]);
  expect(JSON.stringify(deployments)).not.toMatch(/api:8080|cache:6379/);
});

test("the backup's unfinished lesson fits its file, and its session has the user's ConfigMap", () => {
  const key = 'kubeglass.unfinished:own:race';
  const { own, revision } = unfinishedAt(key, backup.items[key])!;
  expect(own!.source).toBe(textOf('lesson.md'));
  expect(lessonFrom(own!.source).revision).toBe(revision);
  expect(replay(backedUp('2 workers'), 6).shell('kubectl get configmap halfway -o name')).toBe('configmap/halfway\n');
});

test.each([0, 1])("the backup's earlier exam attempt keeps its points with %i extra writes", async (writes) => {
  addStartupWrites(writes);
  const { seedName, work, points } = attemptStartingWith('earlier:exam-ckad#');
  const exam = lessonFor((await loadLesson('exam-ckad'))!, seedName);
  expect(exam.steps.map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(points!)));
  const at = exam.steps.findIndex(({ id }) => id === 'manifest-and-quota');
  const task = new TaskCluster({ ...exam, session: { ...exam.session, revision: 6 } }, at);
  task.replay(work['manifest-and-quota']!);
  expect(task.score().points).toBe(4);
});

test.each([0, 1])('the hand-in keeps its points and its row in grades.csv with %i extra writes', (writes) => {
  addStartupWrites(writes);
  const lesson = lessonFrom(textOf('homework/week6.md'));
  const [handIn] = readInputs([released('homework/hand-ins')], []).flatMap(({ read }) => (read.ok ? read.value : []));
  const { name, studentId, tasks } = handIn!;
  const exitCodes = Object.values(tasks!).flatMap(({ commands }) => commands.map(({ exitCode }) => exitCode));
  expect(exitCodes).toEqual([1, 0, 1, 0, 0]);
  const { grade } = gradeHandIn(lesson, handIn!);
  expect(Object.values(grade!.scores!).map(({ points }) => points)).toEqual([2, 4]);
  const csv = csvOf(lesson, [{ name, studentId, grade, source: 'hand-ins/week6-S-0003.json' }], 'en');
  expect(firstRowOf(csv)).toMatchObject({
    ...firstRowOf(textOf('homework/grades.csv')),
    '"Notes"': expect.any(String),
    '"Failed tests"': expect.stringContaining("It's the only default class"),
  });
});

test("the homework's link and the backup have the same homework, in both languages", () => {
  const files = filesInLink(links.homework.split('#homework=')[1]!)!;
  expect(lessonFrom(files.source, files.translation)).toMatchObject({
    id: 'week-6-gfkski',
    revision: '16131le',
    translation: { language: 'ko' },
  });
  expect(attemptStartingWith('homework:')).toMatchObject({ lesson: files, student: { id: 'S-0003' } });
  const original = JSON.parse(backup.items['kubeglass.homework.original']!) as LessonFiles;
  expect(original).toEqual({ source: textOf('homework/week6.md'), translation: textOf('homework/week6.ko.md') });
  expect(lessonFrom(original.source, original.translation).revision).toBe('16131le');
});

test('the lesson passes `lesson check`', () => {
  const lines: string[] = [];
  expect(
    runLessonCommand(['check', released('lesson.md')], (line) => void lines.push(line)),
    lines.join('\n'),
  ).toBe(0);
});

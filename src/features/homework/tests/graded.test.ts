import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { lessonFrom } from '../../../../tests/harness/lessons.ts';
import { thisEngine } from '../../../protocol/sessions/engine.ts';
import '../../../session/preload.ts';
import { studentsCopy } from '../../lesson/logic/graded/students-copy.ts';
import { TaskCluster } from '../../lesson/logic/graded/task-cluster.ts';
import type { Action } from '../../lesson/logic/schema.ts';
import { lessonFor } from '../../lesson/logic/student.ts';
import { tableOf } from '../command/table.ts';
import { feedbackOf } from '../logic/feedback.ts';
import { gradeHandIn } from '../logic/grade.ts';
import { gradebookCsv } from '../logic/gradebook.ts';
import { handInOf, readHandIns, type HandIn } from '../logic/hand-in.ts';
import { csvOf, remarksOf, totalIn } from '../logic/report.ts';
import type { Row } from '../logic/result.ts';
import { countedRows } from '../logic/students.ts';

const source = readFileSync(new URL('../../lesson/tests/graded-example.md', import.meta.url), 'utf8').replace(
  'scenario:',
  'forbid: [kubectl edit, kubectl label]\nscenario:',
);
const translation = `---
kubeglass: 1
id: deployments-quiz
translation: ko
title: 퀴즈
domains: {workloads: 워크로드, networking: 네트워킹}
---
## 시작
## 생성
\`\`\`yaml step
labels: [모두 Ready]
tests: [{name: 비밀 테스트}]
hints: [도움말]
explanation: 비밀 해설
\`\`\`
## 수정
\`\`\`yaml step
labels: [교체 금지]
tests: [{name: '{{uid}} 응답'}]
explanation: 비밀 해설
\`\`\`
## 질문
\`\`\`yaml step
choices: [{text: 가, why: 비밀}, {text: 나, why: 비밀}, {text: 다, why: 비밀}]
\`\`\`
`;
const original = lessonFrom(source, translation);
const files = studentsCopy(original, { source, translation });
const copy = lessonFrom(files.source, files.translation);
const REPAIR = 2;
const repair = original.steps[REPAIR]!.solution;

/** Does the second task in the students' copy, and answers the question correctly. */
function handIn(name: string, studentId: string, actions: readonly Action[], terminal?: string): HandIn {
  const lesson = lessonFor(copy, name);
  const task = new TaskCluster(lesson, REPAIR);
  for (const action of actions) task.perform(action, terminal);
  const { playheadUs: startUs, commands: setup } = task.start.session;
  const { commands, playheadUs: endUs } = task.cluster.session;
  const work = { name, commands: [], nowUs: 0, visits: [], answers: { who: 1 }, hints: {}, seconds: 60 };
  const tasks = { repair: { startUs, endUs, commands: commands.slice(setup.length) } };
  return { ...handInOf(lesson, { ...work, simulationRevision: lesson.session.revision }), studentId, tasks };
}

const rowOf = (value: HandIn): Row => ({ ...value, source: 'file', ...gradeHandIn(original, value) });
const honest = handIn('Ada', '007', repair);

test("the students' copy has the original's revision, and none of its answers or hidden tests", () => {
  expect(copy.revision).toBe(original.revision);
  expect(files.source).not.toMatch(/solution|correct|why:|printenv|rejects|rolling update|targetPort/);
  expect(files.translation).not.toContain('비밀');
  expect(copy.translation!.steps.map(({ hints, tests }) => [hints.length, tests.length]).join(' ')).toBe(
    '0,0 1,0 0,1 0,0',
  );
  expect(gradeHandIn(copy, honest).problem).toEqual({ reason: 'studentsCopy' });
});

test.each([
  ['hints: false', /set env -h/, false],
  ['hints: true', /set env -h/, true],
  ['solutions: true', /MODE=live/, true],
  ['solutions: true', /printenv/, false],
  ['exam: true\n  solutions: true', /hints|MODE=live/, false],
])('with %j, %s in the copy is %s', (rule, pattern, isIncluded) => {
  const changed = source.replace('graded:\n', `graded:\n  ${rule}\n`);
  const result = studentsCopy(lessonFrom(changed), { source: changed, translation: '' });
  expect(pattern.test(result.source)).toBe(isIncluded);
});

test.each([
  ['a forbidden verb', [...repair, 'kubectl label service web a=b'], undefined, 'used "kubectl label"'],
  ['a fault', [...repair, { fault: 'power-off', target: 'node-9' }], undefined, 'used "power-off"'],
  ["the lesson's own terminal", repair, 'lesson', "outside the student's terminal"],
] as const)("%s costs that task's points, and no others", (_, actions, terminal, remark) => {
  const row = rowOf(handIn('Bo', '1', actions, terminal));
  expect([row.grade!.scores!['repair']!.points, row.grade!.scores!['who']!.points]).toEqual([0, 1]);
  expect(remarksOf(original, [row], 'en')[0]).toEqual([expect.stringMatching(`^Task 2 .*${remark}`)]);
});

test('the CSV adds the ID and the points after the usual columns, and gradebooks get plain IDs', () => {
  const ada = rowOf(honest);
  const rows = [ada, { name: 'Bo', studentId: '007', source: 'x', problem: { reason: 'timeout' } } as const];
  const [head, first, second] = csvOf(original, rows, 'en').split('\r\n');
  expect(head).toMatch(
    /"Source","Student ID","Points","Points possible","Percent","create \(6\)","repair \(3\)","who \(1\)","Failed tests"$/,
  );
  expect(first).toBe('"Ada",2,3,1,2,1,1,0,0,1,"","file","=""007""",4,10,40,0,3,1,"Skipped task 1."');
  expect(second).toMatch(/"=""007""",,,,,,,""$/);
  expect(gradebookCsv(original, rows, 'brightspace')).toBe(
    '"OrgDefinedId","Deployments and Services Points Grade","End-of-Line Indicator"\r\n"007",4,"#"\r\n',
  );
  expect(gradebookCsv(original, rows, 'canvas')).toContain(
    '"Points Possible","","","","",10\r\n"Ada","","007","","",4',
  );
  const twice = [ada, { ...ada, name: 'Cy', grade: { ...ada.grade!, commands: [] } }];
  expect(gradebookCsv(original, twice, 'moodle')).toBe('"ID number","Name","Deployments and Services"\r\n');
  expect(remarksOf(original, countedRows(twice), 'en')[0]).toEqual([expect.stringContaining('same student ID')]);
});

test('an ID that could end its CSV cell is refused, and work beyond the time limit is noted', () => {
  const [read] = readHandIns(JSON.stringify({ ...honest, studentId: '1"&A1&"' }));
  expect(read).toMatchObject({ problem: { reason: 'invalid', detail: 'studentId' } });
  expect(rowOf({ ...honest, tasks: {}, seconds: 1_900 }).grade!.notes).toEqual([{ reason: 'late' }]);
});

test('feedback tells failed tests, wrong answers and skipped tasks apart, in both languages', () => {
  const row = rowOf({ ...handIn('Bo', '1', ['kubectl delete deployment web']), answers: { who: 0 } });
  expect(tableOf(original, [row], 'en').slice(2)).toEqual([
    "  - Task 2 failed: “The Deployment isn't replaced” (required for any points), “The Service answers”.",
    '  - Task 3: wrong answer.',
    '  - Skipped task 1.',
  ]);
  expect(feedbackOf(original, row, 'ko')[0]).toMatch(
    /^2번 문제 실패: “교체 금지”\(필수 조건\), “[\da-f-]{36} 응답”\.$/,
  );
});

/** The hand-in as a simulation would have written it in which every command ended with this code. */
function endedWith(exitCode: number | undefined, value: HandIn, changes: Partial<HandIn> = { engine: '0.4.9' }): Row {
  const work = value.tasks!['repair']!;
  const tasks = { repair: { ...work, commands: work.commands.map((entry) => ({ ...entry, exitCode })) } };
  const [read] = readHandIns(JSON.stringify({ ...value, ...changes, tasks }));
  return read!.ok ? rowOf(read!.value) : expect.fail('unreadable');
}

const failing = handIn('Bo', '1', ['kubectl get pods', 'kubectl get pod none']);

test("another version's hand-in isn't graded if a task ends differently and loses points", () => {
  const row = endedWith(0, failing);
  expect(remarksOf(original, [row], 'en')[0]![0]).toMatch(
    /^Not graded: .* task 2 .*“kubectl get pod none”\. Its exit code was 0 and is now 1\.$/,
  );
  expect(remarksOf(original, [row], 'ko')[0]![0]).toMatch(/^채점하지 않았습니다.*2번 문제.*pod none.*0 → 1\.$/);
  expect(csvOf(original, [row], 'en').split('\r\n')[1]).toMatch(/^"Bo",,3,,2,,1,.*"=""1"{3},,,,,,,""$/);
  expect(gradebookCsv(original, [row], 'moodle')).not.toContain('Bo');
  const stuck = endedWith(0, handIn('Bo', '1', ['kubectl get pods -w']), { simulationRevision: 99 });
  expect(totalIn(original, stuck)).toBeUndefined();
});

test('recorded exit codes never change the points', () => {
  const outcome = (row: Row) => [totalIn(original, row)?.points, ...row.grade!.notes.map(({ reason }) => reason)];
  expect(outcome(endedWith(0, failing, {}))).toEqual([1, 'taskDiffers']);
  expect(outcome(endedWith(undefined, failing))).toEqual([1, 'otherVersion']);
  expect(outcome(rowOf({ ...failing, engine: '0.4.9' }))).toEqual([1, 'otherVersion']);
  expect(outcome(endedWith(7, honest))).toEqual([4, 'otherVersion']);
  const forbidden = handIn('Bo', '1', ['kubectl label service web a=b']);
  expect(outcome(endedWith(7, forbidden))).toEqual([1, 'taskNotAllowed', 'otherVersion']);
});

test('work from another build of the same version is left ungraded if it replays differently', () => {
  Object.assign(thisEngine, { build: 'here' });
  onTestFinished(() => void Reflect.deleteProperty(thisEngine, 'build'));
  expect(handIn('Bo', '1', []).build).toBe('here');
  expect(totalIn(original, endedWith(0, failing, { build: 'here' }))?.points).toBe(1);
  const row = endedWith(0, failing, { build: 'there' });
  expect(totalIn(original, row)).toBeUndefined();
  expect(row.grade!.notes).toContainEqual({ reason: 'otherVersion', detail: `${thisEngine.version}+there` });
});

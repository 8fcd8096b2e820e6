import { expect, test } from 'vitest';
import { lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';
import { gradebookCsv, gradebooks, gradeWarnings } from '../logic/gradebook.ts';
import { csvOf, remarksOf } from '../logic/report.ts';
import type { Grade, Row } from '../logic/result.ts';
import { studentsOf } from '../logic/set-report.ts';
import { countedRows, studentsIn } from '../logic/students.ts';

const lesson = lessonFrom(webLesson(['Read'], ['Task', 'check: [{get: cm/a}]\nsolution: kubectl create cm a']));
const quiz = lessonFrom(
  '---\nkubeglass: 1\nid: quiz\ntitle: Quiz\ngraded: {}\nscenario: {nodes: 1}\n---\n## Task\n```yaml step\nid: task\npoints: 9\ncheck: [{get: cm/a, label: Exists}]\nsolution: kubectl create cm a\n```\n',
);

/** Work with the same command at each of these virtual seconds. */
function gradeOf(seconds: readonly number[], passed = 0): Grade {
  const score = { passed, total: 1 };
  const command = { type: 'kubectl', line: 'get pods' } as const;
  const commands = seconds.map((second) => ({ atUs: second * 1_000_000, command }));
  const answers = { passed: 0, total: 0 };
  return { steps: score, tasks: score, answers, hints: 0, solutions: 0, seconds: 60, notes: [], commands };
}

const row = (source: string, seconds: readonly number[], more: Partial<Row> = {}): Row => ({
  name: 'Min',
  source,
  key: source,
  lesson: lesson.id,
  grade: gradeOf(seconds),
  ...more,
});

const marked = (source: string, name: string, studentId: string | undefined, points: number): Row =>
  row(source, [], { name, studentId, grade: { ...gradeOf([]), scores: { task: { points, criteria: [] } } } });

const [X, Y] = [{ browserId: 'x' }, { browserId: 'y' }];
const OTHER = { lesson: 'other' };

test.each<[string, Row[], string[]]>([
  ['one browser, after Start over', [row('a', [1], X), row('b', [2], { ...X, name: 'MIN' })], ['ab']],
  ['two browsers with other work', [row('a', [1], X), row('b', [2], Y)], ['a', 'b']],
  ['two browsers with other lessons', [row('a', [1], X), row('b', [2], { ...Y, ...OTHER })], ['ab']],
  ['work that continues in another browser', [row('a', [1], X), row('b', [1, 2], Y)], ['ab']],
  ['a namesake who did nothing', [row('a', [1], X), row('b', [], Y)], ['a', 'b']],
  ['two names in one browser', [row('a', [1], X), row('b', [1], { ...X, name: 'Bo' })], ['a', 'b']],
  ['no browser ID, and continued work', [row('a', [1]), row('b', [1, 2], Y)], ['ab']],
  ['no browser ID, and other work', [row('a', [1]), row('b', [2])], ['a', 'b']],
  ['a lesson that fits two students', [row('a', [1], X), row('b', [2], Y), row('c', [3], OTHER)], ['a', 'b', 'c']],
  ['one student ID', [row('a', [1], { ...X, studentId: 's1' }), row('b', [2], { ...Y, studentId: 'S1' })], ['ab']],
  ['two student IDs', [row('a', [1], { ...X, studentId: '1' }), row('b', [1], { ...X, studentId: '2' })], ['a', 'b']],
  ['a split', [row('a', [1], { ...X, group: '1' }), row('b', [1], { ...X, group: '2' })], ['a', 'b']],
  [
    'a merge, and a later hand-in',
    [row('a', [1], { ...X, group: '1' }), row('b', [2], { ...Y, group: '1' }), row('c', [3], Y)],
    ['abc'],
  ],
])('whose hand-ins they are, in any order: %s', (_, rows, expected) => {
  for (const order of [rows, rows.toReversed()]) {
    const sources = studentsIn(order).map((student) => student.rows.map(({ source }) => source));
    expect(sources.map((own) => own.sort().join('')).sort()).toEqual(expected);
  }
});

test('namesakes are numbered by date, and each keeps their score', () => {
  const rows = [
    row('late', [2], { ...Y, date: '2027-01-05T12:00:00Z' }),
    row('early', [], { ...X, date: '2027-01-04T12:00:00Z', grade: gradeOf([1], 1) }),
  ];
  expect(csvOf(lesson, rows, 'en').split('\r\n').slice(1, 3)).toEqual([
    expect.stringMatching(/^"Min \(2\)",0,1,0,1,.*"Another row has the same name.*","late"$/),
    expect.stringMatching(/^"Min \(1\)",1,1,1,1,.*"early"$/),
  ]);
  expect(studentsOf([lesson], rows, 'en').map(({ name, score }) => [name, score!.tasks.passed])).toEqual([
    ['Min (1)', 1],
    ['Min (2)', 0],
  ]);
});

test("the best hand-in counts, and one that wasn't graded stays in view", () => {
  const failed = row('slow', [], { ...X, grade: undefined, problem: { reason: 'timeout' } });
  const rows = [row('best', [], { ...X, grade: gradeOf([1], 1) }), row('worse', [2], X), failed];
  expect(countedRows(rows).map(({ source }) => source)).toEqual(['best', 'slow']);
  expect(remarksOf(lesson, countedRows(rows), 'en')[0]).toEqual(['The best of 2 hand-ins counts. Not counted: worse.']);
  expect(studentsOf([lesson], rows, 'en')[0]!.remarks.at(-1)).toMatch(/^Lesson 1: The replay didn't finish/);
});

test("a copy of a hand-in that doesn't count is still noticed, whatever the browser IDs", () => {
  const copy = row('copy', [100], { ...X, name: 'Bo' });
  const rows = [row('best', [], { ...X, grade: gradeOf([200], 1) }), row('first', [100], X), copy];
  expect(remarksOf(lesson, countedRows(rows), 'en')[1]).toEqual(['Same commands as Min.']);
});

test.each(gradebooks)('%s gets the best points of a student who handed in twice', (gradebook) => {
  const rows = [marked('a', 'Ana', 'A', 3), marked('b', 'Ana', 'A', 7), marked('c', 'Ana', 'A', 5)];
  expect(gradebookCsv(quiz, rows, gradebook).match(/"A",.*/g)).toEqual([expect.stringMatching(/,7(,"#")?$/)]);
  expect(gradeWarnings(rows, 'en', gradebook)).toEqual([]);
});

test('a student who corrected their ID is named, but not two namesakes', () => {
  const [typo, right] = [{ ...marked('a', 'Ben', '1030', 5), ...X }, marked('b', 'Ben', '1003', 5)];
  expect(gradeWarnings([typo, { ...right, ...X }], 'en')).toEqual([expect.stringMatching(/^Ben .* IDs 1030, 1003\./)]);
  expect(gradeWarnings([typo, { ...right, ...Y }], 'en')).toEqual([]);
});

test('everyone whom a gradebook leaves out is named, until the teacher merges the rows of one ID', () => {
  const failed = { grade: undefined, problem: { reason: 'timeout' } } as const;
  const twice = [marked('a', 'Ana', '1', 3), marked('b', 'Ana Lee', '1', 7)];
  const others = [marked('c', 'Cy', undefined, 1), { ...marked('d', 'Di', '4', 0), ...failed }];
  const rows = [...twice, ...others, marked('e', 'Ed', '5', 2), { ...marked('f', 'ED', '5', 0), ...failed }];
  const shared = expect.stringMatching(/^Gradebook files leave out Ana \(a\), Ana Lee \(b\), who share the .* ID 1\./);
  expect(gradeWarnings(rows, 'en')).toEqual([shared]);
  expect(gradeWarnings(rows, 'en', 'moodle')).toEqual([shared, expect.stringContaining('of Cy (c), Di (d), because')]);
  expect(gradebookCsv(quiz, rows, 'moodle')).toBe('"ID number","Name","Quiz"\r\n"5","Ed",2\r\n');
  const merged = twice.map((one) => ({ ...one, group: 'one' }));
  expect(gradeWarnings(merged, 'en', 'moodle')).toEqual([]);
  expect(gradebookCsv(quiz, merged, 'moodle')).toContain('"1","Ana Lee",7');
});

import { expect, test } from 'vitest';
import { lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';
import { gradeRequests } from '../logic/grade-request.ts';
import { gradeHandIn } from '../logic/grade.ts';
import { type HandIn, handInLink, handInText, readHandIns, rowOf } from '../logic/hand-in.ts';
import { homeworkFileText, misfitIn, readHomeworkFile } from '../logic/homework-file.ts';
import type { Row } from '../logic/result.ts';
import { isRight, scoreOf } from '../logic/score.ts';
import example from '../../lesson/tests/example.md?raw';
import { setCsvOf, studentsOf } from '../logic/set-report.ts';
import { countedRows } from '../logic/students.ts';
import { Student } from './student.ts';

const source = webLesson(['Read'], ['Task', 'check: [{get: cm/a}]\nsolution: kubectl create cm a']);
const sources = ['one', 'two', 'stray'].map((id) => source.replace(/^id: .*/m, `id: ${id}`));
const [one, two, stray] = sources.map((text) => lessonFrom(text)) as [Lesson, Lesson, Lesson];
type Lesson = ReturnType<typeof lessonFrom>;
const lessons = [one, two];
const [MONDAY, TUESDAY] = ['2027-01-04T12:00:00Z', '2027-01-05T12:00:00Z'];

const solved = (lesson: Lesson, name: string): HandIn => new Student(lesson, name).solve().handIn();
const begun = (lesson: Lesson, name: string): HandIn => new Student(lesson, name).solve(1).handIn();
const setOf = (date: string | undefined, ...handIns: unknown[]) =>
  ({ kubeglass: 'hand-in-set', version: 1, title: '', lessons: ['one.a', 'two.b'], date, handIns }) as const;

const rowsOf = (files: Readonly<Record<string, string>>): Row[] =>
  Object.entries(files).flatMap(([name, text]) =>
    readHandIns(text).map((read) => ({
      ...rowOf(read, name),
      ...(read.ok && gradeHandIn(lessons.find(({ id }) => id === read.value.lesson) ?? one, read.value)),
    })),
  );

test("a set's hand-ins are version 1 hand-ins, which get its date, and a damaged one fails alone", () => {
  const handIn = solved(one, 'Ada');
  const set = setOf(MONDAY, handIn, { ...handIn, steps: 1 });
  for (const text of [handInText(set), `See ${handInLink(set)}`])
    expect(readHandIns(text)).toMatchObject([
      { ok: true, value: { ...JSON.parse(handInText(handIn)), date: MONDAY } },
      { ok: false, name: 'Ada', problem: { reason: 'invalid', detail: 'steps' } },
    ]);
  expect(readHandIns(handInText(setOf(undefined, handIn)))).toMatchObject([{ ok: true }]);
});

test.each([
  [{ date: 'Monday' }, { reason: 'invalid', detail: 'date' }],
  [{ handIns: [] }, { reason: 'invalid', detail: 'handIns' }],
  [{ handIns: [null] }, { reason: 'notHandIn' }],
  [{ version: 2 }, { reason: 'newer' }],
])('an invalid set says why: %j', (changes, problem) => {
  expect(readHandIns(JSON.stringify({ ...setOf(MONDAY, {}), ...changes }))).toMatchObject([{ ok: false, problem }]);
});

test('each student has one row, in which the best hand-in of each lesson counts', () => {
  const rows = rowsOf({
    'ada-laptop': handInText(setOf(TUESDAY, begun(one, 'ada'), solved(two, 'ada'))),
    'ada-phone': handInText(setOf(MONDAY, solved(one, 'Ada'), begun(two, 'Ada'))),
    bo: handInText(setOf(MONDAY, begun(two, 'Bo'), solved(stray, 'Bo'))),
    cy: handInText(setOf(MONDAY, { ...solved(one, 'Cy'), revision: 'old' })),
    notes: 'Hello',
  });
  const [ada, bo, cy, unknown] = studentsOf(lessons, rows, 'en');
  expect(ada).toMatchObject({ date: TUESDAY, score: { tasks: { passed: 2 }, lessons: { passed: 2 }, seconds: 600 } });
  expect(ada!.remarks).toEqual(['2 hand-ins have this name. The best one for each lesson counts.']);
  expect(bo!.score).toMatchObject({ tasks: { passed: 0, total: 2 }, lessons: { passed: 0, total: 2 } });
  expect(bo!.remarks).toEqual(["bo is for other homework, so it doesn't count.", 'Lesson 1: No work.']);
  expect([cy!.score, cy!.remarks[0]]).toEqual([undefined, expect.stringMatching(/^Lesson 1: .*different steps/)]);
  expect(unknown!.remarks).toEqual([expect.stringContaining("isn't a hand-in")]);

  const [headings, , line] = setCsvOf(lessons, rows, 'en').split('\r\n');
  expect(headings).toMatch(/^\uFEFF"Name","Tasks solved","Tasks","Questions right",.*"2\. .*: tasks solved \(1\)",/);
  expect(line).toMatch(/^"Bo",0,2,0,0,0,2,0,0,5,"2027-01-0\d \d\d:\d\d",".*","bo",,,0,0$/);
  expect(setCsvOf(lessons, rows, 'ko').split('\r\n')[0]!.split('","')).toHaveLength(headings!.split('","').length);
});

test("a hand-in for another set doesn't count, even if it has only this set's lessons", () => {
  const rows = rowsOf({ late: handInText({ ...setOf(MONDAY, solved(one, 'Ada')), lessons: ['one.a', 'stray.c'] }) });
  expect(studentsOf(lessons, rows, 'en')).toMatchObject([
    { score: undefined, remarks: ["late is for other homework, so it doesn't count."] },
  ]);
});

test("another set's hand-in doesn't turn a student into two, and a row from two browsers says so", () => {
  const rows = rowsOf({
    phone: handInText({ ...setOf(MONDAY, solved(one, 'Ada')), browserId: 'x' }),
    laptop: handInText({ ...setOf(MONDAY, solved(two, 'Ada')), browserId: 'y' }),
    other: handInText({ ...setOf(MONDAY, begun(one, 'Ada')), browserId: 'z', lessons: ['one.a', 'stray.c'] }),
  });
  expect(studentsOf(lessons, rows, 'en')).toMatchObject([
    {
      name: 'Ada',
      sources: ['phone', 'laptop'],
      remarks: [expect.any(String), expect.stringMatching(/different browsers/)],
    },
    { name: 'Ada', sources: ['other'], score: undefined },
  ]);
});

test('of two equal hand-ins for one lesson, the later one counts', () => {
  const handIn = { ...begun(one, 'Ada'), browserId: 'x' };
  const counted = (a: Partial<HandIn>, b: Partial<HandIn>): string[] => {
    const rows = rowsOf({ a: handInText({ ...handIn, ...a }), b: handInText({ ...handIn, ...b }) });
    return countedRows(rows).map(({ source }) => source);
  };
  expect(counted({ date: TUESDAY, seconds: 1 }, { date: MONDAY })).toEqual(['a']);
  expect(counted({ seconds: 1 }, { seconds: 2 })).toEqual(['b']);
});

test("a browser ID doesn't change the grade", () => {
  const handIn = solved(one, 'Ada');
  expect(gradeHandIn(one, { ...handIn, browserId: 'x' })).toEqual(gradeHandIn(one, handIn));
});

test('a wrong answer differs from none, and neither is right', () => {
  const quiz = lessonFrom(example);
  const step = quiz.steps.find(({ choices }) => choices)!;
  const right = step.choices!.findIndex(({ correct }) => correct);
  const given = [{ [step.id]: right }, { [step.id]: right === 0 ? 1 : 0 }, {}];
  expect(given.map((answers) => isRight(step, answers))).toEqual([true, false, undefined]);
  expect(given.map((answers) => scoreOf(quiz, 3, answers).answers.passed)).toEqual([1, 0, 0]);
});

test('a hand-in is graded with its own lesson of the set', () => {
  expect(JSON.parse(gradeRequests(lessons)(begun(two, 'Ada')).lesson).id).toBe('two');
});

test("one lesson's homework file keeps its format, and a set's has its title and lessons", () => {
  const files = sources.map((text) => ({ source: text, translation: '' }));
  const [single, set] = [
    { title: '', lessons: files.slice(0, 1) },
    { title: 'Week 2', lessons: files },
  ];
  expect(JSON.parse(homeworkFileText(single))).toEqual({ kubeglass: 'homework', version: 1, ...files[0] });
  for (const homework of [single, set]) expect(readHomeworkFile(homeworkFileText(homework))).toEqual(homework);
  expect(readHomeworkFile(homeworkFileText(set).replace('"version":1', '"version":2'))).toBeUndefined();
  expect([misfitIn(lessons), misfitIn([one, two, one])]).toEqual([undefined, one]);
});

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { lessonFor } from '../../lesson/logic/student.ts';
import { command } from '../command/grade.command.ts';
import { handInLink, handInOf, handInText } from '../logic/hand-in.ts';
import { homeworkFileText } from '../logic/homework-file.ts';
import { lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';
import { Student } from './student.ts';

const bin = join(import.meta.dirname, '../../../../bin/kubeglass.mjs');
const folder = mkdtempSync(join(tmpdir(), 'kubeglass-grade-'));
afterAll(() => rmSync(folder, { recursive: true }));
const at = (name: string): string => join(folder, name);

const source = webLesson(['Read'], ['Task', 'check: [{get: cm/a}]\nsolution: kubectl create cm a']);
const lesson = lessonFrom(source);
writeFileSync(at('web.md'), source);
writeFileSync(at('kept.json'), '{}');
writeFileSync(at('damaged-set.json'), '{"kubeglass":"homework-set",');
mkdirSync(at('empty'));

test('a damaged or endless hand-in fails alone', { timeout: 240_000 }, () => {
  const partial = new Student(lesson, '김민준').solve(1).handIn();
  const endless = new Student(lesson, 'Bo').handIn();
  mkdirSync(at('in'));
  writeFileSync(at('in/a.json'), handInText({ ...endless, steps: [{ reachedUs: 30_000_000_000_000 }] }));
  writeFileSync(at('in/b.json'), `\uFEFF${handInText(new Student(lesson, 'Ada').solve().handIn())}`, 'utf16le');
  writeFileSync(at('in/c.json'), '{"kubeglass":"hand-in","name":"Cy\\u001b[2J"}');
  writeFileSync(at('in/.DS_Store'), '');
  writeFileSync(at('links.txt'), `https://example.test/${handInLink(partial)}\r\n#handin=AAAA\r\n`);
  const argv = [bin, 'grade', 'web.md', 'in', 'links.txt', '--csv', 'out.csv', '--timeout', '6'];
  const { status, stdout, stderr } = spawnSync(process.execPath, argv, { cwd: folder, encoding: 'utf8' });
  expect(stdout.split('\n')).toEqual([
    'NAME       TASKS  ANSWERS  STEPS  HINTS  SOLUTIONS  MINUTES  DATE  SOURCE',
    'Ada        1/1    -        2/2    0      0          5        -     in/b.json',
    'Bo         -      -        -      -      -          -        -     in/a.json',
    "  ! The replay didn't finish within the time limit.",
    'Cy[2J      -      -        -      -      -          -        -     in/c.json',
    `  ! The hand-in's field "version" is invalid. Ask for it again.`,
    '김민준     0/1    -        1/2    0      0          5        -     links.txt, link 1',
    '(unknown)  -      -        -      -      -          -        -     links.txt, link 2',
    '  ! The hand-in is damaged or cut off. Ask for it again, as a file.',
    '',
    '2 graded, 3 not graded',
    'To allow more time, use --timeout SECONDS.',
    'Wrote out.csv',
    '',
  ]);
  expect([status, stderr]).toEqual([1, expect.stringContaining('Replayed 3 of 3')]);
  expect(readFileSync(at('out.csv'), 'utf8')).toContain('\r\n"김민준",1,2,0,1,0,0,0,0,5,"","links.txt, link 1"\r\n');
});

test("a hand-in that isn't text fails alone, and one that really has U+FFFD is graded", { timeout: 240_000 }, () => {
  mkdirSync(at('encodings'));
  writeFileSync(at('encodings/a.json'), handInText(new Student(lesson, 'Ad\uFFFD').solve().handIn()));
  writeFileSync(at('encodings/b.json'), handInText(new Student(lesson, 'René').solve().handIn()), 'latin1');
  const argv = [bin, 'grade', 'web.md', 'encodings'];
  const { stdout } = spawnSync(process.execPath, argv, { cwd: folder, encoding: 'utf8' });
  expect(stdout).toMatch(/^Ad\uFFFD +1\/1 /m);
  expect(stdout).toContain("encodings/b.json\n  ! Line 1 isn't UTF-8 text.");
  expect(stdout).toContain('1 graded, 1 not graded');
});

test('a set is graded from its homework file, with one row for each student', { timeout: 240_000 }, () => {
  const sources = [source, source.replace(/^id: .*/m, 'id: second')];
  writeFileSync(
    at('set.json'),
    homeworkFileText({ title: '', lessons: sources.map((one) => ({ source: one, translation: '' })) }),
  );
  const [first, second] = sources.map((one) => new Student(lessonFrom(one), 'Ada').solve().handIn());
  const set = {
    kubeglass: 'hand-in-set',
    version: 1,
    title: '',
    lessons: [`${lesson.id}.a`, 'second.b'],
    date: '2027-01-05T09:30:00Z',
  } as const;
  writeFileSync(at('ada-set.json'), handInText({ ...set, handIns: [first, second] }));
  writeFileSync(at('bo-set.json'), handInText({ ...set, handIns: [new Student(lesson, 'Bo').solve(1).handIn()] }));
  const argv = [bin, 'grade', 'set.json', 'ada-set.json', 'bo-set.json', '--csv', 'set.csv'];
  const env = { ...process.env, TZ: 'Asia/Seoul' };
  const { status, stdout } = spawnSync(process.execPath, argv, { cwd: folder, encoding: 'utf8', env });
  expect(stdout.split('\n').slice(3, 7)).toEqual([
    'NAME  TASKS  ANSWERS  LESSONS  HINTS  SOLUTIONS  MINUTES  DATE              SOURCE',
    'Ada   2/2    -        2/2      0      0          10       2027-01-05 18:30  ada-set.json',
    'Bo    0/2    -        0/2      0      0          5        2027-01-05 18:30  bo-set.json',
    '  ! Lesson 2: No work.',
  ]);
  expect(status).toBe(0);
  expect(readFileSync(at('set.csv'), 'utf8').trim().split('\r\n')).toHaveLength(3);
});

test('failed tests are named in the language of the results', { timeout: 240_000 }, () => {
  const file = (head: string, step: string) =>
    `---\nkubeglass: 1\nid: quiz\ntitle: Quiz\n${head}\n---\n## Task\n\`\`\`yaml step\nid: task\n${step}\n\`\`\`\n`;
  const quiz = file(
    'graded: {}\nscenario: {nodes: 1}',
    'points: 1\ncheck: [{get: cm/a, label: Exists}]\nsolution: kubectl create cm a',
  );
  writeFileSync(at('quiz.md'), quiz);
  writeFileSync(at('quiz.ko.MD'), file('translation: ko', 'labels: [컨피그맵 생성]'));
  const work = { name: 'Ada', commands: [], nowUs: 0, visits: [], answers: {}, hints: {}, seconds: 60 };
  const commands = [{ atUs: 0, command: { type: 'kubectl', line: 'create cm b' } }] as const;
  const tasks = { task: { startUs: 0, endUs: 0, commands } };
  writeFileSync(
    at('ada.json'),
    handInText({ ...handInOf(lessonFor(lessonFrom(quiz), 'Ada'), work), studentId: '1', tasks }),
  );
  const argv = [bin, 'grade', 'quiz.md', 'ada.json', '--language', 'ko'];
  const { stdout } = spawnSync(process.execPath, argv, { cwd: folder, encoding: 'utf8' });
  expect(stdout).toContain('  - 1번 문제 실패: “컨피그맵 생성”.');
});

test('a gradebook has each student once, and the command says who shares an ID', { timeout: 240_000 }, () => {
  const quiz =
    '---\nkubeglass: 1\nid: exam\ntitle: Exam\ngraded: {}\nscenario: {nodes: 1}\n---\n## Task\n```yaml step\nid: task\npoints: 5\ncheck: [{get: cm/a, label: Exists}]\nsolution: kubectl create cm a\n```\n';
  writeFileSync(at('exam.md'), quiz);
  mkdirSync(at('exam'));
  const write = (file: string, name: string, studentId: string, line: string): void => {
    const work = { name, commands: [], nowUs: 0, visits: [], answers: {}, hints: {}, seconds: 60 };
    const tasks = {
      task: { startUs: 0, endUs: 0, commands: [{ atUs: 0, command: { type: 'kubectl', line } }] },
    } as const;
    writeFileSync(at(file), handInText({ ...handInOf(lessonFor(lessonFrom(quiz), name), work), studentId, tasks }));
  };
  write('exam/ana-1.json', 'Ana', '1', 'create cm a');
  write('exam/ana-2.json', 'Ana', '1', 'create cm b');
  for (const file of ['exam/cy.json', 'exam/cy (1).json']) write(file, 'Cy', '3', 'create cm c');
  write('di.json', 'Di', '3', 'create cm d');
  const grade = (...words: string[]) =>
    spawnSync(process.execPath, [bin, 'grade', 'exam.md', ...words], { cwd: folder, encoding: 'utf8' });
  expect(grade('exam', '--csv', 'moodle.csv', '--gradebook', 'moodle')).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('3 graded, 0 not graded'),
  });
  expect(readFileSync(at('moodle.csv'), 'utf8')).toBe('"ID number","Name","Exam"\r\n"1","Ana",5\r\n"3","Cy",0\r\n');
  expect(grade('exam/cy.json', 'di.json')).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('Cy (exam/cy.json), Di (di.json), who share the student ID 3.'),
  });
});

test.each([
  [[], 'no lesson file given'],
  [[at('web.md')], 'no hand-ins given'],
  [[at('web.md'), at('empty')], 'no hand-ins in'],
  [[at('web.md'), at('missing')], "missing doesn't exist"],
  [[at('kept.json'), at('web.md')], 'the first file must be the lesson'],
  [[at('web.md'), '--csv', at('kept.json')], '--csv would overwrite'],
  [[at('web.md'), '--csv', at('missing/out.csv')], "can't write"],
  [[at('damaged-set.json'), at('web.md')], 'is damaged, or needs a newer Kubeglass'],
  [[at('web.md'), '--timeout', '0'], '--timeout must be'],
])('an invalid command line is explained: %#', async (argv, message) => {
  const error = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  expect(await command(argv, { openThread: () => expect.fail('no thread is needed') })).toBe(2);
  expect(error).toHaveBeenLastCalledWith(expect.stringContaining(message));
  error.mockRestore();
});

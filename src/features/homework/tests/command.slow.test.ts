import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { command } from '../command/grade.command.ts';
import { handInLink, handInText } from '../logic/hand-in.ts';
import { lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';
import { Student } from './student.ts';

const folder = mkdtempSync(join(tmpdir(), 'kubeglass-grade-'));
afterAll(() => rmSync(folder, { recursive: true }));
const at = (name: string): string => join(folder, name);

const source = webLesson(['Read'], ['Task', 'check: [{get: cm/a}]\nsolution: kubectl create cm a']);
const lesson = lessonFrom(source);
writeFileSync(at('web.md'), source);
writeFileSync(at('kept.json'), '{}');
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
  const bin = join(import.meta.dirname, '../../../../bin/kubeglass.mjs');
  const argv = [bin, 'grade', 'web.md', 'in', 'links.txt', '--csv', 'out.csv', '--timeout', '6'];
  const { status, stdout, stderr } = spawnSync(process.execPath, argv, { cwd: folder, encoding: 'utf8' });
  expect(stdout.split('\n')).toEqual([
    'NAME       STEPS  TASKS  ANSWERS  HINTS  SOLUTIONS  MINUTES  SOURCE',
    'Ada        2/2    1/1    -        0      0          5        in/b.json',
    'Bo         -      -      -        -      -          -        in/a.json',
    "  ! The replay didn't finish within the time limit.",
    'Cy[2J      -      -      -        -      -          -        in/c.json',
    `  ! The hand-in's field "version" is invalid. Ask for it again.`,
    '김민준     1/2    0/1    -        0      0          5        links.txt, link 1',
    '(unknown)  -      -      -        -      -          -        links.txt, link 2',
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

test.each([
  [[], 'no lesson file given'],
  [[at('web.md')], 'no hand-ins given'],
  [[at('web.md'), at('empty')], 'no hand-ins in'],
  [[at('web.md'), at('missing')], "missing doesn't exist"],
  [[at('kept.json'), at('web.md')], 'the first file must be the lesson'],
  [[at('web.md'), '--csv', at('kept.json')], '--csv would overwrite'],
  [[at('web.md'), '--csv', at('missing/out.csv')], "can't write"],
  [[at('web.md'), '--timeout', '0'], '--timeout must be'],
])('an invalid command line is explained: %#', async (argv, message) => {
  const error = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  expect(await command(argv, { openThread: () => expect.fail('no thread is needed') })).toBe(2);
  expect(error).toHaveBeenLastCalledWith(expect.stringContaining(message));
  error.mockRestore();
});

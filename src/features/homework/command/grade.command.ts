import { accessSync, constants, existsSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { Command, CommandContext } from '../../../hosts/node/command.ts';
import { print, printError } from '../../../hosts/node/print.ts';
import {
  type Lesson,
  type LessonLanguage,
  problemMessage,
  readLesson,
  readTranslation,
} from '../../lesson/logic/index.ts';
import { gradebooks, type Gradebook, gradesCsv, gradeWarnings } from '../logic/gradebook.ts';
import { rowOf } from '../logic/hand-in.ts';
import { isSetFile, misfitIn, readHomeworkFile } from '../logic/homework-file.ts';
import { effortOf } from '../logic/grade-request.ts';
import { confirmedGrade, type Row } from '../logic/result.ts';
import { isForOtherSet } from '../logic/set-report.ts';
import { markdownPath, textOf } from '../../lesson/command/lesson-file.ts';
import { readInputs, type Input } from './inputs.ts';
import { setTableOf, tableOf } from './table.ts';
import { gradeAll } from './threads.ts';

const USAGE =
  'usage: kubeglass grade [--csv FILE [--gradebook NAME]] [--language en|ko] [--timeout SECONDS] LESSON.md|SET.json HAND-IN…';

interface Job {
  /** One lesson, or the lessons of a set. */
  readonly lessons: readonly Lesson[];
  readonly inputs: readonly Input[];
  readonly csv: string | undefined;
  readonly gradebook: Gradebook | undefined;
  readonly language: LessonLanguage;
  readonly limitMs: number;
}

function lessonAt(path: string): Lesson {
  const lesson = readLesson(textOf(path));
  if (lesson.ok) return lesson.value;
  const problem = lesson.problems[0]!;
  if (problem.reason === 'isTranslation')
    throw new Error(`${path} is a translation; give the lesson that it translates`);
  throw new Error(
    `the first file must be the lesson or a set's homework file, but ${path}:${problem.line}: ${problemMessage(problem)}`,
  );
}

/** The lessons in a set's file. */
function setAt(path: string): Lesson[] {
  const files = readHomeworkFile(textOf(path))?.lessons ?? [];
  const lessons = files.flatMap(({ source, translation }) => {
    const read = readLesson(source);
    const translated = read.ok && readTranslation(translation, read.value);
    return read.ok ? { ...read.value, translation: translated && translated.ok ? translated.value : undefined } : [];
  });
  if (lessons.length < Math.max(1, files.length) || misfitIn(lessons))
    throw new Error(`${path} is damaged, or needs a newer Kubeglass; download the homework file again`);
  return lessons;
}

/** Adds the translation beside a graded lesson's file, if there is one, for the names of its tests. */
function withTranslation(lesson: Lesson, path: string) {
  if (!lesson.graded || !existsSync(path)) return lesson;
  const translation = readTranslation(textOf(path), lesson);
  if (translation.ok) return { ...lesson, translation: translation.value };
  const problem = translation.problems[0]!;
  printError([`Test names aren't translated: ${path}:${problem.line}: ${problemMessage(problem)}`]);
  return lesson;
}

/** Fails before the grading starts. A misplaced `--csv` must not overwrite a hand-in. */
function checkCsvPath(csv: string, paths: readonly string[]): void {
  if (existsSync(csv) && (!/\.csv$/i.test(csv) || paths.some((path) => resolve(path) === resolve(csv))))
    throw new Error(`--csv would overwrite ${csv}; choose another name`);
  try {
    accessSync(existsSync(csv) ? csv : dirname(csv), constants.W_OK);
  } catch {
    throw new Error(`can't write ${csv}; check that its folder exists and that you may write there`);
  }
}

function parse(argv: readonly string[]): Job {
  const text = { type: 'string' } as const;
  const options = { csv: text, gradebook: text, language: text, timeout: text };
  const { values, positionals } = parseArgs({ args: [...argv], options, allowPositionals: true });
  const { csv, language = 'en', timeout = '30' } = values;
  const [path, ...words] = positionals;
  if (path === undefined) throw new Error('no lesson file given');
  if (language !== 'en' && language !== 'ko') throw new Error('--language must be en or ko');
  if (!/^[1-9]\d{0,4}$/.test(timeout)) throw new Error('--timeout must be a whole number of seconds, from 1 to 99999');
  if (csv !== undefined) checkCsvPath(csv, positionals);
  const gradebook = gradebooks.find((name) => name === values.gradebook);
  if (gradebook !== values.gradebook) throw new Error(`--gradebook must be one of: ${gradebooks.join(', ')}`);
  const translationPath = markdownPath(`${path.replace(/\.md$/i, '')}.${language}`);
  const lessons = isSetFile(textOf(path)) ? setAt(path) : [withTranslation(lessonAt(path), translationPath)];
  const lesson = lessons[0]!;
  if (gradebook && csv === undefined) throw new Error('--gradebook needs --csv');
  if (gradebook && !lesson.graded) throw new Error('--gradebook needs homework with points, such as exam tasks');
  const inputs = readInputs(words, [path, translationPath, csv ?? path]);
  if (inputs.length === 0)
    throw new Error(words.length === 0 ? 'no hand-ins given' : `no hand-ins in ${words.join(', ')}`);
  return {
    lessons,
    inputs,
    csv,
    gradebook,
    language,
    limitMs: Number(timeout) * 1_000 * (values.timeout ? 1 : effortOf(lesson)),
  };
}

/** A terminal shows one line that changes, and a log gets a line for every ten hand-ins. */
function showProgress(done: number, total: number): void {
  const text = `Replayed ${done} of ${total}`;
  if (process.stderr.isTTY) process.stderr.write(`\r${done < total ? text : `${' '.repeat(text.length)}\r`}`);
  else if (done % 10 === 0 || done === total) printError([text]);
}

async function rowsOf({ lessons, inputs, limitMs, language }: Job, context: CommandContext): Promise<Row[]> {
  const handIns = inputs.flatMap(({ read }) => (read.ok ? read.value : []));
  showProgress(0, handIns.length);
  const onProgress = (done: number): void => showProgress(done, handIns.length);
  const outcomes = await gradeAll(lessons, handIns, { ...context, limitMs, onProgress });
  return inputs
    .map(({ source, read }): Row => ({ ...rowOf(read, source), ...(read.ok && outcomes.shift()) }))
    .sort((a, b) => Number(a.name === '') - Number(b.name === '') || a.name.localeCompare(b.name, language));
}

/**
 * Exits with 0 if every hand-in was graded, whatever its score. Exits with 1 if any couldn't be, if a student ID is in doubt
 * or if the gradebook leaves anyone out, and with 2 if the command line or the lesson is invalid or the CSV file can't
 * be written.
 */
export const command: Command = async (argv, context) => {
  let job: Job;
  try {
    job = parse(argv);
  } catch (error) {
    printError([`kubeglass: ${(error as Error).message}`, USAGE]);
    return 2;
  }
  const { lessons, language, csv, gradebook } = job;
  const rows = await rowsOf(job, context);
  const failed = rows.filter((row) => !confirmedGrade(row) || isForOtherSet(lessons, row)).length;
  const table = lessons.length > 1 ? setTableOf(lessons, rows, language) : tableOf(lessons[0]!, rows, language);
  const summary =
    lessons.length > 1
      ? `Lessons graded: ${rows.length - failed}. Lessons or files not graded: ${failed}.`
      : `${rows.length - failed} graded, ${failed} not graded`;
  print([...table, '', summary]);
  if (rows.some(({ problem }) => problem?.reason === 'timeout')) print(['To allow more time, use --timeout SECONDS.']);
  try {
    if (csv !== undefined) writeFileSync(csv, gradesCsv(lessons, rows, language, gradebook));
  } catch (error) {
    printError([
      `kubeglass: can't write ${csv}; close it if it is open in a spreadsheet (${(error as Error).message})`,
    ]);
    return 2;
  }
  if (csv !== undefined) print([`Wrote ${csv}`]);
  const warnings = gradeWarnings(rows, language, gradebook);
  if (warnings.length > 0) printError(warnings);
  return failed + warnings.length > 0 ? 1 : 0;
};

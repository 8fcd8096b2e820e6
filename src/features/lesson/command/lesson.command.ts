import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { Command } from '../../../hosts/node/command.ts';
import { print as printLines } from '../../../hosts/node/print.ts';
import { decodeFile } from '../../../protocol/text/decode-file.ts';
import { textProblemMessage } from '../../../protocol/text/text-problem.ts';
import type { Images } from '../logic/format/images.ts';
import { problemMessage, type Parsed } from '../logic/format/problems.ts';
import { lessonFor } from '../logic/student.ts';
import { readLesson } from '../logic/read.ts';
import { readTranslation } from '../logic/translate.ts';
import { playCarelessly } from '../logic/check/careless-learner.ts';
import { checkLesson } from '../logic/check/check.ts';
import type { Log } from '../logic/check/learner.ts';
import { describeWaiting, timeLesson, type Waiting } from '../logic/check/waiting.ts';
import { tasksOf } from '../logic/graded/tasks.ts';
import { isDeck, type Lesson } from '../logic/lesson.ts';
import type { Finding } from '../logic/review/finding.ts';
import { reviewFile } from '../logic/review/review.ts';
import { isInCourse, missingSentences } from './course-rules.ts';
import { withImagesBeside } from './image-folder.ts';
import { bytesOf, markdownPath, textOf } from './lesson-file.ts';

const USAGE =
  'usage: kubeglass lesson check [--verbose] [--seed N] [--student NAME] [--task ID] [--solutions-only] FILE…';

interface Options {
  readonly seed: number | undefined;
  readonly student: string | undefined;
  /** The only task of a graded lesson to play. */
  readonly task: string | undefined;
  /** Skips `accepts`, `rejects` and the second play, at the page's pace. */
  readonly solutionsOnly: boolean;
  readonly log: Log;
}

/** The findings that don't need a play. `images` are those of a translation's original. */
function review(path: string, text: string, read: (source: string) => Parsed<unknown>, images: Images = {}): Finding[] {
  const { source, refused } = withImagesBeside(text, path, images);
  return reviewFile(source, { read, describe: (problem) => ({ message: problemMessage(problem) }), images, refused });
}

/** `NAME.ko.md` translates `NAME.md`. */
function checkTranslation(path: string, text: string): readonly Finding[] {
  const named = path.replace(/\.\w+(\.\w+)$/, '$1');
  if (named === path) return [{ line: 1, message: 'name a translation NAME.LANGUAGE.md, next to NAME.md' }];
  const originalPath = existsSync(named) ? named : markdownPath(named.replace(/\.\w+$/, ''));
  const original = readLesson(textOf(originalPath));
  if (!original.ok) return [{ line: 1, message: `fix ${originalPath} first` }];
  return review(path, text, (source) => readTranslation(source, original.value), original.value.text.images);
}

/** Reports a playable lesson's forced waiting. A lesson that gets stuck only at the page's pace gets a warning. */
function checkPace(lesson: Lesson, log: Log, report: (waiting: Waiting) => void): readonly Finding[] {
  const waiting = timeLesson(lesson, log);
  if (typeof waiting !== 'number') return (report(waiting), []);
  const message = "the lesson gets stuck here at the page's pace; wait for something that stays true";
  return [{ line: lesson.steps[waiting]!.lineOf(''), message, isWarning: true }];
}

function withOnlyTask(lesson: Lesson, id: string): Lesson {
  const task = tasksOf(lesson).find(({ step }) => step.id === id);
  if (!task) throw new Error(`--task: the lesson has no graded task with the ID "${id}"`);
  return { ...lesson, steps: lesson.steps.map((step) => (step === task.step ? step : { ...step, points: undefined })) };
}

const withOnlySolutions = (lesson: Lesson): Lesson => ({
  ...lesson,
  steps: lesson.steps.map((step) => ({ ...step, accepts: [], rejects: [] })),
});

function checkFile(
  path: string,
  { seed, student, task, solutionsOnly, log }: Options,
  report: (waiting: Waiting) => void,
): readonly Finding[] {
  try {
    const { text, problem } = decodeFile(bytesOf(path));
    if (problem) return [{ line: problem.line, message: textProblemMessage(problem) }];
    const lesson = readLesson(text);
    if (!lesson.ok && lesson.problems[0]!.reason === 'isTranslation') return checkTranslation(path, text);
    const reviewed = review(path, text, readLesson);
    if (!lesson.ok || reviewed.some(({ isWarning }) => !isWarning)) return reviewed;
    const missing = isInCourse(path) ? missingSentences(lesson.value) : [];
    if (missing.length > 0) return [...missing, ...reviewed];
    const whole = student === undefined ? lesson.value : lessonFor(lesson.value, student);
    const played = solutionsOnly ? withOnlySolutions(whole) : whole;
    if (task !== undefined) return [...checkLesson(withOnlyTask(played, task), log), ...reviewed];
    const findings = [...checkLesson(played, log), ...reviewed];
    const isPlayable = findings.every(({ isWarning }) => isWarning);
    if (!isPlayable || played.graded) return findings;
    const paced = isDeck(played) || solutionsOnly ? [] : checkPace(played, log, report);
    return [...findings, ...paced, ...(seed === undefined ? [] : playCarelessly(played, seed, log))];
  } catch (error) {
    return [{ line: 1, message: (error as Error).message }];
  }
}

/** A folder stands for the Markdown files in it, except its README. */
const expand = (path: string): string[] =>
  statSync(path, { throwIfNoEntry: false })?.isDirectory()
    ? readdirSync(path, { recursive: true, encoding: 'utf8' })
        .filter((name) => /(?<!README)\.md$/i.test(name))
        .sort()
        .map((name) => join(path, name))
    : [path];

function parse(argv: readonly string[], print: Log): Options & { readonly files: readonly string[] } {
  const text = { type: 'string' } as const;
  const flag = { type: 'boolean' } as const;
  const options = { verbose: flag, seed: text, student: text, task: text, 'solutions-only': flag };
  const { values, positionals } = parseArgs({ args: [...argv], options, allowPositionals: true });
  const [command, ...paths] = positionals;
  const files = paths.flatMap(expand);
  if (command !== 'check') throw new Error(command === undefined ? 'no command given' : `unknown command "${command}"`);
  if (files.length === 0) throw new Error('no lesson files given');
  if (values.seed !== undefined && !/^\d{1,9}$/.test(values.seed)) throw new Error('--seed must be a whole number');
  const seed = values.seed === undefined ? undefined : Number(values.seed);
  const { student, task, 'solutions-only': solutionsOnly = false } = values;
  return { files, seed, student, task, solutionsOnly, log: values.verbose ? print : () => undefined };
}

/** Runs `kubeglass lesson …`. Returns the exit code: 1 if a file fails, and 2 for an invalid command line. */
export function runLessonCommand(argv: readonly string[], print: Log = (text) => printLines(text.split('\n'))): number {
  let options: ReturnType<typeof parse>;
  try {
    options = parse(argv, print);
  } catch (error) {
    print(`kubeglass: ${(error as Error).message}\n${USAGE}`);
    return 2;
  }
  let failed = 0;
  for (const path of options.files) {
    const figures: string[] = [];
    const findings = checkFile(path, options, (waiting) => figures.push(describeWaiting(waiting)));
    const passes = findings.every(({ isWarning }) => isWarning);
    print(`${passes ? 'ok    ' : 'FAILED'} ${path}`);
    for (const figure of figures) print(`       ${figure}`);
    for (const { line, message, isWarning } of findings)
      print(`${path}:${line}: ${isWarning ? 'warning: ' : ''}${message}`);
    if (!passes) failed++;
  }
  print(`${options.files.length - failed} passed, ${failed} failed`);
  return failed > 0 ? 1 : 0;
}

export const command: Command = (argv) => runLessonCommand(argv);

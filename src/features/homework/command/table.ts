import { feedbackOf } from '../logic/feedback.ts';
import { dateText, remarksOf, totalIn } from '../logic/report.ts';
import { type Grade, isUnconfirmed, type Row, type Score } from '../logic/result.ts';
import { type SetScore, studentsOf } from '../logic/set-report.ts';
import { countedRows } from '../logic/students.ts';
import { cleanName, type Lesson, type LessonLanguage } from '../../lesson/logic/index.ts';

const LAST_HEADINGS = ['HINTS', 'SOLUTIONS', 'MINUTES', 'DATE', 'SOURCE'];
const UNKNOWN = '(unknown)';
/** Characters that take two cells of a terminal. */
const WIDE = /[\p{Script=Hangul}\p{Script=Han}\u3000-\u30ff\uff01-\uff60\p{Emoji_Presentation}]/gu;

const widthOf = (text: string): number => text.replace(WIDE, '--').replace(/\p{M}/gu, '').length;

const scoreText = (score: Score | undefined): string => (score?.total ? `${score.passed}/${score.total}` : '-');

const effortCells = (effort: Grade | SetScore | undefined): (string | number)[] =>
  effort ? [effort.hints, effort.solutions, Math.round(effort.seconds / 60)] : ['-', '-', '-'];

function cellsOf(lesson: Lesson, row: Row): (string | number)[] {
  const { name, studentId = '-', source, grade, date } = row;
  const [tasks, answers, steps] = [grade?.tasks, grade?.answers, grade?.steps].map((score) =>
    grade && isUnconfirmed(grade) ? '?' : scoreText(score),
  );
  const total = totalIn(lesson, row);
  const points = total ? `${total.points}/${total.possible}` : '-';
  const scores = lesson.graded ? [studentId, points, tasks!, answers!] : [tasks!, answers!, steps!];
  return [name || UNKNOWN, ...scores, ...effortCells(grade), date ? dateText(date) : '-', source];
}

/** Aligns the columns, and indents each row's notes below it. The cells lose their control characters. */
function linesOf(headings: readonly string[], rows: readonly (string | number)[][], notes: string[][]): string[] {
  const table = [headings, ...rows].map((cells) => cells.map((cell) => cleanName(String(cell))));
  const widths = headings.map((_, column) => Math.max(...table.map((cells) => widthOf(cells[column]!))));
  return table.flatMap((cells, index) => [
    cells
      .map((cell, column) => cell + ' '.repeat(widths[column]! - widthOf(cell)))
      .join('  ')
      .trimEnd(),
    ...(notes[index - 1] ?? []).map((note) => `  ${note}`),
  ]);
}

/** The lines of one lesson's table, with each row's notes and failed tests. */
export function tableOf(lesson: Lesson, handIns: readonly Row[], language: LessonLanguage): string[] {
  const rows = countedRows(handIns);
  const scores = lesson.graded ? ['ID', 'POINTS', 'TASKS', 'ANSWERS'] : ['TASKS', 'ANSWERS', 'STEPS'];
  const notes = remarksOf(lesson, rows, language).map((remarks, index) => [
    ...remarks.map((remark) => `! ${remark}`),
    ...feedbackOf(lesson, rows[index]!, language).map((sentence) => `- ${sentence}`),
  ]);
  return linesOf(
    ['NAME', ...scores, ...LAST_HEADINGS],
    rows.map((row) => cellsOf(lesson, row)),
    notes,
  );
}

/** The lines of a set's table, with one row for each student, after the lessons' numbers. */
export function setTableOf(lessons: readonly Lesson[], rows: readonly Row[], language: LessonLanguage): string[] {
  const students = studentsOf(lessons, rows, language);
  const cells = students.map(({ name, score, date, sources }) => [
    name || UNKNOWN,
    ...[score?.tasks, score?.answers, score?.lessons].map(scoreText),
    ...effortCells(score),
    date ? dateText(date) : '-',
    sources.join(', '),
  ]);
  const notes = students.map(({ remarks }) => remarks.map((remark) => `! ${remark}`));
  const titles = lessons.map(({ text }, at) => `Lesson ${at + 1}: ${cleanName(text.title)}`);
  return [...titles, '', ...linesOf(['NAME', 'TASKS', 'ANSWERS', 'LESSONS', ...LAST_HEADINGS], cells, notes)];
}

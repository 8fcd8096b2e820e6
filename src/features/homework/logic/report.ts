import { cleanName, entryOf, type Lesson, type LessonLanguage, tasksOf, totalOf } from '../../lesson/logic/index.ts';
import { findCopies } from './copies.ts';
import { feedbackOf } from './feedback.ts';
import { reportTexts } from './report-texts.ts';
import { confirmedScores, isUnconfirmed, type Note, type Row } from './result.ts';
import { type Counted, countedRows, type Student } from './students.ts';

export function noteText({ reason, step = 0, detail = '', changedExit }: Note, language: LessonLanguage): string {
  const texts = reportTexts[language];
  const text = texts.notes[reason](step + 1, detail);
  return changedExit ? `${text} ${texts.changedExit(changedExit)}` : text;
}

/** A reported date in this computer's time zone, as `2027-01-31 14:05`, which spreadsheets read as a date. */
export function dateText(date: string): string {
  const time = new Date(date);
  return new Date(time.getTime() - time.getTimezoneOffset() * 60_000).toISOString().slice(0, 16).replace('T', ' ');
}

/** Says that another row has this student's ID or name. */
export function rivalRemarks({ rows, rivals }: Student, language: LessonLanguage): string[] {
  return rivals.length > 0 ? [reportTexts[language][rows[0]!.studentId ? 'sameId' : 'sameName']] : [];
}

/** For each row, the sentences that tell the teacher why it wasn't graded or what to look at. Steps count from 1. */
export function remarksOf(original: Lesson, rows: readonly Counted[], language: LessonLanguage): string[][] {
  const texts = reportTexts[language];
  const copies = findCopies(original, rows);
  return rows.map(({ key, student, grade, problem }, index) => {
    const uncounted = student?.rows.filter((row) => row.key !== key).map(({ source }) => source) ?? [];
    const others = [...new Set(copies[index]!.map((other) => rows[other]!.name))];
    return [
      ...(problem ? [texts.problems[problem.reason](problem.detail ?? '')] : []),
      ...(grade?.notes ?? []).map((note) => noteText(note, language)),
      ...(others.length > 0 ? [texts.identical(others.join(', '))] : []),
      ...(uncounted.length > 0 ? [texts.best(uncounted)] : []),
      ...(student ? rivalRemarks(student, language) : []),
    ].map(cleanName);
  });
}

/** `digits` is text that a spreadsheet must not read as a number. */
export type Cell = string | number | undefined | { readonly digits: string };

/**
 * A spreadsheet runs a cell that starts with one of these as a formula, so it gets an apostrophe first. Where the list
 * separator is a semicolon, that starts a cell too.
 */
const FORMULA = /(^|;)(?=[\s"]*[=+\-@＝＋－＠])/g;

function cellOf(value: Cell): string {
  if (typeof value === 'object') return `"=""${value.digits}"""`;
  return typeof value === 'string'
    ? `"${cleanName(value).replace(FORMULA, "$1'").replaceAll('"', '""')}"`
    : `${value ?? ''}`;
}

export const csvText = (lines: readonly (readonly Cell[])[]): string =>
  lines.map((cells) => `${cells.map(cellOf).join(',')}\r\n`).join('');

export function totalIn(lesson: Lesson, { grade }: Pick<Row, 'grade'>) {
  const scores = confirmedScores(grade);
  return scores && totalOf(lesson, (id) => entryOf(scores, id)?.points);
}

/** A valid ID has no quotes. Excel would turn `007` into 7, and `1-2` into a date. */
function pointCells(lesson: Lesson, row: Row, language: LessonLanguage): Cell[] {
  const { studentId = '', grade } = row;
  const total = totalIn(lesson, row);
  return [
    /\d/.test(studentId) ? { digits: studentId } : studentId,
    ...[total?.points, total?.possible, total?.percent],
    ...tasksOf(lesson).map(({ step }) => entryOf(confirmedScores(grade) ?? {}, step.id)?.points),
    feedbackOf(lesson, row, language).join(' '),
  ];
}

/**
 * The table as CSV (RFC 4180). It starts with a byte-order mark, without which Excel doesn't read it as UTF-8. Scores
 * have two columns each, because Excel reads `3/5` as a date. They are empty in a row that wasn't graded. A graded
 * lesson adds the student's ID, points and failed tests after the other columns.
 */
export function csvOf(original: Lesson, handIns: readonly Row[], language: LessonLanguage): string {
  const rows = countedRows(handIns);
  const remarks = remarksOf(original, rows, language);
  const { columns, pointColumns, feedback } = reportTexts[language];
  const taskColumns = tasksOf(original).map(({ step }) => `${step.id} (${step.points})`);
  const lines = rows.map(({ name, source, grade }, index) => [
    name,
    ...[grade?.steps, grade?.tasks, grade?.answers].flatMap((score) => [
      grade && isUnconfirmed(grade) ? undefined : score?.passed,
      score?.total,
    ]),
    grade?.hints,
    grade?.solutions,
    grade && Math.round(grade.seconds / 6) / 10,
    remarks[index]!.join(' '),
    source,
    ...(original.graded ? pointCells(original, rows[index]!, language) : []),
  ]);
  return `\uFEFF${csvText([original.graded ? [...columns, ...pointColumns, ...taskColumns, feedback.column] : columns, ...lines])}`;
}

import { cleanName, entryOf, type Lesson, type LessonLanguage, tasksOf, totalOf } from '../../lesson/logic/index.ts';
import { findCopies } from './copies.ts';
import { feedbackOf } from './feedback.ts';
import { reportTexts } from './report-texts.ts';
import { confirmedScores, isUnconfirmed, type Note, type Row } from './result.ts';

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

/**
 * The latest of one student's hand-ins for a lesson. Those from before version 0.7 have no date, but the time spent
 * only ever grows.
 */
export function latestOf<R extends Row>(rows: readonly R[]): R | undefined {
  const isDated = rows.every(({ date }) => date);
  const age = ({ date, grade }: Row): number => (isDated ? Date.parse(date!) : (grade?.seconds ?? -1));
  return rows.toSorted((a, b) => age(a) - age(b)).at(-1);
}

/** Says which of the hand-ins with this row's name is the latest, if there are several. */
function orderRemarks(row: Row, rows: readonly Row[], language: LessonLanguage): string[] {
  const { sameName, order } = reportTexts[language];
  const namesakes = rows.filter(
    ({ name, lesson }) => name.toLowerCase() === row.name.toLowerCase() && lesson === row.lesson,
  );
  if (row.name === '' || namesakes.length < 2) return [];
  const own = namesakes.filter(({ grade, studentId }) => grade && studentId === row.studentId);
  const isDated = own.every(({ date }) => date);
  const isKnown = new Set(own.map(({ date, grade }) => (isDated ? date : grade!.seconds))).size > 1;
  return [isKnown && row.grade ? `${sameName} ${order(latestOf(own) === row, isDated)}` : sameName];
}

/** For each row, the sentences that tell the teacher why it wasn't graded or what to look at. Steps count from 1. */
export function remarksOf(original: Lesson, rows: readonly Row[], language: LessonLanguage): string[][] {
  const texts = reportTexts[language];
  const copies = findCopies(original, rows);
  return rows.map(({ studentId, grade, problem }, index) => {
    const others = [...new Set(copies[index]!.map((other) => rows[other]!.name))];
    return [
      ...(problem ? [texts.problems[problem.reason](problem.detail ?? '')] : []),
      ...(grade?.notes ?? []).map((note) => noteText(note, language)),
      ...(others.length > 0 ? [texts.identical(others.join(', '))] : []),
      ...orderRemarks(rows[index]!, rows, language),
      ...(studentId && grade && rows.some((row, other) => other !== index && row.grade && row.studentId === studentId)
        ? [texts.sameId]
        : []),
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
export function csvOf(original: Lesson, rows: readonly Row[], language: LessonLanguage): string {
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

import { groupBy } from '../../../protocol/collections.ts';
import { cleanName, type Lesson, type LessonLanguage, totalOf } from '../../lesson/logic/index.ts';
import { type Cell, csvOf, csvText, totalIn } from './report.ts';
import { reportTexts } from './report-texts.ts';
import type { Row } from './result.ts';
import { setCsvOf } from './set-report.ts';
import { type Counted, countedRows, ownerOf } from './students.ts';

interface Mark {
  readonly name: string;
  readonly id: string;
  readonly points: number;
}

type Layout = (title: string, possible: number, marks: readonly Mark[]) => Cell[][];

/** The columns that each system's grade import looks for. Their names are English in every language. */
const layouts = {
  canvas: (title, possible, marks) => [
    ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', title],
    ['Points Possible', '', '', '', '', possible],
    ...marks.map(({ name, id, points }) => [name, '', id, '', '', points]),
  ],
  moodle: (title, _, marks) => [
    ['ID number', 'Name', title],
    ...marks.map(({ name, id, points }) => [id, name, points]),
  ],
  blackboard: (title, _, marks) => [['Username', title], ...marks.map(({ id, points }) => [id, points])],
  brightspace: (title, _, marks) => [
    ['OrgDefinedId', `${title} Points Grade`, 'End-of-Line Indicator'],
    ...marks.map(({ id, points }) => [id, points, '#']),
  ],
} satisfies Record<string, Layout>;

export type Gradebook = keyof typeof layouts;
export const gradebooks = Object.keys(layouts) as Gradebook[];

const hasMark = ({ student, studentId }: Counted): boolean => !!studentId && student?.rivals.length === 0;

/** Each student's best total as a CSV file for a gradebook's import, with the IDs as plain text. */
export function gradebookCsv(original: Lesson, rows: readonly Row[], gradebook: Gradebook): string {
  const marks = countedRows(rows)
    .filter(hasMark)
    .map((row) => ({ name: row.name, id: row.studentId!, points: totalIn(original, row)!.points }));
  return csvText(layouts[gradebook](original.text.title, totalOf(original, () => 0).possible, marks));
}

/** Says which students of a graded lesson share an ID or have two, and whom else `gradebook` leaves out, with what to do. */
export function gradeWarnings(handIns: readonly Row[], language: LessonLanguage, gradebook?: Gradebook): string[] {
  const texts = reportTexts[language];
  const rows = countedRows(handIns);
  const graded = rows.filter(({ student, studentId }) => student && studentId);
  const byId = groupBy(graded, ({ studentId }) => studentId!.toLowerCase());
  const shared = [...byId.values()].filter((some) => some.length > 1);
  const byBrowser = groupBy(graded, (row) => ownerOf({ ...row, studentId: undefined }));
  const retyped = [...byBrowser.values()].filter((some) => some.some((row) => ownerOf(row) !== ownerOf(some[0]!)));
  const owners = new Set(graded.flatMap(({ student }) => student!.rows.map(ownerOf)));
  const missing = rows.filter((row) => !graded.includes(row) && !owners.has(ownerOf(row)));
  const namesOf = (some: readonly Row[]): string =>
    [...new Set(some.map(({ name, source }) => (name ? `${name} (${source})` : source)))].join(', ');
  return [
    ...shared.map((some) => texts.sharedId(some[0]!.studentId!, namesOf(some))),
    ...retyped.map((some) => texts.twoIds(some[0]!.name, some.map(({ studentId }) => studentId).join(', '))),
    ...(gradebook && missing.length > 0 ? [texts.leftOut(namesOf(missing))] : []),
  ].map(cleanName);
}

/** The CSV file of a set, of a lesson, or with `gradebook` of a graded lesson's points. */
export function gradesCsv(
  lessons: readonly Lesson[],
  rows: readonly Row[],
  language: LessonLanguage,
  gradebook: Gradebook | undefined,
): string {
  if (lessons.length > 1) return setCsvOf(lessons, rows, language);
  return gradebook ? gradebookCsv(lessons[0]!, rows, gradebook) : csvOf(lessons[0]!, rows, language);
}

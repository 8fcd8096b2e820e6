import { type Lesson, type LessonLanguage, totalOf } from '../../lesson/logic/index.ts';
import { type Cell, csvOf, csvText, totalIn } from './report.ts';
import type { Row } from './result.ts';
import { setCsvOf } from './set-report.ts';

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

/**
 * A graded lesson's total points as a CSV file for a gradebook's import, with the IDs as plain text. Hand-ins that weren't
 * graded are left out. So are those that share an ID, because only the teacher can say which one counts.
 */
export function gradebookCsv(original: Lesson, rows: readonly Row[], gradebook: Gradebook): string {
  const marks = rows.flatMap((row) => {
    const total = totalIn(original, row);
    return total && row.studentId ? { name: row.name, id: row.studentId, points: total.points } : [];
  });
  const single = marks.filter((mark) => !marks.some((other) => other !== mark && other.id === mark.id));
  return csvText(layouts[gradebook](original.text.title, totalOf(original, () => 0).possible, single));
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

// Decides which hand-ins are one student's, and which of them counts. The page and `kubeglass grade` both use it.
import { groupBy } from '../../../protocol/collections.ts';
import { continuesLog } from '../../lesson/logic/index.ts';
import { confirmedGrade, type Grade, type Row } from './result.ts';

export interface Student<R extends Row = Row> {
  /** It ends with a number if a rival has the same name. */
  readonly name: string;
  readonly rows: readonly R[];
  /** The other students with the same student ID or, without one, the same name. */
  readonly rivals: readonly Omit<Student<R>, 'rivals'>[];
}

/** A row of one lesson's table. If it was graded, it's the best hand-in of its `student`. */
export type Counted<R extends Row = Row> = R & { readonly student?: Student<R> };

const groupsOf = <T>(items: readonly T[], keyOf: (item: T) => unknown): T[][] => [...groupBy(items, keyOf).values()];

/** Hand-ins with the same owner are certainly one student's. */
export const ownerOf = ({ name, studentId, browserId, key, source }: Row): string =>
  `${name.toLowerCase()}\n${studentId?.toLowerCase() ?? browserId ?? key ?? source}`;

/** Two students can type the same commands, but hardly at the same virtual times. */
const continues = ({ commands: log }: Grade, { commands: start }: Grade): boolean =>
  continuesLog(log, start) && start.every(({ atUs }, at) => atUs === log[at]!.atUs);

/** Whether two groups of hand-ins may be one student's. A group without any commands continues nothing. */
function fits(one: readonly Row[], other: readonly Row[]): boolean {
  const pairs = one.flatMap((a) => other.map((b) => [a, b] as const));
  if (pairs.some(([a, b]) => a.group && b.group)) return one === other;
  if (pairs.some(([a, b]) => ownerOf(a) === ownerOf(b))) return true;
  if (one[0]!.studentId) return false;
  const shared = pairs.filter(([a, b]) => a.lesson && a.lesson === b.lesson);
  if (![one, other].every((rows) => rows.some(({ grade }) => grade?.commands.length))) return shared.length === 0;
  return groupsOf(shared, ([a]) => a.lesson).every((ofLesson) =>
    ofLesson.some(([{ grade: a }, { grade: b }]) => a && b && (continues(a, b) || continues(b, a))),
  );
}

/** Groups merge only if they fit the same groups, so one that fits two different students stays by itself. */
function tellApart<R extends Row>(rows: readonly R[]): Student<R>[] {
  const byDate = rows.toSorted((a, b) => (a.date ?? '').localeCompare(b.date ?? ''));
  const groups = groupsOf(byDate, (row) => row.group ?? ownerOf(row));
  const merged = groupsOf(groups, (one) => groups.map((other) => fits(one, other)).join()).map((some) => some.flat());
  const names = merged.map((own) => own.at(-1)!.name);
  const isNumbered = new Set(names.map((name) => name.toLowerCase())).size < names.length;
  const students = merged.map((own, at) => ({ name: isNumbered ? `${names[at]} (${at + 1})` : names[at]!, rows: own }));
  return students.map((student) => ({ ...student, rivals: students.filter((other) => other !== student) }));
}

/** Groups hand-ins by student, in the order of their names' or IDs' first rows. A row without a name stays alone. */
export const studentsIn = <R extends Row>(rows: readonly R[]): Student<R>[] =>
  groupsOf(rows, (row) => (row.studentId ?? row.name).toLowerCase() || row).flatMap(tellApart);

/** A hand-in without a date counts as the earliest, and one without a confirmed grade as the worst. */
function rankOf(row: Row): number[] {
  const grade = confirmedGrade(row);
  const points = Object.values(grade?.scores ?? {}).reduce((sum, score) => sum + score.points, 0);
  const counts = [grade?.tasks, grade?.answers, grade?.steps].map((score) => score?.passed ?? -1);
  return [Math.round(points * 100), ...counts, row.date ? Date.parse(row.date) : 0, grade?.seconds ?? 0];
}

/** The hand-in with the most points, then tasks solved, questions right and steps passed. Of equals, it's the latest. */
export function bestOf<R extends Row>(rows: readonly R[]): R | undefined {
  const ranked = rows.map((row) => ({ row, rank: rankOf(row) }));
  return ranked.sort((a, b) => a.rank.map((value, at) => b.rank[at]! - value).find(Boolean) ?? 0)[0]?.row;
}

/** The rows of one lesson's table. A hand-in that wasn't graded keeps its own row, because it may be the better one. */
export function countedRows<R extends Row>(rows: readonly R[]): Counted<R>[] {
  const students = new Map(studentsIn(rows.filter(confirmedGrade)).map((student) => [bestOf(student.rows), student]));
  return rows.flatMap((row) => {
    const student = students.get(row);
    return student ? { ...row, name: student.name, student } : confirmedGrade(row) ? [] : row;
  });
}

// The teacher's table for a set of lessons, with one row for each student.
import { groupBy } from '../../../protocol/collections.ts';
import { cleanName, type Lesson, type LessonLanguage } from '../../lesson/logic/index.ts';
import { textOf } from './feedback.ts';
import { type Cell, csvText, dateText, remarksOf, rivalRemarks } from './report.ts';
import { reportTexts } from './report-texts.ts';
import { confirmedGrade, type Grade, type Row, type Score } from './result.ts';
import { isFinished, scoreOf, sumOf } from './score.ts';
import { bestOf, type Student, studentsIn } from './students.ts';

/** The sums over a set. `lessons` counts those whose steps were all passed. */
export type SetScore = Pick<Grade, 'tasks' | 'answers' | 'hints' | 'solutions' | 'seconds'> & {
  readonly lessons: Score;
};

export interface StudentResult<R extends Row = Row> extends Student<R> {
  /** The reported date of the latest hand-in. */
  readonly date: string | undefined;
  readonly sources: readonly string[];
  /** For each lesson of the set, the hand-in that counts. */
  readonly counted: readonly (R | undefined)[];
  /** Undefined if none of the lessons was graded. */
  readonly score: SetScore | undefined;
  readonly remarks: readonly string[];
}

function setScoreOf(lessons: readonly Lesson[], grades: readonly (Grade | undefined)[]): SetScore | undefined {
  if (!grades.some(Boolean)) return undefined;
  const scores = lessons.map((lesson, at) => grades[at] ?? scoreOf(lesson, 0, {}));
  const sum = (key: 'hints' | 'solutions' | 'seconds'): number =>
    grades.reduce((total, grade) => total + (grade?.[key] ?? 0), 0);
  return {
    tasks: sumOf(scores.map(({ tasks }) => tasks)),
    answers: sumOf(scores.map(({ answers }) => answers)),
    lessons: { passed: scores.filter(isFinished).length, total: lessons.length },
    hints: sum('hints'),
    solutions: sum('solutions'),
    seconds: sum('seconds'),
  };
}

/** Says each sentence once, after the numbers of the lessons that it's about. */
function withLessonNumbers(byLesson: readonly (readonly string[])[], language: LessonLanguage): string[] {
  return [...new Set(byLesson.flat())].map((sentence) => {
    const numbers = byLesson.flatMap((sentences, at) => (sentences.includes(sentence) ? at + 1 : []));
    return reportTexts[language].set.about(numbers, sentence);
  });
}

/** Whether a hand-in was made for a set with other lessons. It then doesn't count, even for a lesson that is in both. */
export const isForOtherSet = (lessons: readonly Lesson[], { set }: Row): boolean =>
  lessons.length > 1 &&
  set !== undefined &&
  set.lessons.map((reference) => reference.split('.')[0]).join() !== lessons.map(({ id }) => id).join();

/** Each student's result. A lesson that was handed in more than once counts with its best hand-in. */
export function studentsOf<R extends Row>(
  lessons: readonly Lesson[],
  rows: readonly R[],
  language: LessonLanguage,
): StudentResult<R>[] {
  const { set, problems } = reportTexts[language];
  const isOther = (row: R): boolean => isForOtherSet(lessons, row);
  const others = [...groupBy(rows.filter(isOther), ({ key }) => key).values()];
  const students = [studentsIn(rows.filter((row) => !isOther(row))), ...others.map(studentsIn)].flat();
  const inSets = students.map((one) =>
    one.rows.filter((row) => !isOther(row) && lessons.some(({ id }) => id === row.lesson)),
  );
  const best = inSets.map((own) => lessons.map(({ id }) => bestOf(own.filter(({ lesson }) => lesson === id))));
  const remarks = new Map<R | undefined, readonly string[]>([[undefined, [set.missing]]]);
  for (const [at, lesson] of lessons.entries()) {
    const handedIn = best.flatMap((own) => own[at] ?? []);
    remarksOf(lesson, handedIn, language).forEach((sentences, index) => remarks.set(handedIn[index], sentences));
  }
  return students.map((student, index) => {
    const own = student.rows;
    const counted = best[index]!;
    const inSet = inSets[index]!;
    const handIns = new Set(inSet.map(({ key }) => key)).size;
    const strays = own.flatMap((row) => {
      if (!row.lesson) return row.problem ? problems[row.problem.reason](row.problem.detail ?? '') : [];
      return inSet.includes(row) ? [] : set.other(row.source);
    });
    const byLesson = (inSet.length > 0 ? lessons : []).map((lesson, at) => {
      const ungraded = inSet.filter((row) => row.lesson === lesson.id && row !== counted[at] && !confirmedGrade(row));
      return [...remarks.get(counted[at])!, ...remarksOf(lesson, ungraded, language).flat()];
    });
    return {
      ...student,
      date: inSet
        .flatMap(({ date }) => date ?? [])
        .sort()
        .at(-1),
      sources: [...new Set(own.map(({ source }) => source))],
      counted,
      score: setScoreOf(lessons, counted.map(confirmedGrade)),
      remarks: [
        ...new Set(strays.map(cleanName)),
        ...(handIns > 1 ? [set.several(handIns)] : []),
        ...(new Set(inSet.map(({ browserId }) => browserId)).size > 1 ? [set.browsers] : []),
        ...rivalRemarks(student, language),
        ...withLessonNumbers(byLesson, language),
      ],
    };
  });
}

/** A set's table as CSV, in the form of `csvOf`. Each lesson adds its tasks solved and questions right at the end. */
export function setCsvOf(lessons: readonly Lesson[], rows: readonly Row[], language: LessonLanguage): string {
  const { columns, lessonColumns } = reportTexts[language].set;
  const headings = lessons.flatMap((lesson, at) => {
    const { tasks, answers } = scoreOf(lesson, 0, {});
    return lessonColumns(`${at + 1}. ${textOf(lesson, language).title}`, tasks.total, answers.total);
  });
  const lines = studentsOf(lessons, rows, language).map(({ name, score, date, remarks, sources, counted }): Cell[] => [
    name,
    ...[score?.tasks, score?.answers, score?.lessons].flatMap((one) => [one?.passed, one?.total]),
    score?.hints,
    score?.solutions,
    score && Math.round(score.seconds / 6) / 10,
    date && dateText(date),
    remarks.join(' '),
    sources.join(', '),
    ...counted.map(confirmedGrade).flatMap((grade) => [grade?.tasks.passed, grade?.answers.passed]),
  ]);
  return `\uFEFF${csvText([[...columns, ...headings], ...lines])}`;
}

// The teacher's table for a set of lessons, with one row for each student.
import { cleanName, type Lesson, type LessonLanguage } from '../../lesson/logic/index.ts';
import { type Cell, csvText, dateText, latestOf, remarksOf } from './report.ts';
import { reportTexts } from './report-texts.ts';
import { type Grade, isUnconfirmed, type Row, type Score } from './result.ts';
import { isFull, scoreOf, sumOf } from './score.ts';

/** The sums over a set. `lessons` counts those whose steps were all passed. */
export type SetScore = Pick<Grade, 'tasks' | 'answers' | 'hints' | 'solutions' | 'seconds'> & {
  readonly lessons: Score;
};

export interface StudentResult<R extends Row = Row> {
  readonly name: string;
  /** The reported date of the latest hand-in. */
  readonly date: string | undefined;
  readonly sources: readonly string[];
  /** Everything that was handed in under this name. */
  readonly rows: readonly R[];
  /** For each lesson of the set, the grade of its latest hand-in, if there is one and the replay confirms it. */
  readonly grades: readonly (Grade | undefined)[];
  /** Undefined if none of the lessons was graded. */
  readonly score: SetScore | undefined;
  readonly remarks: readonly string[];
}

function setScoreOf(lessons: readonly Lesson[], grades: StudentResult['grades']): SetScore | undefined {
  if (!grades.some(Boolean)) return undefined;
  const scores = lessons.map((lesson, at) => grades[at] ?? scoreOf(lesson, 0, {}));
  const sum = (key: 'hints' | 'solutions' | 'seconds'): number =>
    grades.reduce((total, grade) => total + (grade?.[key] ?? 0), 0);
  return {
    tasks: sumOf(scores.map(({ tasks }) => tasks)),
    answers: sumOf(scores.map(({ answers }) => answers)),
    lessons: { passed: scores.filter(({ steps }) => isFull(steps)).length, total: lessons.length },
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

/** Groups rows by name, whatever its case, and keeps their order. A row without a name stays alone. */
function byStudent<R extends Row>(rows: readonly R[]): R[][] {
  const groups = new Map<string | R, R[]>();
  for (const row of rows) {
    const key = row.name.toLowerCase() || row;
    groups.set(key, [...(groups.get(key) ?? []), row]);
  }
  return [...groups.values()];
}

/** Each student's result. A lesson that was handed in more than once counts with its latest hand-in. */
export function studentsOf<R extends Row>(
  lessons: readonly Lesson[],
  rows: readonly R[],
  language: LessonLanguage,
): StudentResult<R>[] {
  const { set, problems } = reportTexts[language];
  const students = byStudent(rows);
  const latest = students.map((own) => lessons.map(({ id }) => latestOf(own.filter(({ lesson }) => lesson === id))));
  const remarks = new Map<R | undefined, readonly string[]>([[undefined, [set.missing]]]);
  for (const [at, lesson] of lessons.entries()) {
    const handedIn = latest.flatMap((own) => own[at] ?? []);
    remarksOf(lesson, handedIn, language).forEach((sentences, index) => remarks.set(handedIn[index], sentences));
  }
  return students.map((own, index) => {
    const counted = latest[index]!;
    const grades = counted.map((row) => (row?.grade && !isUnconfirmed(row.grade) ? row.grade : undefined));
    const inSet = own.filter((row) => lessons.some(({ id }) => id === row.lesson));
    const handIns = new Set(inSet.map(({ source, date }) => `${source} ${date}`)).size;
    const strays = own.flatMap((row) => (!inSet.includes(row) && row.problem) || []);
    const byLesson = inSet.length > 0 ? counted.map((row) => remarks.get(row)!) : [];
    return {
      name: own[0]!.name,
      date: latestOf(inSet.filter(({ date }) => date))?.date,
      sources: [...new Set(own.map(({ source }) => source))],
      rows: own,
      grades,
      score: setScoreOf(lessons, grades),
      remarks: [
        ...new Set(strays.map(({ reason, detail = '' }) => cleanName(problems[reason](detail)))),
        ...(handIns > 1 ? [set.several(handIns)] : []),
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
    return lessonColumns(`${at + 1}. ${lesson.text.title}`, tasks.total, answers.total);
  });
  const lines = studentsOf(lessons, rows, language).map(({ name, score, date, remarks, sources, grades }): Cell[] => [
    name,
    ...[score?.tasks, score?.answers, score?.lessons].flatMap((one) => [one?.passed, one?.total]),
    score?.hints,
    score?.solutions,
    score && Math.round(score.seconds / 6) / 10,
    date && dateText(date),
    remarks.join(' '),
    sources.join(', '),
    ...grades.flatMap((grade) => [grade?.tasks.passed, grade?.answers.passed]),
  ]);
  return `\uFEFF${csvText([[...columns, ...headings], ...lines])}`;
}

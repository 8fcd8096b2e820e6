import { feedbackOf } from '../logic/feedback.ts';
import { remarksOf, totalIn } from '../logic/report.ts';
import { isUnconfirmed, type Row, type Score } from '../logic/result.ts';
import { cleanName, type Lesson, type LessonLanguage } from '../../lesson/logic/index.ts';

const HEADINGS = ['NAME', 'STEPS', 'TASKS', 'ANSWERS', 'HINTS', 'SOLUTIONS', 'MINUTES', 'SOURCE'];
/** Characters that take two cells of a terminal. */
const WIDE = /[\p{Script=Hangul}\p{Script=Han}\u3000-\u30ff\uff01-\uff60\p{Emoji_Presentation}]/gu;

const widthOf = (text: string): number => text.replace(WIDE, '--').replace(/\p{M}/gu, '').length;

const scoreText = ({ passed, total }: Score): string => (total === 0 ? '-' : `${passed}/${total}`);

function cellsOf({ name, source, grade }: Row): string[] {
  const results = grade
    ? [
        ...[grade.steps, grade.tasks, grade.answers].map((score) => (isUnconfirmed(grade) ? '?' : scoreText(score))),
        grade.hints,
        grade.solutions,
        Math.round(grade.seconds / 60),
      ]
    : HEADINGS.slice(2).map(() => '-');
  return [name || '(unknown)', ...results, source].map((cell) => cleanName(String(cell)));
}

function gradedCells(lesson: Lesson, row: Row): string[] {
  const total = totalIn(lesson, row);
  return [row.studentId ?? '-', total ? `${total.points}/${total.possible}` : '-'];
}

/** The lines of the table, with each row's notes and failed tests indented below it. They contain no control characters. */
export function tableOf(lesson: Lesson, rows: readonly Row[], language: LessonLanguage): string[] {
  const remarks = [[], ...remarksOf(lesson, rows, language)];
  const feedback = [[], ...rows.map((row) => feedbackOf(lesson, row, language))];
  // In a graded lesson, the ID and the points replace the steps.
  const table = lesson.graded
    ? [
        HEADINGS.toSpliced(1, 1, 'ID', 'POINTS'),
        ...rows.map((row) => cellsOf(row).toSpliced(1, 1, ...gradedCells(lesson, row))),
      ]
    : [HEADINGS, ...rows.map(cellsOf)];
  const widths = table[0]!.map((_, column) => Math.max(...table.map((cells) => widthOf(cells[column]!))));
  return table.flatMap((cells, index) => [
    cells
      .map((cell, column) => cell + ' '.repeat(widths[column]! - widthOf(cell)))
      .join('  ')
      .trimEnd(),
    ...remarks[index]!.map((remark) => `  ! ${remark}`),
    ...feedback[index]!.map((sentence) => `  - ${sentence}`),
  ]);
}

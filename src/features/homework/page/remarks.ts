import { feedbackOf } from '../logic/feedback.ts';
import { remarksOf as sentencesOf } from '../logic/report.ts';
import { isUnconfirmed, type Note, type Row } from '../logic/result.ts';
import type { Counted } from '../logic/students.ts';
import { type LessonText, plainText } from '../../lesson/logic/index.ts';
import { type LoadedLesson, textIn } from '../../lesson/page/index.ts';
import { translate, type Language } from '../../../app/i18n/index.ts';
import type { Tone } from '../../../app/ui/index.ts';

/** One line of a row's result. */
export interface Remark {
  readonly tone: Tone;
  readonly text: string;
}

/** Whether a note ends the count of passed steps. */
const isFailure = (note: Note | undefined): boolean =>
  ['notAllowed', 'notReproduced', 'setupChanged', 'taskNotAllowed'].includes(note?.reason ?? '');

export const stepTitle = ({ steps }: LessonText, index: number): string =>
  plainText(steps[index]?.title ?? []).replace(/\{\{\w+\}\}/g, '…');

/** How far a student got. A problem or a failure speaks for itself. */
function outcomeOf({ grade, problem }: Row, lesson: LoadedLesson, language: Language): Remark[] {
  const t = translate('homework', language);
  if (problem || grade?.notes.some(isFailure)) return [];
  if (!grade) return [{ tone: 'done', text: t('table.waiting') }];
  if (isUnconfirmed(grade)) return [];
  const { passed, total } = grade.steps;
  const wrong = grade.answers.total - grade.answers.passed;
  if (passed === total && (wrong === 0 || grade.scores)) return [{ tone: 'ok', text: t('table.complete') }];
  if (passed === total) return [{ tone: 'wait', text: t('table.someWrong', { count: wrong }) }];
  if (grade.scores) return [{ tone: 'wait', text: t('table.someTasks', { passed, total }) }];
  const title = stepTitle(textIn(lesson, language), passed);
  return [{ tone: 'wait', text: t('table.stopped', { step: passed + 1, title }) }];
}

/** For each row, its outcome and then the sentences that the CSV has too. */
export function remarksOf(lesson: LoadedLesson, rows: readonly Counted[], language: Language): Remark[][] {
  return sentencesOf(lesson, rows, language).map((sentences, index) => {
    const row = rows[index]!;
    const toneOf = (at: number): Tone => (row.problem || isFailure(row.grade?.notes[at]) ? 'bad' : 'done');
    return [
      ...outcomeOf(row, lesson, language),
      ...sentences.map((text, at) => ({ tone: toneOf(at), text })),
      ...feedbackOf(lesson, row, language).map((text) => ({ tone: 'bad' as const, text })),
    ];
  });
}

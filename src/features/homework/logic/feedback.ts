import { withParticles } from '../../../protocol/korean/particles.ts';
import {
  cleanName,
  type Criterion,
  entryOf,
  fill,
  type GradedTask,
  type Lesson,
  type LessonLanguage,
  type LessonText,
  plainText,
  tasksOf,
} from '../../lesson/logic/index.ts';
import { reportTexts } from './report-texts.ts';
import { confirmedScores, type Row } from './result.ts';

function labelOf({ steps }: LessonText, { at, step }: GradedTask, { field, index }: Criterion): string {
  const { tests, labels } = steps[at]!;
  const label = field === 'tests' ? tests[index]?.name : labels[index + (field === 'keep' ? step.check.length : 0)];
  return label ? plainText(label) : `${field}[${index}]`;
}

/**
 * Sentences that name a student's failed conditions and tests, wrong answers and skipped tasks in a graded lesson. They
 * name no other student and no correct answer, so the teacher can pass them on. Tasks count from 1.
 */
export function feedbackOf(lesson: Lesson, { grade }: Row, language: LessonLanguage): string[] {
  const [scores, attempted] = [confirmedScores(grade), grade?.attempted];
  if (!scores || !attempted) return [];
  const texts = reportTexts[language].feedback;
  const text = textOf(lesson, language);
  const tasks = tasksOf(lesson);
  const failures = tasks.flatMap((task, index) => {
    const { id, choices, points } = task.step;
    const [score, values] = [entryOf(scores, id), entryOf(attempted, id)];
    if (!score || !values) return [];
    if (choices) return score.points < points ? texts.wrongAnswer(index + 1) : [];
    const names = score.criteria
      .filter(({ passed }) => !passed)
      .map((one) => `“${fill(labelOf(text, task, one), values)}”${one.field === 'keep' ? texts.required : ''}`);
    return names.length > 0 ? cleanName(withParticles(texts.failed(index + 1, names.join(', ')))) : [];
  });
  const skipped = tasks.flatMap(({ step }, index) => (entryOf(attempted, step.id) ? [] : index + 1));
  return skipped.length > 0 ? [...failures, texts.skipped(skipped)] : failures;
}

/** A lesson's text in the language of the results, if it was read with that translation. */
export const textOf = (
  lesson: Lesson & { readonly translation?: LessonText | undefined },
  language: LessonLanguage,
): LessonText => (lesson.translation?.language === language ? lesson.translation : lesson.text);

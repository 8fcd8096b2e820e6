import { TOUR } from './first-lessons.ts';
import { isTask, type Lesson } from './lesson.ts';

/**
 * Whether a prediction's verdict is shown by itself, before the step that reveals it. Beside a new task, a new question
 * or the summary, it would seem to be about that. The tour ends with its result instead of a summary.
 */
export function hasVerdictFirst({ id, steps }: Pick<Lesson, 'id' | 'steps'>, at: number): boolean {
  const step = steps[at]!;
  const isSummary = at === steps.length - 1 && id !== TOUR;
  return step.reveal !== undefined && (isTask(step) || step.choices !== undefined || isSummary);
}

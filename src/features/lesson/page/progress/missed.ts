// Notes what the learner has missed, so that a review can ask it again.
import { findEntry } from '../course/catalog.ts';
import type { LoadedLesson } from '../course/load.ts';
import { progress, saveProgress } from './progress.ts';

/** Records a first answer. A correct one is stored only if it settles an earlier miss. */
export function recordAttempt(key: string, isCorrect: boolean): void {
  const earlier = progress().getState().review?.[key];
  if (isCorrect && !earlier?.missed) return;
  // The latest record wins a merge, even if another device's clock was ahead.
  const atMs = Math.max(Date.now(), (earlier?.atMs ?? 0) + 1);
  saveProgress({ finished: {}, review: { [key]: { missed: !isCorrect, atMs } } });
}

/**
 * Records the first choice at a question or a prediction that has a correct one. Only built-in lessons are sure to be
 * there for a later review.
 */
export function recordAnswer({ key, steps }: LoadedLesson, at: number, choice: number): void {
  const { id, choices = [] } = steps[at]!;
  if (findEntry(key) && choices.some(({ correct }) => correct))
    recordAttempt(`${key}/${id}`, choices[choice]!.correct === true);
}

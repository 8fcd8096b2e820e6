import { entryOf, isScored, isTask, type Lesson, type Step } from '../../lesson/logic/index.ts';
import type { Grade, Score } from './result.ts';

export type LessonScore = Pick<Grade, 'steps' | 'tasks' | 'answers'>;

/** What a student did in a lesson of which they passed the first `passed` steps. `answers` is by step ID. */
export function scoreOf({ steps }: Lesson, passed: number, answers: Readonly<Record<string, number>>): LessonScore {
  const score = (counts: (step: Step) => boolean, passes: (step: Step, at: number) => boolean): Score => ({
    passed: steps.filter((step, at) => counts(step) && passes(step, at)).length,
    total: steps.filter(counts).length,
  });
  return {
    steps: { passed, total: steps.length - 1 },
    tasks: score(isTask, (_, at) => at < passed),
    answers: score(
      (step) => isScored(step) && step.choices!.some(({ correct }) => correct),
      (step, at) => at <= passed && step.choices![entryOf(answers, step.id) ?? -1]?.correct === true,
    ),
  };
}

export const isFull = ({ passed, total }: Score): boolean => passed === total;

export const sumOf = (scores: readonly Score[]): Score => ({
  passed: scores.reduce((sum, { passed }) => sum + passed, 0),
  total: scores.reduce((sum, { total }) => sum + total, 0),
});

import { entryOf, isScored, isTask, type Lesson, type Step } from '../../lesson/logic/index.ts';
import type { Grade, Score } from './result.ts';

export type LessonScore = Pick<Grade, 'steps' | 'tasks' | 'answers'>;

/** The index of the chosen answer, by step ID. */
type Answers = Readonly<Record<string, number>>;

const isQuestion = (step: Step): boolean => isScored(step) && step.choices!.some(({ correct }) => correct);

/** Undefined if the step has no question that counts, or if it wasn't answered. */
export function isRight(step: Step, answers: Answers): boolean | undefined {
  const choice = isQuestion(step) ? step.choices![entryOf(answers, step.id) ?? -1] : undefined;
  return choice && choice.correct === true;
}

/** What a student did in a lesson of which they passed the first `passed` steps. */
export function scoreOf({ steps }: Lesson, passed: number, answers: Answers): LessonScore {
  const score = (counts: (step: Step) => boolean, passes: (step: Step, at: number) => boolean): Score => ({
    passed: steps.filter((step, at) => counts(step) && passes(step, at)).length,
    total: steps.filter(counts).length,
  });
  return {
    steps: { passed, total: steps.length - 1 },
    tasks: score(isTask, (_, at) => at < passed),
    answers: score(isQuestion, (step, at) => at <= passed && isRight(step, answers) === true),
  };
}

export const isFull = ({ passed, total }: Score): boolean => passed === total;

/** A lesson is finished once its last task is passed, even if the student hasn't gone on to the ending. */
export const isFinished = ({ steps }: LessonScore): boolean => isFull(steps);

export const sumOf = (scores: readonly Score[]): Score => ({
  passed: scores.reduce((sum, { passed }) => sum + passed, 0),
  total: scores.reduce((sum, { total }) => sum + total, 0),
});

import type { JobOutcome } from '../../../session/jobs/runner.ts';
import { type Lesson, tasksOf } from '../../lesson/logic/index.ts';
import type { HandIn } from './hand-in.ts';
import type { Row } from './result.ts';

/** The input of the `grade` job. */
export interface GradeRequest {
  /** The teacher's original as JSON, because a message can't carry the steps' functions. */
  readonly lesson: string;
  readonly handIn: HandIn;
}

/** Pairs a hand-in with its original. One for none of them gets the first, so that its result says so. */
export function gradeRequests(originals: readonly Lesson[]): (handIn: HandIn) => GradeRequest {
  const byId = new Map(originals.map((lesson) => [lesson.id, JSON.stringify(lesson)]));
  return (handIn) => ({ lesson: byId.get(handIn.lesson) ?? byId.get(originals[0]!.id)!, handIn });
}

/** By what factor a hand-in may take longer than usual. Each graded task has a cluster of its own to replay. */
export const effortOf = (lesson: Lesson): number => Math.max(1, Math.ceil(tasksOf(lesson).length / 4));

export type GradeVerdict = Pick<Row, 'grade' | 'problem'>;

export function verdictOf(outcome: JobOutcome<GradeVerdict>): GradeVerdict {
  if ('result' in outcome) return outcome.result;
  const { reason, detail } = outcome;
  return { problem: reason === 'timeout' ? { reason } : { reason, detail } };
}

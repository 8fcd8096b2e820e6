import type { Lesson } from '../../lesson/logic/lesson.ts';
import type { HandIn } from './hand-in.ts';
import type { Row } from './result.ts';

/** Asks a simulation worker that runs no session to grade a hand-in. `lesson` is the teacher's original. */
export interface GradeRequest {
  readonly type: 'grade';
  readonly lesson: Lesson;
  readonly handIn: HandIn;
}

/** `grading` means that the worker has loaded its code and starts the replay. */
export type GradeReply =
  { readonly type: 'grading' } | { readonly type: 'graded'; readonly result: Pick<Row, 'grade' | 'problem'> };

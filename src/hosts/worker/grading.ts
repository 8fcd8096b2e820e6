import type { GradeReply, GradeRequest } from '../../features/homework/logic/messages.ts';
import '../../simulation/cluster/preload.ts';
import { gradeHandIn } from '../../features/homework/logic/grade.ts';

const reply = (message: GradeReply): void => self.postMessage(message);

/** Replays a hand-in and posts its grade. The page ends the worker if that takes too long or throws. */
export function grade({ lesson, handIn }: GradeRequest): void {
  reply({ type: 'grading' });
  reply({ type: 'graded', result: gradeHandIn(lesson, handIn) });
}

import type { Job } from '../../../session/jobs/job.ts';
import '../../../session/preload.ts';
import type { TaskReply, TaskRequest } from './graded/attempt.ts';
import { savedTexts } from './graded/saved-texts.ts';
import { TaskCluster } from './graded/task-cluster.ts';
import type { Lesson } from './lesson.ts';

/** Prepares a graded task, and runs its diagnosis or the work on it. Throws if the task's setup fails. */
export const job: Job<TaskRequest, TaskReply> = ({ lesson, at, work, wants }) => {
  const task = new TaskCluster(JSON.parse(lesson) as Lesson, at);
  if (task.failure) throw new Error(`${task.failure.field}: ${task.failure.found}`);
  if (wants === 'diagnosis') return { start: task.start, diagnosis: task.diagnose() };
  if (!work) return { start: task.start };
  if (wants === 'saved') return { start: task.start, saved: savedTexts(task, work) };
  if (wants === 'review') return { start: task.start, ...task.review(work) };
  task.replay(work);
  return { start: task.start, score: task.score() };
};

import type { Job } from '../../../session/jobs/job.ts';
import { checkLesson } from './check/check.ts';
import { readLesson } from './read.ts';
import type { CheckRequest, Finding } from './review/finding.ts';
import { lessonFor } from './student.ts';

/** Plays a valid lesson as `kubeglass lesson check` does. The progress is the index of the step that is being played. */
export const job: Job<CheckRequest, readonly Finding[], number> = ({ source, student }, report) => {
  const lesson = readLesson(source);
  if (!lesson.ok) throw new Error('the lesson is invalid');
  return checkLesson(student === undefined ? lesson.value : lessonFor(lesson.value, student), () => undefined, report);
};

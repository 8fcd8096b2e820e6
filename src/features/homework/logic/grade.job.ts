import type { Job } from '../../../session/jobs/job.ts';
import '../../../session/preload.ts';
import type { Lesson } from '../../lesson/logic/index.ts';
import { gradeHandIn } from './grade.ts';
import type { GradeRequest, GradeVerdict } from './grade-request.ts';

export const job: Job<GradeRequest, GradeVerdict> = ({ lesson, handIn }) =>
  gradeHandIn(JSON.parse(lesson) as Lesson, handIn);

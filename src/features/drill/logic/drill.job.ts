import type { Job } from '../../../session/jobs/job.ts';
import '../../../session/preload.ts';
import { answerDrill } from './answer.ts';
import type { DrillReply, DrillRequest } from './types.ts';

export const job: Job<DrillRequest, DrillReply> = answerDrill;

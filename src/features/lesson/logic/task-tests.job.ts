import type { Job } from '../../../session/jobs/job.ts';
import '../../../session/preload.ts';
import { Copies } from './task-tests/copies.ts';
import type { TestReply, TestRequest } from './task-tests/result.ts';
import { runTest } from './task-tests/run-test.ts';

/** They stay in the worker from one request to the next. A run without the learner's changes would discard theirs. */
const [copies, unchanged] = [new Copies(), new Copies()];

export const job: Job<TestRequest, TestReply> = (request) => {
  if ('copies' in request) return { isFinished: copies.prepare(request.session, request.copies) };
  const copy = (request.setting.runsToEnd ? unchanged : copies).take(request.session);
  return copy ? { isFinished: true, result: runTest(request.test, copy, request.setting) } : { isFinished: false };
};

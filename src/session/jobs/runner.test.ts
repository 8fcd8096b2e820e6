import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ManualWorker } from '../../../tests/harness/manual-worker.ts';
import { answerJob, type JobFiles, type JobReply } from './job.ts';
import { JobRunner, type RunnerOptions } from './runner.ts';

function setUp(options: Partial<RunnerOptions> = {}) {
  const workers: ManualWorker<string, string, number>[] = [];
  const openWorker = () => workers[workers.push(new ManualWorker()) - 1]!;
  const runner = new JobRunner<string, string, number>('echo', { openWorker, maxWorkers: 2, ...options });
  const events: unknown[] = [];
  const record = (event: unknown): void => void events.push(event);
  return { runner, workers, events, start: (input: string) => runner.start(input, record, record) };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('inputs wait for a free worker, and a worker is reused unless it has crashed', () => {
  const { workers, events, start } = setUp();
  for (const input of ['a', 'b', 'c', 'd']) start(input);
  workers[0]!.send({ type: 'heartbeat' });
  workers[0]!.report(50);
  workers[0]!.finish('A');
  workers[1]!.crash('boom');
  expect(events).toEqual([50, { result: 'A' }, { reason: 'crashed', detail: 'boom' }]);
  expect(workers).toMatchObject([
    { inputs: ['a', 'c'], isEnded: false },
    { inputs: ['b'], isEnded: true },
    { inputs: ['d'], isEnded: false },
  ]);
});

test('canceling ends the worker of a running input, and drops a queued one', () => {
  const { workers, events, start } = setUp({ maxWorkers: 1 });
  const [cancelA, cancelB] = ['a', 'b', 'c'].map(start);
  cancelB!();
  cancelA!();
  workers[0]!.finish('late');
  expect(events).toEqual([]);
  expect(workers).toMatchObject([{ inputs: ['a'], isEnded: true }, { inputs: ['c'] }]);
});

test('loading and running each get the time limit, and closing lifts it', () => {
  const { runner, workers, events, start } = setUp({ timeLimitMs: 1_000 });
  start('slow');
  vi.advanceTimersByTime(900);
  workers[0]!.send({ type: 'job-started' });
  vi.advanceTimersByTime(900);
  expect(events).toEqual([]);
  vi.advanceTimersByTime(100);
  expect([events, workers[0]!.isEnded]).toEqual([[{ reason: 'timeout', detail: '' }], true]);
  start('closed');
  runner.close();
  expect([vi.getTimerCount(), workers[1]!.isEnded]).toEqual([0, true]);
});

test('a custom limit applies only while the job runs', () => {
  const lift = vi.fn();
  const limit = vi.fn((_: () => void) => lift);
  const { workers, events, start } = setUp({ limit });
  start('a');
  expect(limit).not.toHaveBeenCalled();
  workers[0]!.send({ type: 'job-started' });
  limit.mock.calls[0]![0]();
  expect([events, lift.mock.calls.length]).toEqual([[{ reason: 'timeout', detail: '' }], 1]);
});

test('a warmed-up worker gets the first input, unless it failed to load', () => {
  const { runner, workers, events, start } = setUp();
  runner.warmUp();
  workers[0]!.send({ type: 'job-failed', message: 'offline' });
  start('a');
  expect(events).toEqual([]);
  expect(workers).toMatchObject([{ inputs: [], isEnded: true }, { inputs: ['a'] }]);
});

test("a worker that can't be opened fails the input", () => {
  const { events, start } = setUp({ openWorker: () => expect.fail('blocked') });
  start('a');
  expect(events).toEqual([{ reason: 'crashed', detail: expect.stringContaining('blocked') }]);
});

test.each([
  ['double', 2, [{ type: 'job-started' }, { type: 'job-progress', progress: 2 }, { type: 'job-done', result: 4 }]],
  ['double', 'x', [{ type: 'job-started' }, { type: 'job-failed', message: 'not a number' }]],
  ['double', undefined, []],
  ['triple', 2, [{ type: 'job-failed', message: 'there is no job named "triple"' }]],
])('a worker answers the job %s with the input %s', async (name, input, expected) => {
  const files: JobFiles = {
    './math/logic/double.job.ts': async () => ({
      job(value, report) {
        if (typeof value !== 'number') throw new Error('not a number');
        report(value);
        return 2 * value;
      },
    }),
  };
  const replies: JobReply[] = [];
  await answerJob(files, { type: 'job', name, input }, (reply) => replies.push(reply));
  expect(replies).toEqual(expected);
});

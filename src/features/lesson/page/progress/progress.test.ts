import { expect, test } from 'vitest';
import { mergeProgress, progressText, readProgress } from './progress.ts';

const finished = { probes: { right: 1, of: 1 } };
const withAttempt = (missed: boolean, atMs: number) => ({
  finished,
  review: { 'probes/restarted': { missed, atMs } },
});

test('a question that was reviewed stays reviewed when an older copy of the progress is merged', () => {
  const [older, newer] = [progressText(withAttempt(true, 1)), progressText(withAttempt(false, 2))];
  expect(mergeProgress('kubeglass.lessons', older, newer)).toBe(newer);
  expect(mergeProgress('kubeglass.lessons', newer, older)).toBe(newer);
});

test.each([null, 'text', { 'probes/restarted': { missed: true } }])('a review of %j keeps the lessons', (review) => {
  expect(readProgress(JSON.stringify({ version: 1, finished, review }))).toEqual({ finished });
});

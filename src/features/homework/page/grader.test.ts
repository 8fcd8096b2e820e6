import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';
import { ManualWorker } from '../../../../tests/harness/manual-worker.ts';
import { handInLink, handInOf, handInText } from '../logic/hand-in.ts';
import type { GradeRequest, GradeVerdict } from '../logic/grade-request.ts';
import type { Grade } from '../logic/result.ts';
import { Grader } from './grader.ts';

const lesson = lessonFrom(webLesson(['A'], ['B']));
const handInBy = (name: string) =>
  handInOf(lesson, { name, commands: [], nowUs: 1, visits: [], answers: {}, hints: {}, seconds: 1 });

const GRADED: GradeVerdict = { grade: {} as Grade };

function graderOf(...names: string[]) {
  const workers: ManualWorker<GradeRequest, GradeVerdict>[] = [];
  const openWorker = () => workers[workers.push(new ManualWorker()) - 1]!;
  const grader = new Grader({ openWorker, maxWorkers: 2, timeLimitMs: 1_000 });
  for (const name of names) grader.add(`${name}.json`, handInText(handInBy(name)));
  grader.setLessons([lesson]);
  return {
    grader,
    workers,
    of: (name: string) => workers.findLast(({ input }) => input?.handIn.name === name)!,
    results: () => grader.state.getState().entries.map(({ grade, problem }) => (grade ? 'graded' : problem?.reason)),
  };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('a hand-in that hangs or crashes fails alone, and can be tried again', () => {
  const { grader, workers, of, results } = graderOf('hangs', 'crashes', 'a', 'b');
  of('crashes').crash('boom');
  of('a').finish(GRADED);
  of('b').finish(GRADED);
  expect(results()).toEqual([undefined, 'crashed', 'graded', 'graded']);
  vi.advanceTimersByTime(1_000);
  expect(results()).toEqual(['timeout', 'crashed', 'graded', 'graded']);
  expect(workers.map(({ isEnded }) => isEnded)).toEqual([true, true, true]);
  grader.retry();
  of('hangs').finish(GRADED);
  expect(results()).toEqual(['graded', undefined, 'graded', 'graded']);
});

test('Cancel ends the workers and keeps the finished rows, and another original grades everything again', () => {
  const { grader, workers, of, results } = graderOf('a', 'b', 'c');
  of('a').finish(GRADED);
  grader.cancel();
  of('b').finish(GRADED);
  vi.advanceTimersByTime(5_000);
  expect(results()).toEqual(['graded', undefined, undefined]);
  expect(workers.every(({ isEnded }) => isEnded)).toBe(true);
  grader.setLessons([{ ...lesson, id: 'other' }]);
  expect(results()).toEqual([undefined, undefined, undefined]);
  expect(JSON.parse(of('a').input!.lesson).id).toBe('other');
});

test('the same hand-in is added once, as a file or a link, and Clear can be undone', () => {
  const { grader, of, results } = graderOf('a');
  of('a').finish(GRADED);
  const links = `Hi! ${handInLink(handInBy('a'))}\n${handInLink(handInBy('b')).slice(0, 40)}`;
  expect(grader.add('Link', links)).toBe(1);
  expect(results()).toEqual(['graded', 'damaged']);
  const undo = grader.clear();
  expect(results()).toEqual([]);
  undo();
  expect(results()).toEqual(['graded', 'damaged']);
});

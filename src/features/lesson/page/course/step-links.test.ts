import { expect, test } from 'vitest';
import { builtInLesson, lessonFrom, webLesson } from '../../../../../tests/harness/lessons.ts';
import type { LoadedLesson } from './load.ts';
import { linkedStepIndex, stepLinkName } from './step-links.ts';

const watch = builtInLesson('watch');
const opened = (lesson: LoadedLesson, name: string) => lesson.steps[linkedStepIndex(lesson, name) ?? -1]?.id;

test('a number follows its step when steps are inserted or removed before it', () => {
  const inserted = { ...watch, steps: [{ ...watch.steps[0]!, id: 'new' }, ...watch.steps] };
  const removed = { ...watch, steps: watch.steps.slice(1) };
  expect([watch, inserted, removed].map((lesson) => opened(lesson, '3'))).toEqual(['open', 'open', 'open']);
});

test('a removed step leads to its replacement', () => {
  expect(opened(watch, 'components')).toBe('events');
});

test("a lesson file with a built-in lesson's ID has its own numbers", () => {
  const own = { ...watch, key: 'own:watch', steps: watch.steps.slice(1) };
  expect([linkedStepIndex(own, '3'), linkedStepIndex(own, 'components')]).toEqual([2, undefined]);
});

test.each(['', '0', '99', '-1', '1.5', 'missing', 'constructor'])('%j names no step', (name) => {
  expect(linkedStepIndex(watch, name)).toBeUndefined();
});

test('a new link opens its step, also one without an ID or with an ID of digits', () => {
  const lesson = lessonFrom(webLesson(['One', "id: '3'"], ['Two'], ['Three', 'id: last']));
  const names = lesson.steps.map((_, index) => stepLinkName(lesson, index));
  expect(names).toEqual(['1', 'step-2', 'last']);
  expect(names.map((name) => linkedStepIndex(lesson, name))).toEqual([0, 1, 2]);
});

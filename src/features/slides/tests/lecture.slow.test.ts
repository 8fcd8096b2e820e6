import { expect, test } from 'vitest';
import { findEntry } from '../../lesson/page/course/catalog.ts';
import { LECTURE, loadLesson } from '../../lesson/page/course/load.ts';
import { runLessonCommand } from '../../lesson/command/lesson.command.ts';
import { isTask } from '../../lesson/logic/lesson.ts';
import { lecturePath, lessonAt } from '../../../../tests/harness/lessons.ts';

const { steps, text, translation } = lessonAt(lecturePath);

test('the page loads the lecture in both languages, and the course does not list it', async () => {
  const loaded = await loadLesson(LECTURE);
  expect([loaded?.text.title, loaded?.translation?.title]).toEqual(['Kubernetes architecture', '쿠버네티스 아키텍처']);
  expect(findEntry(LECTURE)).toBeUndefined();
});

test('what the slides claim happens in the simulation', () => {
  const lines: string[] = [];
  runLessonCommand(['check', lecturePath], (line) => lines.push(line));
  expect(lines).toEqual([`ok     ${lecturePath}`, expect.stringMatching(/^ +waiting: /), '1 passed, 0 failed']);
});

test('every slide shows its subject, and a clicker is enough to advance', () => {
  expect(steps.filter((step) => isTask(step) || !step.show?.length).map(({ id }) => id)).toEqual([]);
});

test.each([text, translation!])('the timings in the notes cover 45 minutes without a gap ($language)', ({ steps }) => {
  const spans = steps.map(({ notes }) =>
    /^\*\*\D*(\d+)–(\d+)/
      .exec(notes ?? '')!
      .slice(1)
      .map(Number),
  );
  expect([...spans.map(([from]) => from), 45]).toEqual([0, ...spans.map(([, to]) => to)]);
});

test('no position holds most of the correct choices', () => {
  const positions = steps.flatMap(({ choices }) => choices?.findIndex(({ correct }) => correct) ?? []);
  const counts = positions.map((position) => positions.filter((other) => other === position).length);
  expect(Math.max(...counts)).toBeLessThan(positions.length / 2);
});

test('the class answers a question at least every five minutes', () => {
  const asked = text.steps.flatMap(({ notes }, at) => (steps[at]!.choices ? Number(/\d+/.exec(notes!)![0]) : []));
  const gaps = [...asked, 45].map((minute, at) => minute - (asked[at - 1] ?? 0));
  expect(Math.max(...gaps)).toBeLessThanOrEqual(5);
});

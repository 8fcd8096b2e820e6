import { describe, expect, test } from 'vitest';
import { findEntry } from '../../lesson/page/course/catalog.ts';
import { LECTURE, loadLesson, RECAP } from '../../lesson/page/course/load.ts';
import { runLessonCommand } from '../../lesson/command/lesson.command.ts';
import { isTask } from '../../lesson/logic/lesson.ts';
import { sharedFields } from '../logic/read.ts';
import { lecturePath, lessonAt, recapPath } from '../../../../tests/harness/lessons.ts';

// The `untimed` slide belongs to another part of the class.
describe.each([
  {
    key: LECTURE,
    path: lecturePath,
    titles: ['Kubernetes architecture', '쿠버네티스 아키텍처'],
    minutes: 50,
    ends: ['join', 'summary'],
    untimed: 'join',
  },
  {
    key: RECAP,
    path: recapPath,
    titles: ['Recap', '복습'],
    minutes: 10,
    ends: ['predict-crash', 'homework'],
    untimed: 'homework',
  },
])('$key', ({ key, path, titles, minutes, ends, untimed }) => {
  const lesson = lessonAt(path);
  const { steps, text, translation } = lesson;
  const isTimed = (_: unknown, at: number): boolean => steps[at]!.id !== untimed;

  test('the page loads it in both languages, and the course does not list it', async () => {
    const loaded = await loadLesson(key);
    expect([loaded?.text.title, loaded?.translation?.title]).toEqual(titles);
    expect([steps[0]!.id, steps.at(-1)!.id]).toEqual(ends);
    expect(findEntry(key)).toBeUndefined();
  });

  test('what the slides claim happens in the simulation', () => {
    const lines: string[] = [];
    runLessonCommand(['check', path], (line) => lines.push(line));
    expect(lines).toEqual([`ok     ${path}`, expect.stringMatching(/^ +waiting: /), '1 passed, 0 failed']);
  });

  test('every slide shows its subject, and a clicker is enough to advance', () => {
    expect(steps.filter((step) => isTask(step) || !step.show?.length).map(({ id }) => id)).toEqual([]);
  });

  test('a later slide shows the answer to every question, except for the opening poll', () => {
    const asked = steps.filter(({ id, choices }) => choices && id !== 'join').map(({ id }) => id);
    expect(steps.flatMap(({ reveal }) => reveal ?? []).sort()).toEqual(asked.sort());
  });

  test.each([text, translation!])('the timings in the notes cover its length without a gap ($language)', (one) => {
    const spans = one.steps.filter(isTimed).map(({ notes }) =>
      /^\*\*\D*(\d+)–(\d+)/
        .exec(notes ?? '')!
        .slice(1)
        .map(Number),
    );
    expect(lesson.minutes).toBe(minutes);
    expect([...spans.map(([from]) => from), minutes]).toEqual([0, ...spans.map(([, to]) => to)]);
  });

  test('no position holds most of the correct choices', () => {
    const positions = steps
      .filter(isTimed)
      .flatMap(({ choices }) => choices?.findIndex(({ correct }) => correct) ?? []);
    const counts = positions.map((position) => positions.filter((other) => other === position).length);
    // Of four questions with three choices, two have to share a position.
    expect(Math.max(...counts)).toBeLessThan(Math.max(3, positions.length / 2));
  });

  test('the class answers a question at least every five minutes', () => {
    const asked = text.steps.flatMap(({ notes }, at) =>
      steps[at]!.choices && isTimed(notes, at) ? Number(/\d+/.exec(notes!)![0]) : [],
    );
    const gaps = [...asked, minutes].map((minute, at) => minute - (asked[at - 1] ?? 0));
    expect(Math.max(...gaps)).toBeLessThanOrEqual(5);
  });
});

test("the summary has six figures, which fill two pages, and the opening poll doesn't wait for an answer", () => {
  const { steps } = lessonAt(lecturePath);
  expect(steps.filter(({ handout }) => handout)).toHaveLength(6);
  expect(sharedFields(steps[0]!)).toMatchObject({ predict: undefined, choices: expect.any(Array) });
});

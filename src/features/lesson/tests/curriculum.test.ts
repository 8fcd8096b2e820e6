import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { lessonFrom } from '../../../../tests/harness/lessons.ts';
import { totalOf } from '../logic/graded/attempt.ts';
import { tasksOf } from '../logic/graded/tasks.ts';
import { findEntry } from '../page/course/catalog.ts';
import { type LoadedLesson } from '../page/course/load.ts';
import { curricula, lessonsFor, limited } from '../page/exams/curricula.ts';
import { exams } from '../page/exams/exams.ts';
import { examOf, pointsOf } from '../page/graded/attempt-tasks.ts';
import { type Attempt } from '../page/graded/stored-attempt.ts';
import { curriculum as texts } from '../text/en/curriculum.ts';

test('each exam has a curriculum, and its lessons, competencies and limits are all in use', () => {
  expect(exams.map(({ name }) => name)).toEqual(Object.keys(curricula));
  expect(Object.values(lessonsFor).flatMap((ids) => ids.filter((id) => !findEntry(id)))).toEqual([]);
  const listed = Object.values(curricula).flatMap((domains) =>
    Object.values(domains).flatMap((one) => one.competencies),
  );
  expect(new Set(listed)).toEqual(new Set(Object.keys(texts.competencies)));
  expect(limited).toEqual(Object.keys(texts.limits));
});

describe.each(exams)('$id', ({ id, name }) => {
  const lesson = lessonFrom(readFileSync(`lessons/${id}.md`, 'utf8'));
  const steps = tasksOf(lesson).map(({ step }) => step);
  const domains = Object.values(curricula[name]!);
  const competencies = domains.flatMap((domain) => domain.competencies);

  test('has the domains of its curriculum, which add up to 100%', () => {
    expect(Object.keys(lesson.graded!.domains!)).toEqual(Object.keys(curricula[name]!));
    expect(domains.reduce((sum, { percent }) => sum + percent, 0)).toBe(100);
  });

  test('weights its domains like the curriculum, with the Helm task and in an attempt from before it', () => {
    const loaded = { ...lesson, key: id } as LoadedLesson;
    const [earlier, current] = [undefined, pointsOf(loaded)].map((points) =>
      examOf(loaded, { lesson: id, points } as Attempt),
    );
    expect(tasksOf(earlier!).map(({ step }) => step.id)).toEqual(steps.slice(0, 17).map((step) => step.id));
    expect(tasksOf(current!).at(-1)!.step.competencies).toEqual(['helm']);
    for (const exam of [earlier!, current!])
      for (const [domain, { percent }] of Object.entries(curricula[name]!))
        expect(totalOf(exam, () => 0, domain).possible).toBe(percent);
  });

  test('has only tasks that the curriculum page lists, and that name existing lessons', () => {
    const known = new Set<string>(competencies);
    const dangling = steps.flatMap((step) =>
      [
        ...(step.competencies ?? ['no competency']).filter((one) => !known.has(one)),
        ...(step.revisit ?? []).filter((one) => !findEntry(one)),
      ].map((one) => `${step.id}: ${one}`),
    );
    expect(dangling).toEqual([]);
  });

  test("has a lesson or a task for each competency, or else says why it can't be practiced", () => {
    const covered = new Set<string>([...limited, ...steps.flatMap((step) => step.competencies ?? [])]);
    expect(competencies.filter((one) => lessonsFor[one].length === 0 && !covered.has(one))).toEqual([]);
  });
});

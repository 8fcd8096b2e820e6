import { expect, test } from 'vitest';
import { lessonAt, lessonPaths } from '../../../../tests/harness/lessons.ts';
import { graded, Student } from './student.ts';

test.each(lessonPaths)("the solutions of %s pass as homework, in a student's own cluster", (path) => {
  const lesson = lessonAt(path);
  const { grade } = graded(lesson, new Student(lesson, '김민준').solve().handIn());
  expect(grade).toMatchObject({ steps: { passed: lesson.steps.length - 1 }, notes: [] });
});

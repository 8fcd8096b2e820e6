import { expect, test } from 'vitest';
import { gradeHandIn } from '../logic/grade.ts';
import { homeworkOf, solved, taskIds } from './exams.ts';

test.each(taskIds)('%s works as homework by itself', { timeout: 120_000 }, (id) => {
  const homework = homeworkOf([id]);
  expect(gradeHandIn(homework.lesson, solved(homework, '김민준'))).toMatchObject({
    grade: { scores: { [id]: { points: homework.lesson.steps[1]!.points } }, notes: [] },
  });
});

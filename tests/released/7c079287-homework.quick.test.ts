import { expect, test } from 'vitest';
import { readInputs } from '../../src/features/homework/command/inputs.ts';
import { gradeHandIn } from '../../src/features/homework/logic/grade.ts';
import { filesInLink } from '../../src/features/lesson/page/editor/link.ts';
import { lessonFrom } from '../harness/lessons.ts';
import { samplesOf } from './artefacts.ts';

const { released, textOf } = samplesOf('7c079287');
const lesson = lessonFrom(textOf('homework/week3.md'));

const handInsAt = (path: string) =>
  readInputs([released(`homework/${path}`)], [])
    .flatMap(({ read }) => (read.ok ? read.value : []))
    .sort((a, b) => a.studentId!.localeCompare(b.studentId!));

test('the hand-ins keep their points, and the one that was scored during a rollout gets all of its own', () => {
  const points = handInsAt('hand-ins').map((handIn) => {
    const outcome = gradeHandIn(lesson, handIn);
    return [handIn.studentId, outcome.grade && Object.values(outcome.grade.scores!).map((score) => score.points)];
  });
  expect(points).toEqual([
    ['000417', [10, 8, 2]],
    ['0020260042', [6.67, 4, 0]],
    ['S-0099', [10, 0, 2]],
  ]);
});

test('the links hold the same hand-ins and the same lesson', () => {
  expect(handInsAt('hand-in-links.txt')).toEqual(handInsAt('hand-ins'));
  expect(filesInLink(textOf('homework/link.txt').trim().split('#homework=')[1]!)).toMatchObject({
    source: expect.stringContaining('Repair the Service'),
  });
});

test("a copy with another student's name isn't graded", () => {
  expect(gradeHandIn(lesson, handInsAt('edited')[0]!)).toHaveProperty('problem');
});

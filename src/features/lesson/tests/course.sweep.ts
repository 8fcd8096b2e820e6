import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { lessonAt, lessonPaths } from '../../../../tests/harness/lessons.ts';
import { playCarelessly } from '../logic/check/careless-learner.ts';

// The gate plays each lesson with its solutions.
test.each(lessonPaths.map((path) => [basename(path), path]))('%s can be finished after mistakes', (_, path) => {
  expect(playCarelessly(lessonAt(path), 1, () => undefined)).toEqual([]);
});

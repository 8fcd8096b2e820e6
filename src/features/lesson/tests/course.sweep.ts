import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { runLessonCommand } from '../command/lesson.command.ts';
import { lessonPaths } from '../../../../tests/harness/lessons.ts';

test.each(lessonPaths.map((path) => [basename(path), path]))('%s can be finished, also after mistakes', (_, path) => {
  const lines: string[] = [];
  runLessonCommand(['check', '--seed', '1', path], (line) => lines.push(line));
  expect(lines).toEqual([`ok     ${path}`, '1 passed, 0 failed']);
});

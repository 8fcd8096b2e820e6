import { existsSync, readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { isGoal } from '../logic/goal.ts';
import type { Lesson } from '../logic/lesson.ts';
import type { Finding } from '../logic/review/finding.ts';

/** Whether a file is `lessons/CHAPTER/NAME.md` in a checkout of Kubeglass. */
export function isInCourse(path: string): boolean {
  const project = resolve(path, '../../../package.json');
  return (
    basename(resolve(path, '../..')) === 'lessons' &&
    existsSync(project) &&
    /"name":\s*"kubeglass"/.test(readFileSync(project, 'utf8'))
  );
}

/** The optional fields that a lesson of the built-in course must have. */
export const missingSentences = (lesson: Lesson): Finding[] =>
  lesson.steps.flatMap(({ setup, waiting, solved, lineOf }, at) => [
    ...(at > 0 && setup.length > 0 && !waiting
      ? [{ line: lineOf('setup'), message: 'waiting: say what the setup does, in one sentence' }]
      : []),
    ...(isGoal(lesson, at) && !solved
      ? [{ line: lineOf(''), message: 'solved: say why a solution works, in one sentence' }]
      : []),
  ]);

import { globSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runLessonCommand } from '../command/lesson.command.ts';

/** Every file of the course, as `lesson check lessons` finds them, and the answers' scenarios. */
export const courseFiles = globSync(['lessons/**/*.md', 'answers/scenarios/*.md'], { exclude: ['**/README.md'] })
  .map((path) => path.replaceAll('\\', '/'))
  .sort();

/** Declares a test for each file, which runs `kubeglass lesson check`. Shows any warning and waiting time. */
export function playFiles(files: readonly string[], ...flags: string[]): void {
  for (const file of files)
    test(file, () => {
      const lines: string[] = [];
      const exitCode = runLessonCommand(['check', ...flags, file], (line) => lines.push(line));
      expect(exitCode, lines.join('\n')).toBe(0);
      // A passing test's console is hidden. The last line has only the totals.
      if (lines.length > 2) process.stdout.write(`${lines.slice(0, -1).join('\n')}\n`);
    });
}

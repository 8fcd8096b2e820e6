import type { LessonFiles } from '../../lesson/page/editor/index.ts';
import { openHomework } from './open.ts';
import { chooseOriginal } from './original.ts';
import { grader } from './page-grader.ts';

/** Opens the teacher's dialog with this lesson, which must be valid. */
export function handOut(files: LessonFiles): void {
  chooseOriginal(files);
  openHomework({ view: 'handOut' });
}

/** Adds the hand-ins in a text to the teacher's table, and shows it. `source` says where the text is from. */
export function gradeText(source: string, text: string): void {
  grader.add(source, text);
  openHomework({ view: 'grade' });
}

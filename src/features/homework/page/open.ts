import { createStore } from 'zustand/vanilla';
import type { Work } from '../logic/hand-in.ts';
import type { Violation } from '../logic/means.ts';
import type { LoadedLesson } from '../../lesson/page/course/load.ts';
import { setPage } from '../../../app/state/index.ts';
import type { LessonFiles } from '../../lesson/page/editor/drafts.ts';

/** What the homework dialog shows. The first two views are the teacher's tabs, and the others are the student's. */
type HomeworkView =
  | { readonly view: 'handOut' | 'grade' }
  | { readonly view: 'start'; readonly lesson: LoadedLesson; readonly files: LessonFiles }
  | {
      readonly view: 'handIn';
      readonly lesson: LoadedLesson;
      readonly work: Work;
      readonly violation: Violation | undefined;
    };

export const homeworkView = createStore<HomeworkView>()(() => ({ view: 'handOut' }));

export function openHomework(view: HomeworkView): void {
  homeworkView.setState(view, true);
  setPage({ dialog: 'homework' });
}

/** Opens the teacher's dialog at the tab that it showed last. */
export const openTeacherDialog = (): void =>
  openHomework({ view: homeworkView.getState().view === 'grade' ? 'grade' : 'handOut' });

/** Opens the teacher's dialog with this lesson, which must be valid. */
export async function handOut(files: LessonFiles): Promise<void> {
  (await import('./original.ts')).chooseOriginal(files);
  openHomework({ view: 'handOut' });
}

/** Adds the hand-ins in a text to the teacher's table, and shows it. `source` says where the text is from. */
export async function gradeText(source: string, text: string): Promise<void> {
  (await import('./page-grader.ts')).grader.add(source, text);
  openHomework({ view: 'grade' });
}

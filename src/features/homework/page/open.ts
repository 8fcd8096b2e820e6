import { createStore } from 'zustand/vanilla';
import type { Work } from '../logic/hand-in.ts';
import type { Violation } from '../logic/means.ts';
import type { LoadedLesson } from '../../lesson/page/index.ts';
import { navigate } from '../../../app/state/index.ts';
import type { LessonFiles } from '../../lesson/page/editor/index.ts';

/** What the homework dialog shows. `start` and `handIn` are the student's views, and the others the teacher's. */
type HomeworkView =
  | { readonly view: 'handOut' | 'grade' }
  | { readonly view: 'tasks' }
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
  navigate({ dialog: 'homework' });
}

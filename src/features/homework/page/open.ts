import { createStore } from 'zustand/vanilla';
import type { Work } from '../logic/hand-in.ts';
import type { Violation } from '../logic/means.ts';
import type { LoadedLesson } from '../../lesson/page/index.ts';
import { replaceAddress } from '../../../app/shell/history/address.ts';
import { navigate, store } from '../../../app/state/index.ts';
import type { Assigned } from './assigned.ts';

/** What the homework dialog shows. The first three views are the teacher's, and the others the student's. */
type HomeworkView =
  | { readonly view: 'handOut' | 'grade' }
  | { readonly view: 'tasks' }
  | { readonly view: 'start'; readonly assigned: Assigned }
  | { readonly view: 'set' | 'setHandIn'; readonly assigned: Assigned; readonly name: string }
  | {
      readonly view: 'handIn';
      readonly lesson: LoadedLesson;
      readonly work: Work;
      readonly violation: Violation | undefined;
    };

export const homeworkView = createStore<HomeworkView>()(() => ({ view: 'handOut' }));

/** Counts the times that the teacher was shown a link or file to hand out. */
export const handOuts = createStore(() => 0);

export function openHomework(view: HomeworkView): void {
  homeworkView.setState(view, true);
  navigate({ dialog: 'homework' });
}

/** Takes a homework link out of the URL. It stays there while the student is asked for their name, in case they reload. */
export function removeHomeworkLink(): void {
  if (location.hash.includes('homework=') && !store().options.embedded)
    replaceAddress(location.pathname + location.search);
}

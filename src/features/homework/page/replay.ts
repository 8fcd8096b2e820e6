import { createStore } from 'zustand/vanilla';
import { replayOf } from '../logic/hand-in.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import type { LoadedLesson } from '../../lesson/page/course/load.ts';
import { setPage, store } from '../../../app/state/index.ts';
import { startLessonOnArrival } from '../../../app/shell/links/arrival.ts';
import type { Entry } from './grader.ts';

export interface Replayed {
  readonly lesson: LoadedLesson;
  readonly entry: Entry;
  readonly session: SessionFile;
}

/** The hand-in whose replay was opened last. */
export const replayed = createStore<Replayed | undefined>()(() => undefined);

/** Shows a graded hand-in on the stage, in the cluster of the teacher's original. */
export function openReplay(lesson: LoadedLesson, entry: Entry): void {
  const session = replayOf(lesson, entry.handIn!);
  const before = store().playback.getState().topology;
  setPage({ dialog: null, lesson: null });
  replayed.setState({ lesson, entry, session }, true);
  store().start(session, 'lesson');
  startLessonOnArrival(`hand-in:${entry.id}`, before);
}

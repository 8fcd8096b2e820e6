import { replayOf } from '../logic/hand-in.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import type { LoadedLesson } from '../../lesson/page/course/load.ts';
import { setPage, store } from '../../../app/state/index.ts';
import type { Entry } from './grader.ts';
import { enterActivity } from '../../../app/state/activity-switch.ts';

export interface Replayed {
  readonly lesson: LoadedLesson;
  readonly entry: Entry;
  readonly session: SessionFile;
}

declare module '../../../app/state/activity.ts' {
  interface ActivityKinds {
    /** A teacher watches the replay of a student's hand-in. */
    'hand-in': { readonly lesson: string; readonly replayed: Replayed };
  }
}

/** The ID of the hand-in whose replay was opened last. */
export let lastReplayedId: Entry['id'] | undefined;

/** Shows a graded hand-in on the stage, in the cluster of the teacher's original. */
export function openReplay(lesson: LoadedLesson, entry: Entry): void {
  const session = replayOf(lesson, entry.handIn!);
  const replayed = { lesson, entry, session };
  lastReplayedId = entry.id;
  store().activity.endLesson();
  setPage({ dialog: null, mode: 'stage' });
  void enterActivity(store(), { kind: 'hand-in', lesson: `hand-in:${entry.id}`, replayed }, session, { paused: true });
}

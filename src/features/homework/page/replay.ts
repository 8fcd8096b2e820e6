import { translate } from '../../../app/i18n/index.ts';
import { tasksOf } from '../../lesson/logic/index.ts';
import { openReview } from '../../lesson/page/graded/index.ts';
import { lessonOf, replayOf } from '../logic/hand-in.ts';
import { noteText } from '../logic/report.ts';
import { openHomework } from './open.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import type { LoadedLesson } from '../../lesson/page/index.ts';
import { navigate, store } from '../../../app/state/index.ts';
import type { Entry } from './grader.ts';
import { enterActivity } from '../../../app/state/activities/activity-switch.ts';

export interface Replayed {
  readonly lesson: LoadedLesson;
  readonly entry: Entry;
  readonly session: SessionFile;
}

declare module '../../../app/state/activities/activity.ts' {
  interface ActivityKinds {
    /** A teacher watches the replay of a student's hand-in. */
    'hand-in': { readonly lesson: string; readonly replayed: Replayed };
  }
}

/** The ID of the hand-in whose replay was opened last. */
export let lastReplayedId: Entry['id'] | undefined;

function reviewTasks(original: LoadedLesson, { name, studentId = '', handIn, grade }: Entry): void {
  const tasks = tasksOf(original);
  const { language } = store().settings.getState();
  const remarks = grade!.notes.flatMap((note) =>
    note.step === undefined ? [] : [[tasks[note.step]!.step.id, noteText(note, language)] as const],
  );
  const reviewed = {
    lesson: { ...original, ...lessonOf(original, handIn!) },
    student: { name, id: studentId },
    work: handIn!.tasks ?? {},
    answers: handIn!.answers,
    scores: grade!.scores!,
    remarks: Object.fromEntries(remarks),
    back: { label: () => translate('homework')('replay.table'), run: () => openHomework({ view: 'grade' }) },
  };
  void openReview(reviewed, tasks[0]!);
}

/** Shows a graded hand-in on the stage, in the cluster of the teacher's original. */
export function openReplay(lesson: LoadedLesson, entry: Entry): void {
  lastReplayedId = entry.id;
  if (lesson.graded) return reviewTasks(lesson, entry);
  const session = replayOf(lesson, entry.handIn!);
  const replayed = { lesson, entry, session };
  store().activity.endLesson();
  navigate({ dialog: null, mode: 'stage' });
  void enterActivity(store(), { kind: 'hand-in', lesson: `hand-in:${entry.id}`, replayed }, session, { paused: true });
}

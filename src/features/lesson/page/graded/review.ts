import { formatSpan, translate } from '../../../../app/i18n/index.ts';
import { enterActivity } from '../../../../app/state/activity-switch.ts';
import { setPage, store } from '../../../../app/state/index.ts';
import type { SessionFile } from '../../../../protocol/index.ts';
import { entryOf, sessionAfter, type TaskStart } from '../../logic/graded/attempt.ts';
import type { GradedTask } from '../../logic/graded/tasks.ts';
import type { LoadedLesson } from '../course/load.ts';
import { tell } from './open.ts';
import type { Attempt } from './stored-attempt.ts';
import { TaskJobs } from './task-jobs.ts';

/** Scored work: the user's own, or a student's hand-in. */
export interface Reviewed extends Pick<Attempt, 'work' | 'answers' | 'scores' | 'student' | 'taskSeconds'> {
  /** With the seed that the work was done with. */
  readonly lesson: LoadedLesson;
  /** The way back to the scores. */
  readonly back: { readonly label: () => string; readonly run: () => void };
  /** Why tasks earned nothing although their tests may pass, by ID. */
  readonly remarks?: Readonly<Record<string, string>>;
}

export interface Review {
  readonly reviewed: Reviewed;
  readonly task: GradedTask;
  readonly start: TaskStart;
  readonly session: SessionFile;
}

declare module '../../../../app/state/activity.ts' {
  interface ActivityKinds {
    /** The stage replays the work on a graded task. */
    'task-review': { readonly lesson: string; readonly review: Review };
  }
}

/** The time spent on a task, as text. Where it wasn't recorded, it's how long the task's cluster ran. */
export function timeOn(
  { step }: GradedTask,
  { taskSeconds, work }: Pick<Attempt, 'taskSeconds' | 'work'>,
): string | undefined {
  const { startUs = 0, endUs = 0 } = entryOf(work, step.id) ?? {};
  const seconds = Math.round(entryOf(taskSeconds ?? {}, step.id) ?? (endUs - startUs) / 1_000_000);
  return seconds > 0 ? formatSpan(seconds * 1_000_000) : undefined;
}

/** The time after the last command in which the replay shows its effects. */
const TAIL_US = 20_000_000;

let preparing: TaskJobs | undefined;

/** Shows a task's replay on the stage, and its model answer in the guide. `onReady` is called just before. */
export async function openReview(reviewed: Reviewed, task: GradedTask, onReady?: () => void): Promise<void> {
  const notices = store().notices.getState();
  const message = translate('graded')('preparing');
  const notice = notices.tell({ tone: 'info', key: 'refused', params: { message }, stays: true });
  setPage({ dialog: null });
  preparing?.close();
  const jobs = (preparing = new TaskJobs(reviewed.lesson));
  const start = await jobs.start(task.at).catch((error: Error) => error);
  jobs.close();
  notices.dismiss(notice);
  if (start instanceof Error) return tell(`${translate('graded')('notPrepared')} ${start.message}`, { tone: 'error' });
  const after = sessionAfter(start, entryOf(reviewed.work, task.step.id));
  const session = { ...after, playheadUs: Math.max(after.playheadUs, (after.commands.at(-1)?.atUs ?? 0) + TAIL_US) };
  const review = { reviewed, task, start, session };
  const activity = { kind: 'task-review', lesson: `task-review:${task.step.id}`, review } as const;
  onReady?.();
  setPage({ mode: 'stage' });
  if (await enterActivity(store(), activity, session, { paused: true })) hideSetup(start.session.playheadUs);
}

/** The stage and the timeline would show the commands that prepared the task as the student's own. */
function hideSetup(startUs: number): void {
  const { marks, playback } = store();
  const kept = marks.about('').filter(({ kind, atUs }) => kind !== 'command' || atUs >= startUs);
  marks.clear();
  marks.take(kept);
  playback.setState(({ bookmarks }) => ({ bookmarks: bookmarks.filter(({ atUs }) => atUs >= startUs) }));
}

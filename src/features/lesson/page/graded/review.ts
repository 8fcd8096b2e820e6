import { formatSpan, translate } from '../../../../app/i18n/index.ts';
import { enterOpenCluster } from '../../../../app/state/activities/activity-switch.ts';
import { navigate, store } from '../../../../app/state/index.ts';
import { startSession, whenLoaded } from '../../../../app/state/time/waiting.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { entryOf, sessionAfter, type ScoringRun, type TaskScore, type TaskStart } from '../../logic/graded/attempt.ts';
import type { GradedTask } from '../../logic/graded/tasks.ts';
import type { LoadedLesson } from '../course/load.ts';
import { tell } from './open.ts';
import type { Attempt } from './stored-attempt.ts';
import { TaskJobs } from './task-jobs.ts';
import { showOpening } from './useReviewStage.ts';

/** Scored work: the user's own, or a student's hand-in. */
export interface Reviewed extends Pick<Attempt, 'work' | 'answers' | 'scores' | 'student' | 'taskSeconds'> {
  /** With the seed that the work was done with. */
  readonly lesson: LoadedLesson;
  /** The way back to the scores. */
  readonly back: { readonly label: () => string; readonly run: () => void };
  /** Why tasks earned nothing although their tests may pass, by ID. */
  readonly remarks?: Readonly<Record<string, string>>;
}

export interface Review extends ScoringRun {
  readonly reviewed: Reviewed;
  readonly task: GradedTask;
  readonly start: TaskStart;
  readonly score: TaskScore | undefined;
}

declare module '../../../../app/state/activities/activity.ts' {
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
  const seconds = Math.round(entryOf(taskSeconds ?? {}, step.id) ?? (endUs - startUs) / SECOND_US);
  return seconds > 0 ? formatSpan(seconds * SECOND_US) : undefined;
}

/** The time after the last command in which the replay shows its effects. */
const TAIL_US = 20_000_000;

let preparing: TaskJobs | undefined;

const verdictsOf = (score?: TaskScore): string => String(score?.criteria.map(({ passed }) => passed));

/** Runs the tests again, to be watched. The recorded points always stand, so a run that ends differently isn't shown. */
async function prepare(jobs: TaskJobs, reviewed: Reviewed, task: GradedTask): Promise<Review> {
  const [work, score] = [entryOf(reviewed.work, task.step.id), entryOf(reviewed.scores, task.step.id)];
  const again = score?.criteria.length ? await jobs.details(task.at, 'review', work).catch(() => undefined) : undefined;
  const start = again?.start ?? (await jobs.start(task.at));
  if (again?.run && verdictsOf(again.score) === verdictsOf(score))
    return { reviewed, task, start, ...again.run, score: { ...again.score!, points: score!.points } };
  const after = sessionAfter(start, work);
  const endUs = Math.max(after.playheadUs, (after.commands.at(-1)?.atUs ?? 0) + TAIL_US);
  return { reviewed, task, start, score, session: { ...after, playheadUs: endUs }, endUs, tests: [], grants: [] };
}

/** Shows a task's replay on the stage, and its model answer in the guide. `onReady` is called just before. */
export async function openReview(reviewed: Reviewed, task: GradedTask, onReady?: () => void): Promise<void> {
  const notices = store().notices.getState();
  const message = translate('graded')('preparing');
  const notice = notices.tell({ tone: 'info', key: 'refused', params: { message }, stays: true });
  navigate({ dialog: null });
  preparing?.close();
  const jobs = (preparing = new TaskJobs(reviewed.lesson));
  const review = await prepare(jobs, reviewed, task).catch((error: Error) => error);
  jobs.close();
  // Until the task's cluster has loaded, the stage still has the previous one.
  const hasStarted =
    !(review instanceof Error) && (await startSession(store(), review.session, { origin: 'lesson', paused: true }));
  if (hasStarted) await whenLoaded(store());
  notices.dismiss(notice);
  if (review instanceof Error)
    return tell(`${translate('graded')('notPrepared')} ${review.message}`, { tone: 'error' });
  if (!hasStarted || preparing !== jobs || store().session.file.seed !== review.session.seed) return;
  onReady?.();
  navigate({ mode: 'stage' });
  enterOpenCluster(store(), { kind: 'task-review', lesson: `task-review:${task.step.id}`, review });
  hideSetup(review.start.session.playheadUs, review.endUs);
  // The guide may still be loading.
  showOpening(review);
}

/** The stage and the timeline would show the commands that prepared the task as the student's own. */
function hideSetup(startUs: number, endUs: number): void {
  const { marks, playback } = store();
  const kept = marks.about('').filter(({ kind, atUs }) => kind !== 'command' || atUs >= startUs);
  marks.clear();
  marks.take(kept);
  playback.setState(({ bookmarks }) => ({
    bookmarks: bookmarks.filter(({ atUs }) => atUs >= startUs && atUs <= endUs),
  }));
}

import { navigate, SCRIPTED, store, type Activity } from '../../../../app/state/index.ts';
import { markTried } from '../../../../app/state/storage/tried.ts';
import { CAPSTONE } from '../../logic/first-lessons.ts';

declare module '../../../../app/state/activities/activity.ts' {
  interface ActivityKinds {
    /** The lesson's player starts the cluster, and ends the activity when another cluster replaces it. */
    lesson: {
      /** The ID of a built-in lesson, or the key of an own one. */
      readonly lesson: string;
      /** Whether the lesson comes from a file, a link or the editor. */
      readonly isOwn: boolean;
    };
    /** A lesson that records a student's work, so that they can hand it in. */
    homework: { readonly lesson: string };
  }
}

/** Interprets a lesson's key. Keys are stored in the browser, so their prefixes can't change. */
const lessonActivity = (lesson: string): Activity =>
  lesson.startsWith('homework:')
    ? { kind: 'homework', lesson }
    : { kind: 'lesson', lesson, isOwn: lesson.startsWith('own:') };

/** Opens a lesson in the guide. Null closes the lesson and leaves its cluster open. */
export function enterLesson(key: string | null, page = store()): void {
  if (key === null) return page.activity.endLesson();
  if (key === CAPSTONE || key.startsWith('outage-')) markTried(page, [key === CAPSTONE ? 'capstone' : 'outage']);
  page.activity.enter({ activity: lessonActivity(key) });
}

/** Opens a lesson, with the stage beside it. */
export function showLesson(key: string): void {
  enterLesson(key);
  navigate({ mode: 'stage' }, SCRIPTED);
}

// A link to a goal opens its lesson with the earlier steps already played.
import type { Visit } from '../logic/playthrough.ts';
import type { LoadedLesson } from './course/load.ts';
import type { LessonPlace } from './place.ts';

let linked: LessonPlace | undefined;

/** Has the lesson's next player start after these steps, in the cluster that is open by then. */
export function startAtGoal({ key, session, revision }: LoadedLesson, visits: readonly Visit[]): void {
  linked = { lesson: key, seed: session.seed, revision, visits, answers: {} };
}

export function takeLinkedGoal(): LessonPlace | undefined {
  const place = linked;
  linked = undefined;
  return place;
}

// A link to a goal opens its lesson with the earlier steps already played.
import type { Visit } from '../../logic/playthrough.ts';
import type { LoadedLesson } from '../course/load.ts';
import { placeOf, type LessonPlace } from '../progress/place.ts';

let linked: LessonPlace | undefined;

/** Has the lesson's next player start after these steps, in the cluster that is open by then. */
export function startAtGoal(lesson: LoadedLesson, visits: readonly Visit[]): void {
  linked = placeOf(lesson, visits, {});
}

export function takeLinkedGoal(): LessonPlace | undefined {
  const place = linked;
  linked = undefined;
  return place;
}

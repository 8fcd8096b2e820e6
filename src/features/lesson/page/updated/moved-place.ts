import type { LoadedLesson } from '../course/load.ts';
import { releasedLesson } from '../course/released-places.ts';
import { currentStepIndex } from '../course/step-links.ts';
import type { LessonPlace } from '../progress/place.ts';
import { questionHash } from '../progress/question-hash.ts';

/** A step without an ID gets one from its position, which may be another step's by now. */
const isPosition = (id: string): boolean => /^step-\d+$/.test(id);

/**
 * Where a place from another revision is in this one, and which of its answers still mean the same. If its step is
 * unknown, that's at the question that was answered last, or else at the start.
 */
export function movedPlace(lesson: LoadedLesson, place: LessonPlace): { index: number } & Pick<LessonPlace, 'answers'> {
  const { key, steps } = lesson;
  const released = releasedLesson(key);
  const known = released?.revision === place.revision ? released : undefined;
  const { step = known?.steps[place.visits.length - 1], questions = known?.questions ?? [] } = place;
  const ids = [...Object.keys(place.answers), step ?? ''].filter((id) => !isPosition(id));
  const found = ids.flatMap((id) => currentStepIndex(lesson, id) ?? []).at(-1) ?? 0;
  // The last step would mark the lesson as finished.
  const index = step === steps.at(-1)!.id ? found : Math.max(0, Math.min(found, steps.length - 2));
  const same = steps.filter(({ id }, at) => id in place.answers && questions.includes(questionHash(lesson, at)));
  return { index, answers: Object.fromEntries(same.map(({ id }) => [id, place.answers[id]!])) };
}

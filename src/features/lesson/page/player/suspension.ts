// An error in the guide removes a lesson's player, but the learner hasn't left the lesson.
import type { Store } from '../../../../app/state/index.ts';
import type { LessonPlace } from '../progress/place.ts';

const suspended = new WeakMap<Store, { readonly place: LessonPlace; readonly stop: () => void }>();

/** Holds a place for the lesson's next player. Calls `onLeft` instead if the learner leaves the lesson first. */
export function suspend(store: Store, place: LessonPlace, onLeft: () => void): void {
  const { entry, state } = store.activity;
  const stop = state.subscribe(() => {
    if (store.activity.entry === entry) return;
    takeSuspended(store);
    onLeft();
  });
  suspended.set(store, { place, stop });
}

/** Returns the place that is held, once. */
export function takeSuspended(store: Store): LessonPlace | undefined {
  const held = suspended.get(store);
  suspended.delete(store);
  held?.stop();
  return held?.place;
}

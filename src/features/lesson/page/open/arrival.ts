import type { Topology } from '../../../../protocol/index.ts';
import { whenThere } from '../../../../app/shell/links/arrival.ts';
import { store } from '../../../../app/state/index.ts';
import { showLesson } from './activity.ts';

/** Starts a lesson once a cluster other than `before` has loaded. */
export function startLessonOnArrival(lesson: string, before: Topology | null): void {
  whenThere(before, () => {
    // Pause so that the lesson starts from the cluster's current state. The lesson resumes the clock itself.
    store().clock({ type: 'pause' });
    showLesson(lesson);
  });
}

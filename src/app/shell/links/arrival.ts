import type { Topology } from '../../../protocol/index.ts';
import { findEntry } from '../../../features/lesson/page/course/catalog.ts';
import { store, type PlaybackState } from '../../state/index.ts';
import { readyStories } from '../../../features/story/page/ready.ts';
import { openWhenLoaded } from '../../../features/story/page/start-ready.ts';
import { decoded, type Asked } from '../../state/session/link-request.ts';
import { showLesson } from '../../../features/lesson/page/activity.ts';
import { isLoaded } from '../../state/waiting.ts';

/**
 * Handles the rest of a link once its session has loaded: starts the lesson or story, or shows a slide or a point in
 * time. `before` is the cluster that was loaded when the link was opened.
 */
export function arrive({ opens, at, slide }: Asked, before: Topology | null): void {
  if (at !== undefined && typeof at !== 'number')
    store().tell({ tone: 'error', key: 'link-moment', params: { name: at.unreadable } });
  const [, what, name = ''] = /^#(\w+)=(.*)$/.exec(opens) ?? [];
  const other = opens === '' ? undefined : before;
  if (slide !== undefined || what === 'slides' || what === 'step') {
    // Without the player, the end of the session would be on screen for a moment.
    void store().deck.load();
    return whenThere(other, () => void store().deck.show((slide ?? 1) - 1));
  }
  if (typeof at === 'number') return whenThere(other, () => look(at));
  const story = what === 'story' && readyStories.find(({ id }) => id === decoded(name));
  const lesson = what === 'lesson' && findEntry(decoded(name));
  if (story) openWhenLoaded(story);
  if (lesson) startLessonOnArrival(lesson.id, before);
}

/** Starts a lesson once a cluster other than `before` has loaded. */
export function startLessonOnArrival(lesson: string, before: Topology | null): void {
  whenThere(before, () => {
    // Pause so that the lesson starts from the cluster's current state. The lesson resumes the clock itself.
    store().clock({ type: 'pause' });
    showLesson(lesson);
  });
}

/** Calls back once a cluster other than `before` has loaded. */
function whenThere(before: Topology | null | undefined, callback: () => void): void {
  const { playback } = store();
  const isThere = ({ topology }: PlaybackState): boolean => topology !== before && isLoaded(store());
  if (isThere(playback.getState())) return callback();
  const stop = playback.subscribe((state) => {
    if (!isThere(state)) return;
    stop();
    // Run after the frame has been processed and before it's painted.
    queueMicrotask(callback);
  });
}

/** Goes to a time. Replays the session if that time is no longer in memory, and runs forward if it's in the future. */
function look(us: number): void {
  const { playback, futures, session } = store();
  const { nowUs, earliestUs } = playback.getState();
  if (us > nowUs) return store().clock({ type: 'advance', toUs: us });
  if (us < earliestUs && !session.isServed) return void futures.replayTo(us);
  store().seek(us);
}

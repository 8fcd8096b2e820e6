// Where the learner stopped in each unfinished lesson, with the commands that bring its cluster back.
import { kept, type Store } from '../../../../app/state/index.ts';
import { foundSaved } from '../../../../app/state/session/found.ts';
import { StorageWarning } from '../../../../app/state/storage/storage-warning.ts';
import { StoredWork } from '../../../../app/state/storage/stored-work.ts';
import { startSession, whenLoaded } from '../../../../app/state/time/waiting.ts';
import { lazyModule } from '../../../../app/ui/lazy.tsx';
import { TOUR } from '../../logic/first-lessons.ts';
import type { LoadedLesson } from '../course/load.ts';
import { findOwnLesson } from '../course/own-lessons.ts';
import { wasPlayed } from '../editor/played.ts';
import type { LessonPlace } from './place.ts';
import type { Player } from '../player/player.ts';
import { isFurther, unfinishedAt, unfinishedKey, type Unfinished } from './stored-unfinished.ts';

const earlierClusters = lazyModule(() => import('../updated/earlier-cluster.ts'));

/** The tour, an embedded lesson and an author's trial always start from the beginning. Homework has its own storage. */
const continues = ({ options }: Store, { key, assignment }: LoadedLesson): boolean =>
  key !== TOUR && !options.embedded && !wasPlayed(key) && !assignment;

export function findUnfinished(store: Store, lesson: LoadedLesson): Unfinished | undefined {
  const key = unfinishedKey(lesson.key);
  const unfinished = continues(store, lesson) ? unfinishedAt(key, kept(key)) : undefined;
  // An own lesson gets a new key each time it's opened.
  return unfinished && { ...unfinished, lesson: lesson.key };
}

/** Whether the learner has left the first step, or given a command in the open cluster. */
export const isBegun = (store: Store, { session, steps }: LoadedLesson, place: LessonPlace | undefined): boolean =>
  (place?.visits.length ?? 0) > 1 ||
  store.session.file.commands.length > session.commands.length + steps[0]!.setup.length;

/**
 * Stores the place after each step and command, unless another tab or a restore has stored one that is further.
 * After a link to a goal, a place that was further stays too. Returns a function that stores it once more and stops.
 */
export function recordUnfinished(store: Store, player: Player, isLinked: boolean): () => void {
  const { lesson, state } = player;
  const key = unfinishedKey(lesson.key);
  const files = findOwnLesson(lesson.key);
  const own = files && { ...files, title: lesson.text.title };
  const warning = new StorageWarning((notice) => store.tell(notice));
  const earlier = isLinked ? findUnfinished(store, lesson) : undefined;
  const total = lesson.text.steps.filter(({ title }) => title.length > 0).length;
  let isLeaving = false;
  /** A place from another revision stays until its cluster is in Sessions. */
  let isHeld = earlier !== undefined && earlier.revision !== lesson.revision;
  const isAhead = (otherText: string, text: string): boolean => {
    const other = unfinishedAt(key, otherText);
    return other !== undefined && (isLeaving || isFurther(other, unfinishedAt(key, text)!));
  };
  const stored = new StoredWork(key, { isAhead });
  const record = (): void => {
    const { at, left } = state.getState();
    // The lesson is about to continue from what is stored, or to start over in spite of it.
    if (at < 0 || isHeld) return void stored.read();
    const { seed, revision, commands, playheadUs } = store.session.file;
    const { place } = player;
    const isOwnCluster = !left && seed === place.seed && !store.playback.getState().progress;
    if (!isOwnCluster || !continues(store, lesson) || playheadUs < (place.visits.at(-1)?.us ?? 0)) return;
    const unfinished: Unfinished = { ...place, cluster: { revision, commands, playheadUs }, own, total };
    if (earlier && isFurther(earlier, unfinished)) return;
    if (isBegun(store, lesson, place) && place.visits.length < lesson.steps.length)
      warning.report(stored.write(() => JSON.stringify(unfinished)) === 'failed', { key: 'work-not-saved' });
    else if (place.visits.length === lesson.steps.length || !stored.hasChanged()) stored.remove();
  };
  if (isHeld)
    earlierClusters
      .load()
      .then(({ keepEarlierCluster }) => keepEarlierCluster(store, lesson, earlier!))
      .then(
        () => (isHeld = false),
        () => warning.report(true, { key: 'work-not-saved' }),
      );
  record();
  const stops = [
    state.subscribe(record),
    store.playback.subscribe(({ done }, before) => done !== before.done && record()),
  ];
  return () => {
    isLeaving = true;
    record();
    warning.clear();
    for (const stop of stops) stop();
  };
}

/** Opens an unfinished lesson's cluster, paused. `isWanted` says whether the lesson is still open. */
export async function openUnfinished(
  store: Store,
  lesson: LoadedLesson,
  { cluster }: Unfinished,
  isWanted: () => boolean,
): Promise<'opened' | 'damaged' | 'canceled'> {
  const found = await foundSaved({ ...lesson.session, ...cluster }).catch(() => undefined);
  if (!found?.checked.ok) return 'damaged';
  if (!isWanted() || !(await startSession(store, found.checked.value, { origin: 'lesson', paused: true })))
    return 'canceled';
  await whenLoaded(store);
  return 'opened';
}

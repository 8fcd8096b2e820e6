// Where the learner stopped in each unfinished lesson, with the commands that bring its cluster back.
import { keep, kept, type Store } from '../../../app/state/index.ts';
import { foundSaved } from '../../../app/state/session/found.ts';
import { startSession, whenLoaded } from '../../../app/state/waiting.ts';
import { TOUR } from '../logic/first-lessons.ts';
import type { LoadedLesson } from './course/load.ts';
import { progressKeyOf } from './course/own-lessons.ts';
import { wasPlayed } from './editor/played.ts';
import { readPlace, type LessonPlace } from './place.ts';
import type { Player } from './player.ts';

export interface Unfinished extends LessonPlace {
  /** The fields in which the session differs from the lesson's. They aren't validated. */
  readonly cluster: object;
}

const keyOf = ({ key }: LoadedLesson) => `kubeglass.unfinished:${progressKeyOf(key)}` as const;

/** The tour, an embedded lesson and an author's trial always start from the beginning. Homework has its own storage. */
const continues = ({ options }: Store, { key, assignment }: LoadedLesson): boolean =>
  key !== TOUR && !options.embedded && !wasPlayed(key) && !assignment;

export function findUnfinished(store: Store, lesson: LoadedLesson): Unfinished | undefined {
  const text = (continues(store, lesson) && kept(keyOf(lesson))) || '';
  const place = readPlace(text);
  // An own lesson gets a new key each time it's opened.
  return place && { ...place, lesson: lesson.key, cluster: (JSON.parse(text) as Unfinished).cluster };
}

/** Stores the place after each step and command. Returns a function that stores it once more and stops. */
export function recordUnfinished(store: Store, player: Player): () => void {
  const { lesson, state } = player;
  const record = (): void => {
    const { at, left } = state.getState();
    const { seed, revision, commands, playheadUs } = store.session.file;
    const { place } = player;
    const isOwnCluster = !left && seed === place.seed && !store.playback.getState().progress;
    if (at < 0 || !isOwnCluster || !continues(store, lesson) || playheadUs < (place.visits.at(-1)?.us ?? 0)) return;
    const given = lesson.session.commands.length + lesson.steps[0]!.setup.length;
    const isBegun = place.visits.length > 1 || commands.length > given;
    const unfinished: Unfinished = { ...place, cluster: { revision, commands, playheadUs } };
    keep(keyOf(lesson), isBegun && place.visits.length < lesson.steps.length ? JSON.stringify(unfinished) : undefined);
  };
  const stops = [
    state.subscribe(record),
    store.playback.subscribe(({ done }, before) => done !== before.done && record()),
  ];
  return () => {
    record();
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

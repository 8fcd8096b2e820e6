import type { Visit } from '../../logic/playthrough.ts';
import { findEntry } from '../course/catalog.ts';
import { loadLesson, type LoadedLesson } from '../course/load.ts';
import { keep, kept, type Store } from '../../../../app/state/index.ts';
import { leaveActivity } from '../../../../app/state/activities/activity-switch.ts';
import { when } from '../../../../app/state/time/waiting.ts';
import { enterLesson } from '../open/activity.ts';
import { concealEarly } from '../open/conceal-early.ts';
import { questionHash } from './question-hash.ts';

/** The position in a lesson, which is restored after a reload. */
export interface LessonPlace {
  /** The lesson's key. */
  readonly lesson: string;
  /** The seed of its cluster. */
  readonly seed: string;
  /** The lesson's revision. The visits mean nothing in another one, or if they were stored without one. */
  readonly revision: string;
  readonly visits: readonly Visit[];
  /** The index of the submitted choice, by step ID. */
  readonly answers: Readonly<Record<string, number>>;
  /** The ID of the latest step. Releases up to 664ef999 stored neither this nor `questions`. */
  readonly step?: string | undefined;
  /** The `questionHash` of each answered step. */
  readonly questions?: readonly string[] | undefined;
}

export function placeOf(lesson: LoadedLesson, visits: readonly Visit[], answers: LessonPlace['answers']): LessonPlace {
  const { key, session, revision, steps } = lesson;
  const questions = steps.flatMap(({ id }, index) => (id in answers ? questionHash(lesson, index) : []));
  return { lesson: key, seed: session.seed, revision, visits, answers, step: steps[visits.length - 1]?.id, questions };
}

const KEY = 'kubeglass.lesson';

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

const areVisits = (all: unknown): all is readonly Visit[] =>
  Array.isArray(all) &&
  (all as readonly (Partial<Visit> | null)[]).every(
    (visit, index) =>
      Number.isFinite(visit?.us) && isObject(visit?.values) && (index === 0 || visit.us! >= all[index - 1].us),
  );

/** Returns undefined if the text names no lesson. A damaged or older position has no visits. */
export function readPlace(text: string): LessonPlace | undefined {
  try {
    const { lesson, seed, revision, visits, answers, step, questions } = JSON.parse(text) as Partial<LessonPlace>;
    if (typeof lesson !== 'string') return undefined;
    return {
      lesson,
      seed: seed ?? findEntry(lesson)?.seed ?? '',
      revision: revision ?? '',
      visits: areVisits(visits) ? visits : [],
      answers: isObject(answers) ? answers : {},
      step: typeof step === 'string' ? step : undefined,
      questions: Array.isArray(questions) ? questions : undefined,
    };
  } catch {
    return undefined;
  }
}

/** This tab's position, or in a new tab the one that any tab stored last. */
export const keptPlace = (): LessonPlace | undefined => readPlace(kept(KEY, 'tab') ?? kept(KEY) ?? '');

/** Where to continue a lesson: the stored position, if it may be used. Homework also has one after it was left. */
export function placeIn(
  { key, session, revision, assignment }: LoadedLesson,
  usesStored: boolean,
): LessonPlace | undefined {
  const place = usesStored ? keptPlace() : undefined;
  const work = assignment?.progress();
  if (!work || (place?.lesson === key && kept(KEY, 'tab') !== undefined)) return place;
  const visits = areVisits(work.visits) ? work.visits : [];
  return { lesson: key, seed: session.seed, revision, visits, answers: work.answers };
}

/** Stores this tab's position. Undefined means that it left the lesson, which doesn't affect other tabs. */
export function keepPlace(place: LessonPlace | undefined): void {
  const text = place && JSON.stringify(place);
  const own = kept(KEY, 'tab');
  if (place || own === undefined || own === kept(KEY)) keep(KEY, text);
  keep(KEY, text, 'tab');
}

/** The key of the lesson to continue in the cluster with this seed, if any. */
export function lessonToResume(seed: string): string | undefined {
  const place = keptPlace();
  return place?.seed === seed ? place.lesson : undefined;
}

/** After a reload, enters the lesson that was in progress if the restored cluster belongs to it. */
export async function resumeLesson(store: Store, isWanted = () => true): Promise<void> {
  await when(store, ({ ready }) => ready);
  const key = lessonToResume(store.playback.getState().seed);
  if (!isWanted()) return;
  if (key === undefined) return kept(KEY, 'tab') ? continueWithoutLesson(store) : undefined;
  if (!findEntry(key) && kept(KEY, 'tab') === undefined) {
    // A new tab opens the session that was saved last, which may be that of a stale tab.
    const lesson = await loadLesson(key).catch(() => undefined);
    const isOvertaken = !isWanted() || store.session.next || lessonToResume(store.session.file.seed) !== key;
    if (isOvertaken || lesson?.assignment?.catchUp(lesson)) return;
  }
  concealEarly(store, key);
  enterLesson(key, store);
}

/** The saved cluster was opened privately and paused for this tab's lesson, but belongs to something else. */
async function continueWithoutLesson(store: Store): Promise<void> {
  keep(KEY, '', 'tab');
  if (store.options.attach) await store.open('');
  else store.clock({ type: 'play' });
}

/** Continues the lesson with this key where the learner left it, or leaves the open one if the key is undefined. */
export async function moveToLesson(store: Store, key: string | undefined): Promise<void> {
  if (key === undefined) return void (await leaveActivity(store));
  // The review of a task and the replay of a hand-in have keys too, but nothing to load.
  const lesson = await loadLesson(key).catch(() => undefined);
  if (lesson && !lesson.assignment?.catchUp(lesson)) enterLesson(key, store);
}

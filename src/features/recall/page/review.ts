// Asks what the learner has missed again: a lesson's questions, each with its picture, and whole rounds.
import type { OwnBookmark } from '../../../protocol/index.ts';
import { cutAt } from '../../../protocol/teaching/slide-audience.ts';
import type { GuideDocument } from '../../../app/guide/document/model.ts';
import { translate, type Language } from '../../../app/i18n/index.ts';
import { openRail } from '../../../app/shell/column/panes.ts';
import { leaveActivity } from '../../../app/state/activities/activity-switch.ts';
import { keep, kept, store } from '../../../app/state/index.ts';
import { whenLoaded } from '../../../app/state/time/waiting.ts';
import type { Visit } from '../../lesson/logic/index.ts';
import { findEntry, loadLesson, recordAttempt, type LoadedLesson, type Progress } from '../../lesson/page/index.ts';
import { playUntil } from '../../slides/page/present-lesson.ts';
import { keyOf, ROUND_IDS } from '../logic/rounds.ts';
import { enter, openPrepared, startRound, type ReviewPlace } from './start.ts';

declare module '../../../app/state/activities/activity.ts' {
  interface ActivityKinds {
    /** A question of a lesson, in the cluster that the lesson has at that step. */
    review: {
      readonly review: ReviewPlace;
      readonly source: LoadedLesson;
      /** The steps up to the question, and how the stage shows it. */
      readonly visits: readonly Visit[];
      readonly slide: OwnBookmark;
      /** The choice that was submitted before a reload. */
      readonly answer: number | undefined;
    };
  }
}

/** The most questions and rounds in one review. */
const REVIEW_LENGTH = 5;
/** A question's cluster runs this long after its moment, so that a message on the stage can arrive. */
const TAIL_US = 100_000;

const lessonOf = (key: string): string => key.split('/')[0]!;
const roundIn = (key: string) => ROUND_IDS.find((id) => keyOf(id) === key);
const tell = (tone: 'info' | 'error', message: string): void =>
  store().tell({ tone, key: 'refused', params: { message } });

/** The keys of the next review: the oldest misses, with a round if one is due. The open lesson's have to wait. */
export function dueKeys({ review = {} }: Progress, openLesson: string | undefined): string[] {
  const due = Object.keys(review)
    .filter((key) => review[key]!.missed && lessonOf(key) !== openLesson && (roundIn(key) ?? findEntry(lessonOf(key))))
    .sort((one, other) => review[one]!.atMs - review[other]!.atMs);
  const [oldest, round] = [due.slice(0, REVIEW_LENGTH), due.find(roundIn)];
  return round && !oldest.includes(round) ? oldest.with(-1, round) : oldest;
}

/** The question with a key. If its lesson no longer asks it, it's forgotten. Rejects if the download fails. */
export async function findQuestion(key: string): Promise<{ lesson: LoadedLesson; at: number } | undefined> {
  const lesson = await loadLesson(lessonOf(key));
  const at = lesson?.steps.findIndex(({ id, choices }) => choices && key === `${lesson.key}/${id}`) ?? -1;
  return lesson && at >= 0 ? { lesson, at } : void recordAttempt(key, true);
}

async function open(review: ReviewPlace, answer?: number): Promise<void> {
  const key = review.keys[review.at]!;
  const round = roundIn(key);
  if (round) return startRound(round, review);
  const { lesson, at } = (await findQuestion(key))!;
  // It reports its own failures.
  const { made: slide, visits } = await playUntil(lesson, at);
  if (!slide) return;
  const cluster = { ...cutAt(slide.cluster!, slide.atUs), playheadUs: slide.atUs + TAIL_US };
  // The lesson that has just ended would go on in a cluster with its own seed.
  store().activity.endLesson();
  if (await openPrepared({ version: 1, ...cluster }))
    enter({ kind: 'review', review, source: lesson, visits, slide, answer });
}

/** Opens the one at `from` of these questions and rounds, or the next that still exists. Tells the user if it can't. */
export async function startReview(due: readonly string[], from = 0, answer?: number): Promise<void> {
  const t = translate('recall');
  const found = await Promise.all(due.map(async (key) => roundIn(key) ?? findQuestion(key))).catch(() => undefined);
  if (!found) return tell('error', t('review.failed'));
  const keys = due.filter((_, at) => found[at]);
  const at = found.slice(0, from).filter(Boolean).length;
  return at < keys.length ? open({ keys, at }, found[from] ? answer : undefined) : tell('info', t('review.outdated'));
}

type QuestionPlace = ReviewPlace & { readonly answer: number | undefined };

/** Notes the open question, for a reload of this tab. */
export const keepQuestion = (place: QuestionPlace): void => void keep('kubeglass.review', JSON.stringify(place), 'tab');

/** Opens the question that was open before a reload. */
export async function resumeReview(): Promise<void> {
  const { keys, at, answer } = JSON.parse(kept('kubeglass.review', 'tab') ?? '{}') as Partial<QuestionPlace>;
  await whenLoaded(store());
  if (keys) await startReview(keys, at, answer);
}

export const backToLearn = (): void => void leaveActivity(store()).then(() => openRail('learn'));

/** What a review adds to a question or a round: its place, and the way on once it's answered. */
export function reviewFrame(
  { keys, at }: ReviewPlace,
  isAnswered: boolean,
  language: Language,
): Partial<GuideDocument> {
  const t = translate('recall', language);
  const [current, total] = [at + 1, keys.length];
  const next =
    current < total
      ? { label: t('review.next'), run: () => void open({ keys, at: current }) }
      : { label: t('review.done'), run: backToLearn };
  return {
    progress: { current, total, label: t('review.place', { current, total }) },
    leave: { label: t('review.leave'), run: () => void leaveActivity(store()) },
    ...(isAnswered && { next }),
  };
}

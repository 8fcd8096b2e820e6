import { placeholdersIn, type Values } from '../../logic/values.ts';
import { findEntry } from '../course/catalog.ts';
import { loadLesson, type LoadedLesson } from '../course/load.ts';
import { progress, saveProgress, type Progress } from '../progress/progress.ts';

/** The most questions in one review. */
const REVIEW_LENGTH = 5;

export interface MissedQuestion {
  readonly key: string;
  readonly lesson: LoadedLesson;
  /** The index of its step. */
  readonly at: number;
  readonly values: Values;
}

const lessonOf = (key: string): string => key.split('/')[0]!;

/** The names of the lesson's values that a step's text uses. */
const valuesUsed = ({ text, translation }: LoadedLesson, at: number): string[] =>
  placeholdersIn(JSON.stringify([text.steps[at], translation?.steps[at]]));

/** A question that was rewritten may use a value that wasn't stored with the answer. */
const canFill = (lesson: LoadedLesson, at: number, values: Values): boolean =>
  valuesUsed(lesson, at).every((name) => name in values || !lesson.steps.some((step) => step.values?.[name]));

function record(key: string, missed: boolean, values: Values = {}): void {
  // The latest record wins a merge, even if another device's clock was ahead.
  const atMs = Math.max(Date.now(), (progress().getState().review?.[key]?.atMs ?? 0) + 1);
  saveProgress({ finished: {}, review: { [key]: { missed, atMs, values } } });
}

/** Records a learner's first answer to a question. Only built-in lessons are sure to be there for a later review. */
export function recordAnswer(lesson: LoadedLesson, at: number, isCorrect: boolean, values: Values): void {
  // A question about a replayed message makes no sense without its picture.
  if (!findEntry(lesson.key) || lesson.steps[at]!.message) return;
  const key = `${lesson.key}/${lesson.steps[at]!.id}`;
  if (isCorrect) return void (progress().getState().review?.[key]?.missed && record(key, false));
  const used = valuesUsed(lesson, at);
  record(key, true, Object.fromEntries(Object.entries(values).filter(([name]) => used.includes(name))));
}

/** The keys of the next review's questions, oldest first. Those of the open lesson have to wait. */
export const dueQuestions = ({ review = {} }: Progress, openLesson: string | undefined): string[] =>
  Object.entries(review)
    .filter(([key, { missed }]) => missed && lessonOf(key) !== openLesson && findEntry(lessonOf(key)))
    .sort(([, one], [, other]) => one.atMs - other.atMs)
    .slice(0, REVIEW_LENGTH)
    .map(([key]) => key);

/** Loads the questions, and forgets those that can no longer be asked. Rejects if a download fails. */
export async function loadQuestions(keys: readonly string[]): Promise<MissedQuestion[]> {
  const lessons = await Promise.all(keys.map((key) => loadLesson(lessonOf(key))));
  return keys.flatMap((key, index) => {
    const lesson = lessons[index];
    const at = lesson?.steps.findIndex(({ id, choices }) => choices && key === `${lesson.key}/${id}`) ?? -1;
    const values = progress().getState().review?.[key]?.values ?? {};
    if (lesson && at >= 0 && canFill(lesson, at, values)) return { key, lesson, at, values };
    record(key, false);
    return [];
  });
}

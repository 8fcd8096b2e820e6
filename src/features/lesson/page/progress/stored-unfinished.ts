// How an unfinished lesson is stored, and how two copies of it compare.
import { workKeys, workText } from '../../../../app/state/storage/stored-work.ts';
import type { LoggedCommand } from '../../../../protocol/index.ts';
import { containingText, continuesLog, hasAnswersOf } from '../../logic/contained-work.ts';
import { progressKeyOf, type OwnLesson } from '../course/own-lessons.ts';
import { readPlace, type LessonPlace } from './place.ts';

export interface Unfinished extends LessonPlace {
  /** The fields in which the session differs from the lesson's. They aren't validated. */
  readonly cluster: Readonly<Record<string, unknown>> | undefined;
  /** A lesson that isn't built in, so that it can be continued without its file or link. */
  readonly own?: (OwnLesson & { readonly title: string }) | undefined;
  /** How many steps the lesson showed. Releases up to 664ef999 didn't store it. */
  readonly total?: number | undefined;
}

const PREFIX = 'kubeglass.unfinished:';

export const unfinishedKey = (lesson: string) => `${PREFIX}${progressKeyOf(lesson)}` as const;

/** Reads the text under a storage key. Returns undefined for other work, and if it names no lesson. */
export function unfinishedAt(key: string, text = ''): Unfinished | undefined {
  const place = key.startsWith(PREFIX) ? readPlace(text) : undefined;
  if (!place) return undefined;
  const { cluster, own, total } = JSON.parse(text) as Unfinished;
  const hasOwn = [own?.title, own?.source, own?.translation ?? ''].every((field) => typeof field === 'string');
  return { ...place, cluster, own: hasOwn ? own : undefined, total: Number.isInteger(total) ? total : undefined };
}

export const allUnfinished = (): Unfinished[] => workKeys().flatMap((key) => unfinishedAt(key, workText(key)) ?? []);

export function commandsOf({ cluster }: Unfinished): readonly LoggedCommand[] {
  const commands = cluster?.['commands'];
  return Array.isArray(commands) ? (commands as LoggedCommand[]) : [];
}

/** Whether `one` has more steps than `other`, or as many steps and more commands. */
export const isFurther = (one: Unfinished, other: Unfinished): boolean =>
  one.revision === other.revision &&
  (one.visits.length - other.visits.length || commandsOf(one).length - commandsOf(other).length) > 0;

const contains = (one: Unfinished, other: Unfinished): boolean =>
  one.revision === other.revision &&
  one.visits.length >= other.visits.length &&
  hasAnswersOf({ ...one, hints: {} }, { ...other, hints: {} }) &&
  continuesLog(commandsOf(one), commandsOf(other));

/** Of a stored lesson and a backup's, the one that continues the other. Returns undefined if neither does. */
export const mergeUnfinished = (key: string, stored: string, restored: string): string | undefined =>
  containingText([stored, restored], (text) => unfinishedAt(key, text), contains);

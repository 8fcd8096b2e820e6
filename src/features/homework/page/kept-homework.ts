import type { Work } from '../logic/hand-in.ts';
import type { Violation } from '../logic/means.ts';
import { containingText, continuesLog, hasAnswersOf, type Lesson } from '../../lesson/logic/index.ts';
import { keepVersion } from '../../../app/state/storage/other-versions.ts';
import { StoredWork, workText } from '../../../app/state/storage/stored-work.ts';
import type { OwnLesson } from '../../lesson/page/index.ts';

/** A lesson that a student has started as homework. The browser keeps it after they leave the lesson. */
export interface Homework extends OwnLesson {
  readonly work: Work;
  /** The ID of the set that it belongs to. */
  readonly set?: string | undefined;
  /** A hash of the shared work that `workIn` has considered, so that it doesn't come back after Start over. */
  readonly inherited?: string | undefined;
  /** What doesn't count. Finding it takes the lesson's cluster, which a set's list of lessons doesn't have. */
  readonly violation?: Violation | undefined;
}

const PREFIX = 'homework:';

/** The key that opens a student's homework: `enterLesson(key)`. */
export const homeworkKey = ({ id, revision }: Lesson, name: string, assignment = ''): string =>
  `${PREFIX}${id}@${revision}${assignment}/${name}`;

const storageKey = (key: string) => `kubeglass.${PREFIX}${key.slice(PREFIX.length)}` as const;

function readHomework(text = ''): Homework | undefined {
  try {
    const homework = JSON.parse(text) as Homework;
    const { name, commands, visits, answers, hints, nowUs, seconds } = homework.work;
    const isWhole =
      [homework.source, name].every((field) => typeof field === 'string') &&
      [commands, visits].every(Array.isArray) &&
      [answers, hints].every((counts) => counts instanceof Object) &&
      [nowUs, seconds].every(Number.isFinite);
    return isWhole ? homework : undefined;
  } catch {
    return undefined;
  }
}

/** Whether one's work is further along than another's: by steps, then by answers, and then by commands. */
export function isAhead(one: Work | undefined, other: Work | undefined): boolean {
  if (!one || !other) return one !== undefined;
  const answers = Object.keys(one.answers).length - Object.keys(other.answers).length;
  return (one.visits.length - other.visits.length || answers || one.commands.length - other.commands.length) > 0;
}

/** Where a tab saves homework. It never overwrites what another tab has taken further. */
export const storedHomework = (key: string): StoredWork =>
  new StoredWork(storageKey(key), { isAhead: (a, b) => isAhead(readHomework(a)?.work, readHomework(b)?.work) });

/** Reads the text under a storage key. Returns undefined for other work. */
export const homeworkAt = (key: string, text: string): Homework | undefined =>
  key.startsWith(storageKey(PREFIX)) ? readHomework(text) : undefined;

const contains = ({ work: one }: Homework, { work: other }: Homework): boolean =>
  one.visits.length >= other.visits.length && hasAnswersOf(one, other) && continuesLog(one.commands, other.commands);

/** Call this before `next` replaces the stored homework. Unless it continues that, both are kept. */
export function keepIfDiffers(key: string, next: Homework): void {
  const stored = findHomework(key);
  if (stored && !contains(next, stored)) keepVersion(storageKey(key));
}

/** Of stored homework and a backup's, the one that continues the other. Returns undefined if neither does. */
export const mergeHomework = (key: string, stored: string, restored: string): string | undefined =>
  containingText([stored, restored], (text) => homeworkAt(key, text), contains);

/** Returns undefined if there is no homework with this key, or if it is damaged. */
export const findHomework = (key: string): Homework | undefined =>
  key.startsWith(PREFIX) ? readHomework(workText(storageKey(key))) : undefined;

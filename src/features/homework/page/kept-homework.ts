import type { Work } from '../logic/hand-in.ts';
import type { Violation } from '../logic/means.ts';
import { containingText, continuesLog, hasAnswersOf, type Lesson } from '../../lesson/logic/index.ts';
import { StoredWork, workKeys, workText } from '../../../app/state/storage/stored-work.ts';
import type { OwnLesson } from '../../lesson/page/index.ts';

/** A lesson that a student has started as homework. The browser keeps it after they leave the lesson. */
export interface Homework extends OwnLesson {
  readonly work: Work;
  /** The ID of the set that it was last opened from. */
  readonly set?: string | undefined;
  /** What doesn't count. Finding it takes the lesson's cluster, which a set's list of lessons doesn't have. */
  readonly violation?: Violation | undefined;
}

const PREFIX = 'homework:';

/** The key that opens a student's homework: `enterLesson(key)`. */
export const homeworkKey = ({ id, revision }: Lesson, name: string): string => `${PREFIX}${id}@${revision}/${name}`;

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

/** Whether one stored homework is further along than another: by steps, then by answers, and then by commands. */
function isAhead(oneText: string, otherText: string): boolean {
  const [one, other] = [readHomework(oneText)?.work, readHomework(otherText)?.work];
  if (!one || !other) return one !== undefined;
  const answers = Object.keys(one.answers).length - Object.keys(other.answers).length;
  return (one.visits.length - other.visits.length || answers || one.commands.length - other.commands.length) > 0;
}

/** Where a tab saves homework. It never overwrites what another tab has taken further. */
export const storedHomework = (key: string): StoredWork => new StoredWork(storageKey(key), { isAhead });

/** Reads the text under a storage key. Returns undefined for other work. */
export const homeworkAt = (key: string, text: string): Homework | undefined =>
  key.startsWith(storageKey(PREFIX)) ? readHomework(text) : undefined;

const contains = ({ work: one }: Homework, { work: other }: Homework): boolean =>
  one.visits.length >= other.visits.length && hasAnswersOf(one, other) && continuesLog(one.commands, other.commands);

/** Of stored homework and a backup's, the one that continues the other. Returns undefined if neither does. */
export const mergeHomework = (key: string, stored: string, restored: string): string | undefined =>
  containingText([stored, restored], (text) => homeworkAt(key, text), contains);

/** Returns undefined if there is no homework with this key, or if it is damaged. */
export const findHomework = (key: string): Homework | undefined =>
  key.startsWith(PREFIX) ? readHomework(workText(storageKey(key))) : undefined;

/** The work that anyone has started on this lesson in this browser, sorted by name. */
export const startedWork = (lesson: Lesson): Work[] =>
  workKeys()
    .filter((key) => key.startsWith(storageKey(homeworkKey(lesson, ''))))
    .flatMap((key) => readHomework(workText(key))?.work ?? []);

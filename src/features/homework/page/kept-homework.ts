import type { Work } from '../logic/hand-in.ts';
import type { Lesson } from '../../lesson/logic/lesson.ts';
import { keep, kept } from '../../../app/state/index.ts';
import type { OwnLesson } from '../../lesson/page/course/own-lessons.ts';

/** A lesson that a student has started as homework. The browser keeps it after they leave the lesson. */
export interface Homework extends OwnLesson {
  readonly work: Work;
}

const STORAGE_PREFIX = 'kubeglass.';

/** What couldn't be stored, because storage is full or blocked. */
const unstored = new Map<string, string>();

/** The key that opens a student's homework: `enterLesson(key)`. */
export const homeworkKey = ({ id, revision }: Lesson, name: string): string => `homework:${id}@${revision}/${name}`;

/** Returns false if the homework will be lost when the page closes. */
export function saveHomework(key: string, homework: Homework): boolean {
  const text = JSON.stringify(homework);
  const isStored = keep(STORAGE_PREFIX + key, text);
  if (isStored) unstored.delete(key);
  else unstored.set(key, text);
  return isStored;
}

/** Returns undefined if there is no homework with this key, or if it is damaged. */
export function findHomework(key: string): Homework | undefined {
  try {
    const homework = JSON.parse(unstored.get(key) ?? kept(STORAGE_PREFIX + key) ?? '') as Homework;
    const { name, commands, visits, answers, hints, nowUs, seconds } = homework.work;
    const isWhole =
      [homework.source, name].every((text) => typeof text === 'string') &&
      [commands, visits].every(Array.isArray) &&
      [answers, hints].every((counts) => counts instanceof Object) &&
      [nowUs, seconds].every(Number.isFinite);
    return isWhole ? homework : undefined;
  } catch {
    return undefined;
  }
}

function storedKeys(): string[] {
  try {
    return Object.keys(localStorage).map((key) => key.slice(STORAGE_PREFIX.length));
  } catch {
    return [];
  }
}

/** The work that anyone has started on this lesson in this browser, sorted by name. */
export const startedWork = (lesson: Lesson): Work[] =>
  [...new Set([...storedKeys(), ...unstored.keys()])]
    .filter((key) => key.startsWith(homeworkKey(lesson, '')))
    .sort()
    .flatMap((key) => findHomework(key)?.work ?? []);

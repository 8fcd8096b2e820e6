// Each assignment has its own work on a lesson. Earlier releases stored one copy, which all assignments shared.
import { StoredWork, workKeys, workText } from '../../../app/state/storage/stored-work.ts';
import { fnv1a32 } from '../../../simulation/apimachinery/hash.ts';
import { cleanName, type Lesson } from '../../lesson/logic/index.ts';
import { homeworkFileText, readHomeworkFile, referenceOf } from '../logic/homework-file.ts';
import { type Assigned, filesOf, lessonsOf, readAssigned } from './assigned.ts';
import { findHomework, type Homework, homeworkKey, isAhead } from './kept-homework.ts';

const hashOf = (text: string): string => fnv1a32(text).toString(36);
const storageKey = (id: string) => `kubeglass.homework:set.${id}` as const;
const sets = new Map<string, Assigned | undefined>();

/** A set stays the same assignment when its lessons are reworded. */
const assignmentOf = (set: Assigned | undefined): string =>
  set ? hashOf([cleanName(set.title), ...lessonsOf(set).map(referenceOf)].join()) : 'single';

/** The key of a student's work on a lesson of a set or, without `set`, on a lesson that was assigned by itself. */
export const workKey = (lesson: Lesson, name: string, set: Assigned | undefined): string =>
  homeworkKey(lesson, name, `+${assignmentOf(set)}`);

/** The set that `Homework.set` names. Undefined if it's no longer stored. */
export function findSet(id: string): Assigned | undefined {
  if (!sets.has(id)) sets.set(id, readAssigned(readHomeworkFile(workText(storageKey(id)) ?? '')));
  return sets.get(id);
}

/** Stores a set, and returns its ID. */
export function keepSet(set: Assigned): string {
  const text = homeworkFileText(filesOf(set));
  const id = `${assignmentOf(set)}-${hashOf(text)}`;
  // The key depends on the text, so another tab can only have stored the same.
  new StoredWork(storageKey(id), { isAhead: () => false }).write(() => text);
  sets.set(id, set);
  return id;
}

/** Whether a set was started with an earlier release, whose IDs have no hyphen. */
const sharedWorkWith = (set: Assigned): boolean =>
  workKeys()
    .flatMap((key) => /^kubeglass\.homework:set\.(\w+)$/.exec(key)?.[1] ?? [])
    .some((id) => assignmentOf(findSet(id)) === assignmentOf(set));

/**
 * A student's work in one assignment. Shared work, which a backup can bring at any time, stays under its key. An
 * assignment that it may belong to takes a copy once, unless its own work is as far along.
 */
export function workIn(lesson: Lesson, name: string, set: Assigned | undefined): Homework | undefined {
  const [own, shared] = [workKey(lesson, name, set), homeworkKey(lesson, name)].map(findHomework);
  if (!shared || (set && !sharedWorkWith(set))) return own;
  const inherited = hashOf(JSON.stringify(shared.work));
  const isTaken = !own || (own.inherited !== inherited && isAhead(shared.work, own.work));
  return { ...(isTaken ? shared : own), inherited };
}

/** The names of the students who have work on this lesson of an assignment, in this browser. */
export function namesIn(lesson: Lesson, set: Assigned | undefined): string[] {
  const names = workKeys().flatMap((key) => /^kubeglass\.homework:[^/]+\/(.+)/.exec(key)?.[1] ?? []);
  return [...new Set(names)].filter((name) => workIn(lesson, name, set));
}

// A student's work on a set. Each lesson is stored as homework of its own, which names the set.
import { StoredWork, workText } from '../../../app/state/storage/stored-work.ts';
import { fnv1a32 } from '../../../simulation/apimachinery/hash.ts';
import { lessonFor } from '../../lesson/logic/index.ts';
import { handInOf, type HandInSet } from '../logic/hand-in.ts';
import { homeworkFileText, readHomeworkFile, referenceOf } from '../logic/homework-file.ts';
import { type Assigned, filesOf, lessonsOf, type Original, readAssigned } from './assigned.ts';
import { findHomework, type Homework, homeworkKey } from './kept-homework.ts';
import { passedSteps } from '../logic/means.ts';
import { type LessonScore, scoreOf } from '../logic/score.ts';
import { startHomework } from './work.ts';

const storageKey = (id: string) => `kubeglass.homework:set.${id}` as const;
const sets = new Map<string, Assigned | undefined>();

/** The set that `Homework.set` names. Undefined if it's no longer stored. */
export function findSet(id: string): Assigned | undefined {
  if (!sets.has(id)) sets.set(id, readAssigned(readHomeworkFile(workText(storageKey(id)) ?? '')));
  return sets.get(id);
}

/** Starts or continues one lesson of a set. */
export function startInSet(set: Assigned, { lesson, files }: Original, name: string): void {
  const text = homeworkFileText(filesOf(set));
  const id = fnv1a32(text).toString(36);
  // The key depends on the text, so another tab can only have stored the same.
  new StoredWork(storageKey(id), { isAhead: () => false }).write(() => text);
  sets.set(id, set);
  startHomework(lesson, files, name, id);
}

/** Where a student stands in one lesson of a set. */
export interface Standing extends Original {
  /** Undefined until they have left the first step or answered it. */
  readonly homework: Homework | undefined;
  readonly score: LessonScore;
  /** Whether they have reached the ending. */
  readonly isAtEnd: boolean;
}

export function standingsIn({ lessons }: Assigned, name: string): Standing[] {
  return lessons.map(({ lesson, files }) => {
    const homework = findHomework(homeworkKey(lesson, name));
    const { visits = [], answers = {} } = homework?.work ?? {};
    return {
      lesson,
      files,
      homework: visits.length > 1 || Object.keys(answers).length > 0 ? homework : undefined,
      score: scoreOf(lesson, passedSteps(lesson, visits, homework?.violation), answers),
      isAtEnd: visits.length === lesson.steps.length,
    };
  });
}

/** Bundles the lessons that have any work. */
export const handInSetOf = (set: Assigned, standings: readonly Standing[]): HandInSet => ({
  kubeglass: 'hand-in-set',
  version: 1,
  title: set.title,
  lessons: lessonsOf(set).map(referenceOf),
  handIns: standings.flatMap(({ lesson, homework }) =>
    homework ? handInOf(lessonFor(lesson, homework.work.name), homework.work) : [],
  ),
});

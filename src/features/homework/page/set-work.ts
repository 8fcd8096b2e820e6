// A student's work on a set. Each lesson is stored as homework of its own, which names the set.
import { lessonFor } from '../../lesson/logic/index.ts';
import { handInOf, type HandInSet } from '../logic/hand-in.ts';
import { referenceOf } from '../logic/homework-file.ts';
import { type Assigned, lessonsOf, type Original } from './assigned.ts';
import { workIn } from './assigned-work.ts';
import type { Homework } from './kept-homework.ts';
import { passedSteps } from '../logic/means.ts';
import { type LessonScore, scoreOf } from '../logic/score.ts';

/** Where a student stands in one lesson of a set. */
export interface Standing extends Original {
  /** Undefined until they have left, solved or answered the first step. */
  readonly homework: Homework | undefined;
  readonly score: LessonScore;
}

export function standingsIn(set: Assigned, name: string): Standing[] {
  return set.lessons.map(({ lesson, files }) => {
    const homework = workIn(lesson, name, set);
    const { visits = [], answers = {} } = homework?.work ?? {};
    const score = scoreOf(lesson, passedSteps(lesson, visits, homework?.violation), answers);
    const hasWork = visits.length > 1 || score.tasks.passed > 0 || Object.keys(answers).length > 0;
    return { lesson, files, homework: hasWork ? homework : undefined, score };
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

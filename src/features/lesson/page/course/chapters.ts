import type { Progress } from '../progress/progress.ts';
import { catalog, course, findEntry, type CatalogEntry, type Chapter } from './catalog.ts';

export type ChapterId = Exclude<Chapter, 'tour' | 'challenges'>;
type Finished = Progress['finished'];

export interface CourseChapter {
  readonly id: ChapterId;
  /** Counted from 1. */
  readonly number: number;
  readonly lessons: readonly CatalogEntry[];
  readonly challenge: CatalogEntry | undefined;
}

/** Each can be solved with what its chapter and the earlier ones teach. The outages are repairs themselves. */
const FINAL_CHALLENGES: Readonly<Partial<Record<ChapterId, string>>> = {
  architecture: 'wrong-image',
  workloads: 'restart-loop',
  scheduling: 'waiting-pods',
  networking: 'site-unavailable',
  configuration: 'missing-settings',
  operations: 'stuck-drain',
};

export const chapters: readonly CourseChapter[] = [...new Set(course.map(({ chapter }) => chapter as ChapterId))].map(
  (id, index) => ({
    id,
    number: index + 1,
    lessons: course.filter(({ chapter }) => chapter === id),
    challenge: findEntry(FINAL_CHALLENGES[id] ?? ''),
  }),
);

export const challenges = catalog.filter(({ chapter }) => chapter === 'challenges');

export const entriesOf = ({ lessons, challenge }: CourseChapter): CatalogEntry[] => lessons.concat(challenge ?? []);

const path = chapters.flatMap(entriesOf);

export const countFinished = (entries: readonly CatalogEntry[], finished: Finished): number =>
  entries.filter(({ id }) => finished[id]).length;

/**
 * Where Continue leads: to what follows the lesson that was finished last, then to anything that was skipped, and then
 * to the other challenges. Undefined when everything is finished.
 */
export function entryToContinue(finished: Finished): CatalogEntry | undefined {
  const latest = Object.keys(finished).findLast((id) => course.some((entry) => entry.id === id));
  const start = path.findIndex(({ id }) => id === latest) + 1;
  return [...path.slice(start), ...path, ...challenges].find(({ id }) => !finished[id]);
}

/** Where the ending of a built-in lesson leads. Someone who takes only challenges stays among them. */
export function entryAfter(id: string, finished: Finished): CatalogEntry | undefined {
  const entry = findEntry(id);
  if (!entry) return undefined;
  if (entry.chapter === 'tour') return path[0];
  const [at, isChallenge] = [path.indexOf(entry), entry.chapter === 'challenges'];
  if (!isChallenge) return path[at + 1];
  const following = at > 0 && finished[path[at - 1]!.id] ? path[at + 1] : undefined;
  if (following && !finished[following.id]) return following;
  const later = challenges.slice(challenges.indexOf(entry) + 1);
  return [...later, ...challenges].find((other) => other !== entry && !finished[other.id]);
}

import type { Progress } from '../progress/progress.ts';
import { catalog, course, findEntry, type CatalogEntry, type Chapter } from './catalog.ts';
import { BUILDS_ON, FINAL_CHALLENGES, HOUR } from './paths.ts';

export type ChapterId = Exclude<Chapter, 'tour' | 'challenges'>;
type Finished = Progress['finished'];

/** Lessons that belong together: the first hour, or a chapter's other lessons and then its challenge. */
export interface CoursePart<Id = ChapterId | 'hour'> {
  readonly id: Id;
  readonly entries: readonly CatalogEntry[];
}

const entriesOf = (ids: readonly (string | undefined)[]): CatalogEntry[] => ids.flatMap((id) => findEntry(id!) ?? []);

export const hour: CoursePart<'hour'> = { id: 'hour', entries: entriesOf(HOUR) };

const topics = course.filter((entry) => !hour.entries.includes(entry));

export const chapters: readonly CoursePart<ChapterId>[] = [...new Set(topics.map(({ chapter }) => chapter))].map(
  (id) => ({
    id: id as ChapterId,
    entries: [...topics.filter(({ chapter }) => chapter === id), ...entriesOf([FINAL_CHALLENGES[id]])],
  }),
);

export const challenges = catalog.filter(({ chapter }) => chapter === 'challenges');

const parts: readonly CoursePart[] = [hour, ...chapters];
const path = parts.flatMap(({ entries }) => entries);

/** The whole catalog: the first hour, the chapters, and then the rest. */
export const inCourseOrder: readonly CatalogEntry[] = [...new Set([...path, ...catalog])];

export const prerequisitesOf = ({ id }: CatalogEntry): CatalogEntry[] => entriesOf(BUILDS_ON[id] ?? []);

export const countFinished = (entries: readonly CatalogEntry[], finished: Finished): number =>
  entries.filter(({ id }) => finished[id]).length;

/** The first of the entries that is unfinished, starting at a position and then from the beginning. */
const unfinishedFrom = (entries: readonly CatalogEntry[], start: number, finished: Finished) =>
  [...entries.slice(start), ...entries].find(({ id }) => !finished[id]);

/**
 * Where Continue leads: through the hour, or on from the topic that was finished last, then to anything that was
 * skipped, and then to the other challenges. Undefined when everything is finished.
 */
export function entryToContinue(finished: Finished): CatalogEntry | undefined {
  const latest = entriesOf(Object.keys(finished)).findLast((entry) => course.includes(entry));
  const start = latest && topics.includes(latest) ? path.indexOf(latest) + 1 : 0;
  return unfinishedFrom(path, start, finished) ?? unfinishedFrom(challenges, 0, finished);
}

/** Where the learner stands after finishing a lesson of the course. */
export interface Milestone {
  readonly entry: CatalogEntry;
  readonly part: CoursePart;
  /** The lesson to take next in that part. Undefined if this lesson completed the part. */
  readonly next: CatalogEntry | undefined;
}

/** Undefined for a lesson outside the course, and for a chapter's challenge that was taken by itself. */
export function milestoneOf(id: string, earlier: Finished): Milestone | undefined {
  const entry = findEntry(id);
  const part = parts.find(({ entries }) => entries.includes(entry!));
  if (!entry || !part) return undefined;
  const [{ entries }, finished] = [part, { ...earlier, [id]: { right: 0, of: 0 } }];
  if (entry.chapter === 'challenges' && countFinished(entries, finished) === 1) return undefined;
  const following = entries.indexOf(entry) + 1;
  // The keys are in the order in which the lessons were first finished. Someone who repeats a part follows its order.
  const isRepeated = entriesOf(Object.keys(finished)).findLast((other) => entries.includes(other)) !== entry;
  const next = unfinishedFrom(entries, following, finished) ?? (isRepeated ? entries[following] : undefined);
  return { entry, part, next };
}

/** Where the ending of a built-in lesson leads. Someone who takes only challenges stays among them. */
export function entryAfter(id: string, finished: Finished): CatalogEntry | undefined {
  const [entry, milestone] = [findEntry(id), milestoneOf(id, finished)];
  if (!entry || milestone) return milestone?.next;
  if (entry.chapter === 'tour') return path[0];
  return unfinishedFrom(challenges, challenges.indexOf(entry) + 1, { ...finished, [id]: { right: 0, of: 0 } });
}

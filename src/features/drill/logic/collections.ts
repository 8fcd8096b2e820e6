export { groupBy } from '../../../protocol/collections.ts';

export const distinct = <T>(items: Iterable<T>): T[] => [...new Set(items)];

export const mapValues = <T, U>(record: Readonly<Record<string, T>>, map: (value: T) => U): Record<string, U> =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value)]));

/** Sorts by the first score, then by the next, highest first. Equal items keep their order. */
export function worstFirst<T>(items: readonly T[], scoresOf: (item: T) => readonly number[]): T[] {
  return items
    .map((item) => ({ item, scores: scoresOf(item) }))
    .sort((a, b) => a.scores.map((score, index) => b.scores[index]! - score).find(Boolean) ?? 0)
    .map(({ item }) => item);
}

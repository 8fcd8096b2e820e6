/**
 * Returns the items in order, with the same comparisons in every JavaScript engine. That matters if `compare` isn't
 * transitive, because the result of `Array.prototype.sort` then depends on the engine's algorithm.
 *
 * It takes the leading run, and inserts each further item by binary search. Saved sessions depend on exactly this.
 */
export function fixedSort<T>(items: readonly T[], compare: (a: T, b: T) => number): T[] {
  if (items.length < 2) return [...items];
  const isFalling = (index: number): boolean => compare(items[index], items[index - 1]) < 0;
  const isReversed = isFalling(1);
  let runLength = 2;
  while (runLength < items.length && isFalling(runLength) === isReversed) runLength++;
  const sorted = items.slice(0, runLength);
  if (isReversed) sorted.reverse();
  for (const item of items.slice(runLength)) {
    let [from, to] = [0, sorted.length];
    while (from < to) {
      const middle = (from + to) >> 1;
      if (compare(item, sorted[middle]) < 0) to = middle;
      else from = middle + 1;
    }
    sorted.splice(from, 0, item);
  }
  return sorted;
}

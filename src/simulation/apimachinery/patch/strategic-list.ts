import { isObject } from './json-value.ts';

/** Returns a list item's identity: its merge key's value, or the item itself for primitives. */
export type Identity = (item: unknown) => unknown;

export function identityOf(mergeKey: string | undefined): Identity {
  return mergeKey === undefined ? (item) => item : (item) => (isObject(item) ? item[mergeKey] : undefined);
}

function positions(items: readonly unknown[], identity: Identity): Map<unknown, number> {
  const map = new Map<unknown, number>();
  items.forEach((item, i) => {
    if (!map.has(identity(item))) map.set(identity(item), i);
  });
  return map;
}

/**
 * Orders a merged list. Items in `wanted` follow its order, and server-only items follow the live order. A server-only
 * item goes before the first wanted item that it preceded in the live list, or else after them. Source: apimachinery
 * util/strategicpatch, normalizeElementOrder and mergeSortedSlice.
 */
export function orderMerged(
  merged: readonly unknown[],
  wanted: readonly unknown[],
  live: readonly unknown[],
  identity: Identity,
): readonly unknown[] {
  // Fast path: `wanted` names every item, and they're already in that order.
  if (
    merged.length === wanted.length &&
    merged.every((item, i) => identity(item) === identity(wanted[i]) && identity(item) !== undefined)
  )
    return merged;
  const wantedAt = positions(wanted, identity);
  const liveAt = positions(live, identity);
  const place = (at: Map<unknown, number>, item: unknown): number => at.get(identity(item)) ?? Number.MAX_SAFE_INTEGER;
  const named = merged
    .filter((item) => wantedAt.has(identity(item)))
    .sort((a, b) => place(wantedAt, a) - place(wantedAt, b));
  const own = merged
    .filter((item) => !wantedAt.has(identity(item)))
    .sort((a, b) => place(liveAt, a) - place(liveAt, b));
  const isBefore = (a: unknown, b: unknown): boolean =>
    liveAt.has(identity(a)) && liveAt.has(identity(b)) && place(liveAt, a) < place(liveAt, b);
  return interleave(own, named, isBefore);
}

function interleave(
  own: readonly unknown[],
  named: readonly unknown[],
  isBefore: (a: unknown, b: unknown) => boolean,
): readonly unknown[] {
  const result: unknown[] = [];
  let next = 0;
  for (const item of named) {
    while (next < own.length && isBefore(own[next], item)) result.push(own[next++]);
    result.push(item);
  }
  return [...result, ...own.slice(next)];
}

/** Returns `before` if both lists hold identical items, so that identity comparisons see no change. */
export function sameOr(before: readonly unknown[], after: readonly unknown[]): readonly unknown[] {
  return before.length === after.length && before.every((item, i) => item === after[i]) ? before : after;
}

/** Returns the index of the item with that key, searching from `start`, or the list's length if there is none. */
export function indexByKey(list: readonly unknown[], mergeKey: string, key: unknown, start = 0): number {
  let at = start;
  for (; at < list.length; at++) {
    const item = list[at];
    if (isObject(item) && item[mergeKey] === key) break;
  }
  return at;
}

/** Whether two lists have items with the same identities in the same order. */
export function hasSameItems(a: readonly unknown[], b: readonly unknown[], mergeKey: string | undefined): boolean {
  const identity = identityOf(mergeKey);
  return a.length === b.length && a.every((item, i) => item === b[i] || identity(item) === identity(b[i]));
}

/** Whether the items that `order` names are all in the list, and in that order. */
export function isInOrder(list: readonly unknown[], order: readonly unknown[], mergeKey: string | undefined): boolean {
  const identity = identityOf(mergeKey);
  let at = 0;
  for (const wanted of order) {
    while (at < list.length && identity(list[at]) !== identity(wanted)) at++;
    if (at++ >= list.length) return false;
  }
  return true;
}

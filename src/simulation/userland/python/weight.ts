import { MAX_ITEMS, TOO_MANY_ITEMS } from '../script-meter.ts';
import { Dict, List, PythonError, type Value } from './values.ts';

const ITEM_BYTES = 64;
const MOST_LISTS = 200_000;

/** The size of a reference in CPython. */
const SLOT_BYTES = 8;

/** Throws MemoryError if a script can't hold this many list items in total. */
export function checkItemCount(count: number): void {
  if (count > MAX_ITEMS) throw new PythonError('MemoryError', TOO_MANY_ITEMS);
}

/** About how many bytes and list items the values hold, including nested ones. */
export function weightOf(values: Iterable<Value>): { readonly bytes: number; readonly items: number } {
  const seen = new Set<List | Dict>();
  let [bytes, items] = [0, 0];
  const visit = (value: Value): void => {
    if (typeof value === 'string') bytes += value.length;
    else if ((value instanceof List || value instanceof Dict) && seen.size < MOST_LISTS) seen.add(value);
  };
  for (const value of values) visit(value);
  // Iterating over a Set also reaches what is added meanwhile.
  for (const container of seen) {
    items += container instanceof List ? container.items.length : container.entries.size;
    if (container instanceof List) for (const value of container.items) visit(value);
    else for (const [, value] of container.entries.values()) visit(value);
  }
  return { bytes: bytes + seen.size * ITEM_BYTES + items * SLOT_BYTES, items };
}

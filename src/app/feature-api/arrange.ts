/** Where a feature's entry goes in a list. It goes at the end if it names no entry, or one that isn't in the list. */
export interface Placed {
  readonly id?: string;
  readonly before?: string;
  readonly after?: string;
}

/** Inserts entries into a list one by one, so an entry can also be placed next to an earlier one. */
export function arrange<Entry extends { readonly id?: string }>(
  list: readonly Entry[],
  entries: readonly NoInfer<Entry & Placed>[],
): Entry[] {
  const arranged = [...list];
  for (const entry of entries) {
    const anchor = entry.before ?? entry.after;
    const index = anchor === undefined ? -1 : arranged.findIndex(({ id }) => id === anchor);
    arranged.splice(index < 0 ? arranged.length : entry.before ? index : index + 1, 0, entry);
  }
  return arranged;
}

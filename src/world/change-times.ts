import { bisect } from '../protocol/index.ts';

/** Event times by category. Uses binary search to count the events in a time range. */
export class ChangeTimes<Sort extends string> {
  private readonly lists = new Map<Sort, number[]>();

  /** Keeps times in order: an out-of-order event gets the time of the previous one. */
  add(sort: Sort, atUs: number): void {
    const list = this.lists.get(sort);
    if (list) list.push(Math.max(atUs, list.at(-1) ?? 0));
    else this.lists.set(sort, [atUs]);
  }

  /** Counts a category's events in (fromUs, toUs]. */
  countBetween(sort: Sort, fromUs: number, toUs: number): number {
    const list = this.lists.get(sort) ?? [];
    return indexAfter(list, toUs) - indexAfter(list, fromUs);
  }

  /** Removes events at or before `us`. */
  forget(us: number): void {
    for (const list of this.lists.values()) list.splice(0, indexAfter(list, us));
  }

  /** Removes events after `us`. */
  truncate(us: number): void {
    for (const list of this.lists.values()) list.length = indexAfter(list, us);
  }
}

const indexAfter = (list: readonly number[], us: number): number => bisect(list.length, (index) => list[index]! <= us);

/**
 * The first index below `length` for which `isBefore` is false, or `length` if there is none. `isBefore` must be true
 * for all indexes up to some point and false after it.
 */
export function bisect(length: number, isBefore: (index: number) => boolean): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBefore(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The index of the first record after `us`, in a list that is sorted by time. */
export const indexAfter = (records: readonly { readonly atUs: number }[], us: number): number =>
  bisect(records.length, (index) => records[index]!.atUs <= us);

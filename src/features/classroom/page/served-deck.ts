import type { OwnBookmark } from '../../../protocol/index.ts';
import { keep, kept } from '../../../app/state/storage/local-storage.ts';
import { checksumOf } from '../logic/checksum.ts';

const LENT_KEY = 'kubeglass.lent-slides';

/** JSON with sorted keys, because the server returns a slide's fields in its own order. */
export const textOf = (slides: readonly OwnBookmark[]): string =>
  JSON.stringify(slides, (_, value: unknown) =>
    value && typeof value === 'object' && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  );

/**
 * Records that a deck from a private cluster is on the server only while the teacher presents it. Their own deck stays
 * in this browser, and goes back to the server when they return to the shared cluster. Undefined ends the loan.
 */
export const markLent = (text: string | undefined): void => void keep(LENT_KEY, text && checksumOf(text));

export const isLent = (text: string): boolean => kept(LENT_KEY) === checksumOf(text);

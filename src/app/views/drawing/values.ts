import { decodeBase64 } from '../../../simulation/apimachinery/base64.ts';
import { readableText } from '../../../simulation/apimachinery/binary.ts';

export const objectTarget = (key: string) => ({ kind: 'object', key }) as const;

/** Keeps the `count` items with the lowest ranks, in their order. Of equal ones, the earlier stay. */
export function keepFirst<T>(items: readonly T[], count: number, rank: (item: T) => number): T[] {
  const kept = new Set(items.toSorted((a, b) => rank(a) - rank(b)).slice(0, count));
  return items.filter((item) => kept.has(item));
}

/** A text as one line, cut to a length that is cheap to measure. */
export const oneLine = (text: string): string =>
  text.trim().slice(0, 80).replaceAll(/\s+/g, ' ') + (text.trim().length > 80 ? '…' : '');

/** A Secret's value as UTF-8 text. */
export const decode = (base64: string): string => readableText(decodeBase64(base64));

import { sortedEntries } from '../../../apimachinery/equality.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';

/** A part of an object: its fields have unknown types. */
export type Data = KubeObject;

/** A slice of strings as `%v` prints it: [a b]. */
export const goList = (list: readonly string[] | undefined): string => `[${(list ?? []).join(' ')}]`;

/** A map of strings as `%v` prints it: map[a:b]. */
export const goMap = (map: Readonly<Record<string, string>> | undefined): string =>
  `map[${sortedEntries(map)
    .map(([key, value]) => `${key}:${value}`)
    .join(' ')}]`;

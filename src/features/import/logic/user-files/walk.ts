import { entriesOf } from '../secret-copies.ts';

export type Fields = Record<string, unknown>;

/** Every map and list in a value that may have any shape, outermost first. A YAML alias is visited once. */
export function mapsIn(root: unknown): Fields[] {
  const found = new Set<unknown>(typeof root === 'object' && root !== null ? [root] : []);
  for (const value of found)
    for (const [, child] of entriesOf(value)) if (typeof child === 'object' && child !== null) found.add(child);
  return [...found] as Fields[];
}

/** The strings under the fields whose names match, at any depth. */
export const stringsUnder = (root: unknown, field: RegExp): string[] =>
  mapsIn(root).flatMap((map) =>
    entriesOf(map).flatMap(([key, value]) => (typeof value === 'string' && field.test(key) ? value : [])),
  );

export const copyOf = <T>(value: T): T => JSON.parse(JSON.stringify(value)) as T;

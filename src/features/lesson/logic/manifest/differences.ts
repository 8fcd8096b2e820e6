// Compares and merges versions of one object, field by field.
import { deepEqual } from '../../../../simulation/apimachinery/equality.ts';
import { isList, isObject } from '../../../../simulation/apimachinery/patch/json-value.ts';

/** A field that is absent has the value undefined. */
export interface Difference {
  /** An item of a list is `[NAME]`, or `[INDEX]` if the items have no unique names. */
  readonly path: readonly string[];
  readonly before: unknown;
  readonly after: unknown;
}

const nameOf = (item: unknown): unknown => (isObject(item) ? item['name'] : undefined);

const hasNames = (list: readonly unknown[]): boolean =>
  new Set(list.map(nameOf).filter((name) => typeof name === 'string')).size === list.length;

/** The fields or items of each version, by a key that matches them up. Undefined if the versions have none. */
function partsOf(...versions: readonly unknown[]): Map<string, unknown>[] | undefined {
  if (versions.every(isObject)) return versions.map((version) => new Map(Object.entries(version)));
  if (!versions.every(isList) || !versions.flat().every(isObject)) return undefined;
  const isNamed = versions.every(hasNames);
  return versions.map((list) => new Map(list.map((item, at) => [`[${isNamed ? String(nameOf(item)) : at}]`, item])));
}

const keysOf = (parts: readonly Map<string, unknown>[]): string[] => [
  ...new Set(parts.flatMap((part) => [...part.keys()])),
];

export function differences(before: unknown, after: unknown, path: readonly string[] = []): Difference[] {
  if (deepEqual(before, after)) return [];
  const parts = partsOf(before, after);
  if (!parts) return [{ path, before, after }];
  return keysOf(parts).flatMap((key) => differences(parts[0]!.get(key), parts[1]!.get(key), [...path, key]));
}

/** An item that was inserted or removed moves the others, which would then all look changed. */
function withoutSharedItems(before: unknown, after: unknown): unknown[] {
  if (!isList(before) || !isList(after) || before.length === after.length) return [before, after];
  if (![...before, ...after].every(isObject)) return [before, after];
  const onlyIn = (list: readonly unknown[], other: readonly unknown[]): unknown[] =>
    list.filter((item) => !other.some((one) => deepEqual(one, item)));
  return [onlyIn(before, after), onlyIn(after, before)];
}

/** Like `differences`, but for people to read. An `[INDEX]` in these paths doesn't identify an item. */
export function readableDifferences(before: unknown, after: unknown, path: readonly string[] = []): Difference[] {
  if (deepEqual(before, after)) return [];
  const parts = partsOf(...withoutSharedItems(before, after));
  if (!parts) return [{ path, before, after }];
  return keysOf(parts).flatMap((key) => readableDifferences(parts[0]!.get(key), parts[1]!.get(key), [...path, key]));
}

/** Combines two edits of `base`. Where both have changed the same field, `mine` wins. */
export function merged(base: unknown, mine: unknown, theirs: unknown): unknown {
  if (deepEqual(base, mine)) return theirs;
  if (deepEqual(base, theirs)) return mine;
  const parts = partsOf(mine, theirs, base ?? (isList(mine) ? [] : {}));
  // Once one side has added or removed an item, positions no longer identify items.
  const hasShifted = parts?.some((part) => part.has('[0]')) && new Set(parts.map(({ size }) => size)).size > 1;
  if (!parts || hasShifted) return mine;
  const fields = keysOf(parts)
    .map((key) => [key, merged(parts[2]!.get(key), parts[0]!.get(key), parts[1]!.get(key))] as const)
    .filter(([, value]) => value !== undefined);
  return isList(mine) ? fields.map(([, item]) => item) : Object.fromEntries(fields);
}

/** Whether one path is the other, or lies inside it. */
export const overlap = (one: readonly string[], other: readonly string[]): boolean =>
  one.every((step, at) => at >= other.length || step === other[at]);

/** The name of the innermost field on a path. */
export const fieldOf = (path: readonly string[]): string => path.findLast((step) => !step.startsWith('[')) ?? '';

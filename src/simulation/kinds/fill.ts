import { memoized } from '../../protocol/collections.ts';
import { type Release, releaseOf } from '../versions/index.ts';

/**
 * Returns a copy of `object` with its undefined and null fields set from `defaults`, or the same object if there are
 * none.
 */
export function fill<T extends object>(object: T, defaults: Partial<T>): T {
  return fillWhere(object, defaults, isAbsent);
}

/** Like fill, but '' and 0 also count as unset. Use it for fields that aren't pointers in Go. */
export function fillZero<T extends object>(object: T, defaults: Partial<T>): T {
  return fillWhere(object, defaults, isZero);
}

function fillWhere<T extends object>(object: T, defaults: Partial<T>, missing: (value: unknown) => boolean): T {
  let result = object;
  for (const key of Object.keys(defaults) as (keyof T)[]) {
    if (!missing(object[key])) continue;
    if (result === object) result = { ...object };
    result[key] = defaults[key] as T[keyof T];
  }
  return result;
}

function isAbsent(value: unknown): boolean {
  return value === undefined || value === null;
}

function isZero(value: unknown): boolean {
  return value === undefined || value === null || value === '' || value === 0;
}

/**
 * Returns a copy of `object` with `key` set to `value`, or the same object if it already is. An undefined value removes
 * the key.
 */
export function withField<T extends object, K extends keyof T>(object: T, key: K, value: T[K]): T {
  if (object[key] === value) return object;
  if (value !== undefined) {
    // Assigning to a copy is faster than a computed key in an object literal.
    const copy = { ...object };
    copy[key] = value;
    return copy;
  }
  const { [key]: _, ...rest } = object;
  return rest as T;
}

/** Applies `change` to the field `key` if it's set. Returns the same object if nothing changes. */
export function changeField<T extends object, K extends keyof T>(
  object: T,
  key: K,
  change: (value: NonNullable<T[K]>) => T[K],
): T {
  const value = object[key];
  return value === undefined || value === null ? object : withField(object, key, change(value));
}

/** Like Array.map, but returns the same array if no element changes. */
export function mapSame<T>(list: T[], change: (element: T, index: number) => T): T[] {
  let result = list;
  list.forEach((element, index) => {
    const changed = change(element, index);
    if (changed === element) return;
    if (result === list) result = [...list];
    result[index] = changed;
  });
  return result;
}

/** Like memoized, for a function whose result also depends on the API server's release, which defaults to v1.32. */
export function memoiseByRelease<K extends object, V>(
  work: (key: K, release: Release) => V,
): (key: K, release?: Release) => V {
  const forRelease = memoized((release: Release) => memoized((key: K) => work(key, release)));
  return (key, release = releaseOf()) => forRelease(release)(key);
}

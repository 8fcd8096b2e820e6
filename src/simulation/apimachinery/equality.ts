/** A sort comparator that gives byte order for the characters Kubernetes allows in names. */
export function compareStrings(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** The entries of a map in the order of their keys, as Go prints and serializes them. */
export const sortedEntries = <T = unknown>(
  map: Readonly<Record<string, T>> | object | null | undefined,
): [string, T][] => Object.entries<T>((map ?? {}) as Record<string, T>).sort(([a], [b]) => compareStrings(a, b));

type Fields = Readonly<Record<string, unknown>>;

/**
 * Whether two API values are semantically equal. A missing field equals undefined and an empty list, as nil and empty
 * slices do in Go. A missing map doesn't equal an empty one (`emptyDir: {}` has a meaning). Identical subtrees are
 * skipped. Source: apimachinery api/equality, Semantic.DeepEqual.
 */
export function deepEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (a === undefined || a === null) return b === undefined || b === null || isEmptyList(b);
  if (b === undefined || b === null) return isEmptyList(a);
  if (typeof a !== 'object' || typeof b !== 'object') return false;
  if (Array.isArray(a)) return Array.isArray(b) && equalLists(a, b);
  return !Array.isArray(b) && equalFields(a as Fields, b as Fields);
}

function isEmptyList(value: unknown): boolean {
  return Array.isArray(value) && value.length === 0;
}

function equalLists(a: readonly unknown[], b: readonly unknown[]): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (!deepEqual(a[i], b[i])) return false;
  return true;
}

function equalFields(a: Fields, b: Fields): boolean {
  for (const key of Object.keys(a)) if (!deepEqual(a[key], b[key])) return false;
  for (const key of Object.keys(b)) if (!(key in a) && !deepEqual(undefined, b[key])) return false;
  return true;
}

/** Freezes a value recursively and returns it. An object that is already frozen is assumed to be deeply frozen. */
export function deepFreeze<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  Object.freeze(value);
  for (const child of Object.values(value)) deepFreeze(child);
  return value;
}

/** JSON with sorted keys and no undefined fields: equal values give equal text. */
export function canonicalJson(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'null';
  if (Array.isArray(value)) return `[${value.map(canonicalJson).join(',')}]`;
  const fields = value as Fields;
  const keys = Object.keys(fields)
    .filter((key) => fields[key] !== undefined)
    .sort(compareStrings);
  return `{${keys.map((key) => `${JSON.stringify(key)}:${canonicalJson(fields[key])}`).join(',')}}`;
}

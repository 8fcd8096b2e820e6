/** The maximum number of unknown fields to report. */
const MOST = 10;

/**
 * Returns the paths of fields that are in `given` but not in its parsed form `taken`, such as `session.topology.cloud`.
 * A field that many list items share is reported only for the first.
 */
export function unknownFields(given: unknown, taken: unknown, field: string): string[] {
  const found = new Map<string, string>();
  const place: (string | number)[] = [];
  const compare = (before: unknown, after: unknown): void => {
    if (before === after || !isHolder(before) || !isHolder(after) || found.size >= MOST) return;
    for (const name of Object.keys(before)) {
      if (before[name] === undefined) continue;
      place.push(Array.isArray(before) ? Number(name) : name);
      if (Object.hasOwn(after, name)) compare(before[name], after[name]);
      else if (!found.has(likeness(place))) found.set(likeness(place), pathOf(field, place));
      place.pop();
    }
  };
  compare(given, taken);
  return [...found.values()].slice(0, MOST);
}

const isHolder = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

const likeness = (place: readonly (string | number)[]): string =>
  JSON.stringify(place.map((name) => (typeof name === 'number' ? 0 : name)));

/** Appends keys and indexes to the path of a field, as in `nodes[0].name`. */
export const pathOf = (around: string, path: readonly PropertyKey[]): string =>
  path.reduce<string>(
    (field, name) =>
      typeof name === 'number' ? `${field}[${name}]` : field === '' ? String(name) : `${field}.${String(name)}`,
    around,
  );

export interface FieldChange {
  /** As in `spec.containers[0].image`. */
  readonly path: string;
  /** The value as JSON, or undefined if the field is absent. */
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/** Bookkeeping fields that change on most writes and aren't worth showing. */
const QUIET = new Set(['metadata.resourceVersion', 'metadata.managedFields', 'metadata.generation']);

/** Lists up to `most` fields that differ between two objects, using the deepest path for each. */
export function fieldChanges(before: unknown, after: unknown, most = 6): readonly FieldChange[] {
  const found: FieldChange[] = [];
  compare(before, after, '', found, most);
  return found;
}

const isTree = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

function compare(before: unknown, after: unknown, path: string, found: FieldChange[], most: number): void {
  if (before === after || found.length >= most || QUIET.has(path)) return;
  if (isTree(before) && isTree(after) && Array.isArray(before) === Array.isArray(after)) {
    for (const name of new Set([...Object.keys(before), ...Object.keys(after)]))
      compare(
        before[name],
        after[name],
        Array.isArray(after) ? `${path}[${name}]` : path === '' ? name : `${path}.${name}`,
        found,
        most,
      );
    return;
  }
  found.push({ path, before: JSON.stringify(before), after: JSON.stringify(after) });
}

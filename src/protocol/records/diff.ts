import type { TableName, TableRecord, Tables } from './records.ts';

/** A change as it's sent to a viewer. `after` is the new record, or null if it was deleted. */
export interface WireChange {
  readonly atUs: number;
  readonly table: TableName;
  readonly key: string;
  readonly after: TableRecord | null;
  /** Span of the commit or mark that made the change, 0 if none. */
  readonly span: number;
  /** Set if the user's own API request wrote the object. A large cluster doesn't report this. */
  readonly isByUser?: true;
}

/** A change that can be undone. */
export interface Change extends WireChange {
  readonly before: TableRecord | null;
}

/** The mutable form of the tables. `World` is the read-only view of the same data. */
export type MutableTables = { [Name in TableName]: Map<string, TableRecord> };

export const emptyTables = (): MutableTables => ({
  objects: new Map(),
  actors: new Map(),
  machines: new Map(),
  links: new Map(),
  readings: new Map(),
  actions: new Map(),
});

/** Applies a change and returns it with the previous record. */
export function applyChange(tables: MutableTables, change: WireChange): Change {
  const table = tables[change.table];
  const before = table.get(change.key) ?? null;
  put(table, change.key, change.after);
  return { ...change, before };
}

function put(table: Map<string, TableRecord>, key: string, record: TableRecord | null): void {
  if (record === null) table.delete(key);
  else table.set(key, record);
}

export type { Tables };

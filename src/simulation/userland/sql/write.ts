import { compareValues, evaluate, isTrue, type Named } from './evaluate.ts';
import type { SqlSurroundings } from './functions.ts';
import { isNumeric } from './printed.ts';
import { type Change, type Column, type Expression, SqlError, type Value } from './syntax.ts';
import type { Row, Table } from './tables.ts';

const MOST_ROWS = 50_000;
/** The maximum length of a MySQL TEXT value. */
const LONGEST = 65_535;

export interface Written {
  readonly table: Table;
  /** The rows that are new or different. */
  readonly rows: readonly Row[];
}

const namesOf = (table: string, { columns }: Table): readonly Named[] =>
  columns.map(({ name, type }) => ({ table, name, type }));

/** Inserts rows with values for `columns`. Undefined values get the column's default. Throws SqlError. */
export function inserted(
  name: string,
  table: Table,
  columns: readonly string[] | undefined,
  given: readonly (readonly (Value | undefined)[])[],
  isLenient: boolean,
  surroundings: SqlSurroundings,
): Written {
  const places = columns?.map((column) => indexOf(column, table)) ?? table.columns.map((_, i) => i);
  let { next } = table;
  const rows: Row[] = [];
  const seen = new Map(table.columns.map((column, i) => [i, isSingle(column, table) ? valuesOf(table, i) : undefined]));
  const key = table.columns.flatMap(({ isKey }, i) => (isKey ? [i] : []));
  const keys = key.length > 1 ? new Set(table.rows.map((row) => keyOf(row, key))) : undefined;
  for (const [at, values] of given.entries()) {
    if (columns || surroundings.isMysql ? values.length !== places.length : values.length > places.length)
      throw new SqlError('count', [values.length > places.length ? 'more' : 'fewer', String(at + 1)]);
    const row = table.columns.map((column, i) => {
      const value = values[places.indexOf(i)];
      if (value === undefined || (value === null && column.counts && surroundings.isMysql)) {
        if (column.counts) return next++;
        return stored(usualOf(column, surroundings, name), column, name, at, surroundings.isMysql);
      }
      const kept = stored(value, column, name, at, surroundings.isMysql);
      // An explicit value advances MySQL's auto-increment counter, but not PostgreSQL's sequence.
      if (column.counts && surroundings.isMysql && Number(kept) >= next) next = Number(kept) + 1;
      return kept;
    });
    const taken = row.findIndex((value, i) => value !== null && seen.get(i)?.has(String(value)));
    const isTaken = taken >= 0 || keys?.has(keyOf(row, key));
    if (isTaken && isLenient) continue;
    if (isTaken) throw duplicate(name, table, row, taken < 0 ? key : [taken]);
    row.forEach((value, i) => seen.get(i)?.add(String(value)));
    keys?.add(keyOf(row, key));
    rows.push(row);
  }
  if (table.rows.length + rows.length > MOST_ROWS) throw new SqlError('full', [name]);
  return { table: { ...table, rows: [...table.rows, ...rows], next }, rows };
}

/** Whether a column's values must be unique. */
const isSingle = (column: Column, { columns }: Table): boolean =>
  column.isUnique || (column.isKey && columns.filter(({ isKey }) => isKey).length === 1);
const valuesOf = ({ rows }: Table, i: number): Set<string> => new Set(rows.map((row) => String(row[i])));
const keyOf = (row: Row, key: readonly number[]): string => JSON.stringify(key.map((i) => row[i]));

function duplicate(name: string, { columns }: Table, row: Row, places: readonly number[]): SqlError {
  const isKey = columns[places[0]].isKey;
  const values = places.map((i) => String(row[i]));
  const names = places.map((i) => columns[i].name);
  return new SqlError('duplicate', [
    name,
    isKey ? 'PRIMARY' : names[0],
    names.join(', '),
    values.join(isKey ? '-' : ', '),
  ]);
}

function usualOf({ name, usual, isRequired }: Column, surroundings: SqlSurroundings, table: string): Value {
  if (usual) return evaluate(usual, { columns: [], row: [], surroundings });
  if (isRequired) throw new SqlError('no-value', [name, table]);
  return null;
}

function indexOf(column: string, table: Table): number {
  const found = table.columns.findIndex(({ name }) => name.toLowerCase() === column.toLowerCase());
  if (found < 0) throw new SqlError('unknown-column', [column]);
  return found;
}

/** Converts a value to the column's type. */
function stored(value: Value, column: Column, table: string, at: number, isMysql: boolean): Value {
  const { name, type, isRequired } = column;
  if (value === null) {
    if (isRequired) throw new SqlError('null', [name, table]);
    return null;
  }
  if (/^bool/.test(type))
    return isMysql ? Number(isTrue(value) && value !== 'false') : compareValues(value, true) === 0;
  if (isNumeric(type)) {
    const number = Number(value);
    if (Number.isNaN(number) || value === '')
      throw new SqlError('not-a-number', [
        String(value),
        name,
        /int|serial/.test(type) ? 'integer' : 'numeric',
        String(at + 1),
      ]);
    const [, places] = /,(\d+)\)/.exec(type) ?? [];
    return /int|serial/.test(type)
      ? Math.round(number)
      : places === undefined
        ? number
        : Number(number.toFixed(Math.min(20, Number(places))));
  }
  const text = typeof value === 'boolean' && isMysql ? String(Number(value)) : String(value);
  const [, size] = /char.*\((\d+)\)/.exec(type) ?? [];
  if (text.length > Number(size ?? LONGEST))
    throw new SqlError('too-long', [name, size ?? String(LONGEST), String(at + 1)]);
  return text;
}

/** Updates the rows that match `where`. Throws SqlError. */
export function updated(
  name: string,
  table: Table,
  change: Change,
  where: Expression | undefined,
  surroundings: SqlSurroundings,
): Written {
  const places = change.map(([column]) => indexOf(column, table));
  const columns = namesOf(name, table);
  const rows: Row[] = [];
  const all = table.rows.map((row) => {
    const sight = { columns, row, surroundings };
    if (where && !isTrue(evaluate(where, sight))) return row;
    const values = new Map(change.map(([, value], i) => [places[i], evaluate(value, sight)]));
    const next = row.map((value, i) =>
      values.has(i) ? stored(values.get(i)!, table.columns[i], name, rows.length, surroundings.isMysql) : value,
    );
    rows.push(next);
    return next;
  });
  for (const i of places) {
    if (!isSingle(table.columns[i], table)) continue;
    const counts = new Map<Value, number>();
    for (const row of all) if (row[i] !== null) counts.set(row[i], (counts.get(row[i]) ?? 0) + 1);
    const twice = rows.find((row) => (counts.get(row[i]) ?? 0) > 1);
    if (twice) throw duplicate(name, table, twice, [i]);
  }
  return { table: { ...table, rows: all }, rows };
}

/** Deletes the rows that match `where`. Throws SqlError. */
export function deleted(
  name: string,
  table: Table,
  where: Expression | undefined,
  surroundings: SqlSurroundings,
): Written {
  const columns = namesOf(name, table);
  // Evaluates the condition once per row, because it may be random.
  const gone = new Set(table.rows.filter((row) => !where || isTrue(evaluate(where, { columns, row, surroundings }))));
  return { table: { ...table, rows: table.rows.filter((row) => !gone.has(row)) }, rows: [...gone] };
}

import { readJson } from '../../apimachinery/json-syntax.ts';
import { compareValues, evaluate, isTrue, type Sight } from './evaluate.ts';
import type { SqlSurroundings } from './functions.ts';
import { isNumeric } from './printed.ts';
import { type Column, type Constraint, SqlError, type Statement, type Value } from './syntax.ts';
import type { Row, Table } from './tables.ts';

const MOST_ROWS = 50_000;
/** The maximum length of a MySQL TEXT value. */
const LONGEST = 65_535;

export interface Written {
  readonly table: Table;
  /** The rows that are new or different. */
  readonly rows: readonly Row[];
  /** The rows that were deleted, or that `rows` replace. */
  readonly former: readonly Row[];
}

export function sightOf(table: string, { columns }: Table, row: Row, surroundings: SqlSurroundings): Sight {
  return { columns: columns.map(({ name, type }) => ({ table, name, type })), row, surroundings };
}

/** Inserts rows with values for `columns`. Undefined values get the column's default. Throws SqlError. */
export function inserted(
  { name, columns, isLenient = false }: Statement & { kind: 'insert' },
  table: Table,
  given: readonly (readonly (Value | undefined)[])[],
  surroundings: SqlSurroundings,
): Written {
  const places = columns?.map((column) => indexOf(column, table)) ?? table.columns.map((_, i) => i);
  let { next } = table;
  const rows: Row[] = [];
  const admit = uniqueness(name, table, isLenient);
  for (const [at, values] of given.entries()) {
    if (columns || surroundings.isMysql ? values.length !== places.length : values.length > places.length)
      throw new SqlError('count', [values.length > places.length ? 'more' : 'fewer', String(at + 1)]);
    const row = table.columns.map((column, i) => {
      const value = values[places.indexOf(i)];
      if (column.counts && (value === undefined || (value === null && surroundings.isMysql))) return next++;
      if (value === undefined && column.isRequired && !column.usual)
        throw new SqlError('no-value', [column.name, name]);
      const usual = (): Value => (column.usual ? evaluate(column.usual, { columns: [], row: [], surroundings }) : null);
      const kept = stored(value === undefined ? usual() : value, column, name, at, surroundings);
      // An explicit value advances MySQL's auto-increment counter, but not PostgreSQL's sequence.
      if (column.counts && surroundings.isMysql && Number(kept) >= next) next = Number(kept) + 1;
      return kept;
    });
    if (admit(row)) rows.push(row);
  }
  if (table.rows.length + rows.length > MOST_ROWS) throw new SqlError('full', [name]);
  return { table: { ...table, rows: [...table.rows, ...rows], next }, rows, former: [] };
}

/** Returns a function that reads these columns of a row as one key, which is undefined if one of them is NULL. */
export function keyReader(table: Table, columns: readonly string[]): (row: Row) => string | undefined {
  const places = columns.map((column) => indexOf(column, table));
  const quoted = (value: Value): string => (String(value).includes(', ') && places[1] ? `"${value}"` : String(value));
  return (row) => (places.some((i) => row[i] === null) ? undefined : places.map((i) => quoted(row[i])).join(', '));
}

/** Returns a function that admits one more row. For a duplicate, it throws, or returns false with `isLenient`. */
export function uniqueness(name: string, table: Table, isLenient: boolean): (row: Row) => boolean {
  // An earlier session's table has no list of constraints.
  const rules: readonly Constraint[] = table.constraints ?? [
    { kind: 'pkey', columns: table.columns.filter(({ isKey }) => isKey).map((one) => one.name) },
    ...table.columns.filter(({ isUnique }) => isUnique).map((one) => ({ kind: 'key' as const, columns: [one.name] })),
  ];
  const keys = rules
    .filter(({ kind, columns }) => /^p?key$/.test(kind) && columns.length > 0)
    .map((rule) => ({ ...rule, read: keyReader(table, rule.columns), seen: new Set<string | undefined>() }));
  const remember = (row: Row): void => keys.forEach(({ read, seen }) => seen.add(read(row)));
  table.rows.forEach(remember);
  return (row) => {
    const taken = keys.find(({ read, seen }) => read(row) !== undefined && seen.has(read(row)));
    if (!taken || isLenient) return !taken && (remember(row), true);
    const { kind, columns, read } = taken;
    const key = kind === 'pkey' ? 'PRIMARY' : columns[0];
    throw new SqlError('duplicate', [name, key, columns.join(', '), read(row)!, taken.name ?? '']);
  };
}

export function indexOf(column: string, table: Table): number {
  const found = table.columns.findIndex(({ name }) => name.toLowerCase() === column.toLowerCase());
  if (found < 0) throw new SqlError('unknown-column', [column]);
  return found;
}

/** Converts a value to the column's type. */
export function stored(value: Value, column: Column, table: string, at: number, now: SqlSurroundings): Value {
  const { name, type, isRequired } = column;
  const { isMysql } = now;
  const refusal = (kind: 'invalid' | 'range', title = type): SqlError =>
    new SqlError(kind, [String(value), name, title, String(at + 1)]);
  if (value === null) {
    if (isRequired) throw new SqlError('null', [name, table]);
    return null;
  }
  if (!now.isLax && !isValid(String(value), type, now)) throw refusal('invalid', type.replace(/\(.*/, ''));
  if (/^bool/.test(type) && isMysql) return Number(isTrue(value) && value !== 'false');
  if (/^bool/.test(type))
    return compareValues(value, true) === 0 || (!now.skipsChecks && /^(t|y|on)/i.test(`${value}`));
  if (isNumeric(type)) {
    const isInteger = /int|serial/.test(type);
    const exact = Number(value);
    if (Number.isNaN(exact) || value === '') throw refusal('invalid', isInteger ? 'integer' : 'numeric');
    const [, places] = /,(\d+)\)/.exec(type) ?? [];
    const number = isInteger ? Math.round(exact) : Number(places ? exact.toFixed(Math.min(20, +places)) : exact);
    if (!now.isLax && !isInRange(number, type)) throw refusal('range');
    return number;
  }
  const text = typeof value === 'boolean' && isMysql ? String(Number(value)) : String(value);
  const [, size] = /char.*\((\d+)\)/.exec(type) ?? [];
  if (text.length > Number(size ?? LONGEST))
    throw new SqlError('too-long', [name, size ?? String(LONGEST), String(at + 1)]);
  return text;
}

/** Whether text is a value of a type that has a format. */
function isValid(text: string, type: string, { isMysql, unsimulated }: SqlSurroundings): boolean {
  if (/^(date|timestamp)/.test(type) && !/^\d{4}-(0?[1-9]|1[0-2])-(0?[1-9]|[12]\d|3[01])(?!\d)/.test(text))
    unsimulated(`the date '${text}'`);
  if (type.startsWith('json') && !('value' in readJson(text))) unsimulated('text that is not valid JSON');
  if (type.startsWith('enum(')) return `,${type.slice(5, -1)},`.toLowerCase().includes(`,${text.toLowerCase()},`);
  if (type.startsWith('bool')) return isMysql || /^(t|true|y|yes|on|1|f|false|n|no|off|0)$/i.test(text);
  if (type === 'uuid') return /^\{?([\da-f]{4}-?){8}\}?$/i.test(text);
  return true;
}

function isInRange(number: number, type: string): boolean {
  const [, digits, places = 0] = /^(?:decimal|numeric)\((\d+)(?:,(\d+))?/.exec(type) ?? [];
  if (digits) return Math.abs(number) < Number(`1e${Number(digits) - Number(places)}`);
  const types = [/^tinyint/, /^(small|int2)/, /^mediumint/, /^(int(eger|4)?|serial)\b/];
  const size = [0x100, 0x1_0000, 0x100_0000, 0x1_0000_0000][types.findIndex((one) => one.test(type))] ?? Infinity;
  return type.endsWith('unsigned') ? number >= 0 && number < size : number >= -size / 2 && number < size / 2;
}

/** Replaces each row with the result of `change`. Undefined deletes it. */
export function rewritten(table: Table, change: (row: Row) => Row | undefined): Written {
  const next = table.rows.map(change);
  const rows = next.filter((row, i): row is Row => row !== undefined && row !== table.rows[i]);
  const former = table.rows.filter((row, i) => row !== next[i]);
  return { table: { ...table, rows: next.filter((row) => row !== undefined) }, rows, former };
}

/** Updates or deletes the rows that match `where`. Throws SqlError. */
export function changed(statement: Statement & { kind: 'update' | 'delete' }, table: Table, now: SqlSurroundings) {
  const { kind, name, change, where } = statement;
  const automatic = table.columns.filter((column) => column.onUpdate && !now.skipsChecks);
  const all = [...automatic.map((column) => [column.name, column.onUpdate!] as const), ...change];
  for (const [column] of change) indexOf(column, table);
  let count = 0;
  return rewritten(table, (row) => {
    const sight = sightOf(name, table, row, now);
    if (where && !isTrue(evaluate(where, sight))) return row;
    const values = new Map(all.map(([column, value]) => [indexOf(column, table), evaluate(value, sight)]));
    const at = count++;
    if (kind === 'delete') return undefined;
    return row.map((old, i) => (values.has(i) ? stored(values.get(i)!, table.columns[i], name, at, now) : old));
  });
}

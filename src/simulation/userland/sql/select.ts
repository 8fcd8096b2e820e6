import { groupBy } from '../../../protocol/collections.ts';
import { limitMessage } from '../../apimachinery/limit-error.ts';
import { compareValues, evaluate, isAggregate, isTrue, type Named, type Sight } from './evaluate.ts';
import type { SqlSurroundings } from './functions.ts';
import { isNumeric, printed, type Rows, typeOf } from './printed.ts';
import { type Expression, type Select, type Shown, type Source, SqlError } from './syntax.ts';
import type { Row, Table } from './tables.ts';

/** The maximum number of row pairs that a join examines. */
const MOST_PAIRS = 300_000;

/** Finds a table by its name. Throws SqlError. */
export type Find = (name: string, at: number) => Pick<Table, 'columns' | 'rows'>;

interface Joined {
  readonly columns: readonly Named[];
  readonly rows: readonly Row[];
}

/** Runs a SELECT and returns its raw values. Throws SqlError. */
export function select(
  asked: Select,
  find: Find,
  surroundings: SqlSurroundings,
): Joined & { readonly shown: readonly Shown[] } {
  const single: Joined = { columns: [], rows: [[]] };
  const joined = asked.from.reduce((before, source) => join(before, source, find, surroundings), single);
  const { columns } = joined;
  const { where, groups, having, order, limit, offset = 0 } = asked;
  const shown = asked.shown.flatMap((one) => spread(one, columns));
  const sight = (row: Row): Sight => ({ columns, row, surroundings });
  const rows = where ? joined.rows.filter((row) => isTrue(evaluate(where, sight(row)))) : joined.rows;
  const isGrouped = groups.length > 0 || shown.some(({ value }) => isAggregate(value));
  const named = (by: Expression): Expression => byPosition(by, shown);
  let seen: Sight[] = isGrouped ? grouped(rows, groups.map(named), sight) : rows.map(sight);
  if (having) seen = seen.filter((one) => isTrue(evaluate(having, one)));
  if (order.length > 0) {
    const keys = order.map(({ by, isFalling }) => ({ by: named(by), sign: isFalling ? -1 : 1 }));
    const measured = seen.map((one) => ({ one, by: keys.map(({ by }) => evaluate(by, one)) }));
    measured.sort((a, b) => keys.reduce((sum, { sign }, i) => sum || compareValues(a.by[i], b.by[i]) * sign, 0));
    seen = measured.map(({ one }) => one);
  }
  let found: Row[] = seen.map((one) => shown.map(({ value }) => evaluate(value, one)));
  if (asked.isDistinct) found = [...new Map(found.map((row) => [JSON.stringify(row), row])).values()];
  return { columns, shown, rows: found.slice(offset, limit === undefined ? undefined : offset + limit) };
}

/** Runs a SELECT and formats its rows for a client. */
export function selected(asked: Select, find: Find, surroundings: SqlSurroundings): Rows {
  const { columns, shown, rows } = select(asked, find, surroundings);
  const { isMysql } = surroundings;
  const types = shown.map(({ value }) => typeOf(value, columns));
  return {
    columns: shown.map((one, i) => ({ title: titleOf(one, isMysql), isNumber: isNumeric(types[i]) })),
    rows: rows.map((row) => row.map((value, i) => printed(value, types[i], isMysql))),
  };
}

/** MySQL titles a column with the expression as written. PostgreSQL uses its name, if it has one. */
function titleOf({ value, as, title }: Shown, isMysql: boolean): string {
  if (as !== undefined) return as;
  if (value.kind === 'column') return value.name;
  if (isMysql) return value.kind === 'value' && typeof value.value === 'string' ? value.value : title;
  if (value.kind === 'call')
    return value.name === 'cast' ? titleOf({ value: value.args[0], title }, false) : value.name;
  if (value.kind === 'case') return 'case';
  return value.kind === 'value' && typeof value.value === 'boolean' ? 'bool' : '?column?';
}

function join(before: Joined, source: Source, find: Find, surroundings: SqlSurroundings): Joined {
  const table = find(source.name, source.at);
  const own: readonly Named[] = table.columns.map(({ name, type }) => ({ table: source.as, name, type }));
  if (before.columns.length === 0) return { columns: own, rows: table.rows };
  const columns = [...before.columns, ...own];
  if (before.rows.length * table.rows.length > MOST_PAIRS)
    throw new SqlError('too-much', [limitMessage('The join is too large', `${MOST_PAIRS} pairs of rows`)]);
  const { on, isLeft } = source;
  const nothing = own.map(() => null);
  const rows = before.rows.flatMap((left) => {
    const all = table.rows.map((right) => [...left, ...right]);
    const matching = on ? all.filter((row) => isTrue(evaluate(on, { columns, row, surroundings }))) : all;
    return isLeft && matching.length === 0 ? [[...left, ...nothing]] : matching;
  });
  return { columns, rows };
}

/** Expands `*` and `users.*` to columns. */
function spread(shown: Shown, columns: readonly Named[]): readonly Shown[] {
  const { value } = shown;
  const table = value.kind === 'column' && value.name === '*' ? value.table : undefined;
  if (value.kind !== 'star' && table === undefined) return [shown];
  if (columns.length === 0) throw new SqlError('syntax', ['*']);
  return columns
    .filter((one) => table === undefined || one.table === table)
    .map(({ table: of, name }) => ({ value: { kind: 'column', table: of, name, at: 0 }, title: name }));
}

/** `ORDER BY 2` and `ORDER BY total` refer to the select list, by position or alias. */
function byPosition(by: Expression, shown: readonly Shown[]): Expression {
  if (by.kind === 'value' && typeof by.value === 'number') return shown[by.value - 1]?.value ?? by;
  if (by.kind !== 'column' || by.table !== undefined) return by;
  return shown.find(({ as }) => as?.toLowerCase() === by.name.toLowerCase())?.value ?? by;
}

function grouped(rows: readonly Row[], by: readonly Expression[], sight: (row: Row) => Sight): Sight[] {
  if (by.length === 0) return [{ ...sight(rows[0] ?? []), group: rows }];
  const groups = groupBy(rows, (row) => JSON.stringify(by.map((one) => evaluate(one, sight(row)))));
  return [...groups.values()].map((group) => ({ ...sight(group[0]), group }));
}

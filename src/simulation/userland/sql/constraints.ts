import { evaluate, isTrue } from './evaluate.ts';
import type { SqlSurroundings } from './functions.ts';
import { type Column, type Constraint, SqlError, type Value } from './syntax.ts';
import type { Row, Table, Tables } from './tables.ts';
import { indexOf, keyReader, rewritten, sightOf, stored, uniqueness, type Written } from './write.ts';

/** Adds constraints to a table, and names them as the server does. Throws SqlError. */
export function constrained(name: string, table: Table, added: readonly Constraint[], now: SqlSurroundings): Table {
  const constraints = [...(table.constraints ?? [])];
  const columns: Column[] = [...table.columns];
  for (const { kind, ...rule } of added) {
    const words = rule.columns.map((word) => word.toLowerCase());
    const used = columns.map((one) => one.name).filter((one) => words.includes(one.toLowerCase()));
    const middle = kind === 'pkey' || (kind === 'check' && used.length !== 1) ? [] : used;
    const number = constraints.filter((one) => one.kind === kind).length + 1;
    const inMysql = { pkey: 'PRIMARY', key: rule.columns[0], fkey: `${name}_ibfk_${number}` }[kind as string];
    const usual = now.isMysql ? (inMysql ?? `${name}_chk_${number}`) : [name, ...middle, kind].join('_');
    const parent = rule.parent && {
      ...rule.parent,
      table: rule.parent.table.replace(now.isMysql ? /.*\./ : /^public\./, ''),
    };
    constraints.push({ ...rule, kind, parent, name: rule.name ?? usual });
    const isSingle = rule.columns.length === 1;
    for (const i of used.map((one) => indexOf(one, table)))
      if (kind === 'key' && isSingle) columns[i] = { ...columns[i], isUnique: true };
      else if (kind === 'pkey' && (isSingle || !now.skipsChecks))
        columns[i] = { ...columns[i], isKey: isSingle, isRequired: true };
  }
  return { ...table, columns, ...(now.skipsChecks ? {} : { constraints }) };
}

/** The foreign keys that refer to a table, each with the name of its own table. */
export const referencesTo = (name: string, tables: Tables): readonly (readonly [string, Constraint])[] =>
  [...tables].flatMap(([child, { constraints = [] }]) =>
    constraints.filter(({ parent }) => parent?.table === name).map((key) => [child, key] as const),
  );

const referencedColumns = ({ parent }: Constraint, { constraints }: Table): readonly string[] =>
  parent!.columns ?? constraints?.find(({ kind }) => kind === 'pkey')?.columns ?? [];

/** Returns a database after a write and its cascading changes. Throws SqlError if that violates a constraint. */
export function applied(before: Tables, name: string, verb: string, written: Written, now: SqlSurroundings): Tables {
  const { table, rows, former } = written;
  let tables: Tables = new Map(before).set(name, table);
  for (const rule of table.constraints ?? [])
    if (rule.kind === 'unsupported' && (rule.verbs ?? ['INSERT', 'UPDATE']).includes(verb))
      now.unsimulated(`${rule.name} on table ${name}`);
    else if (verb !== 'DELETE') verify(tables, name, rule, rows, now);
  if (verb !== 'INSERT') table.rows.forEach(uniqueness(name, { ...table, rows: [] }, false));
  for (const [child, key] of now.skipsReferences || former.length === 0 ? [] : referencesTo(name, tables)) {
    const [columns, own] = [referencedColumns(key, table), tables.get(child)!];
    const [parentKey, childKey] = [keyReader(table, columns), keyReader(own, key.columns)];
    const successors = new Map(former.map((row, i) => [parentKey(row), rows.at(i)]));
    for (const kept of [undefined, ...table.rows.map(parentKey)]) successors.delete(kept);
    const [action, places] = [key.parent!.actions[verb], key.columns.map((column) => indexOf(column, own))];
    const cascade = rewritten(own, (row) => {
      if (!successors.has(childKey(row))) return row;
      if (action !== 'cascade' && action !== 'set null')
        throw new SqlError('referenced', [child, key.name!, columns.join(', '), childKey(row)!, name]);
      const next = action === 'cascade' ? successors.get(childKey(row)) : [];
      const value = (i: number): Value => next?.[indexOf(columns[places.indexOf(i)], table)] ?? null;
      return next && row.map((old, i) => (places.includes(i) ? stored(value(i), own.columns[i], child, 0, now) : old));
    });
    if (cascade.former.length > 0) tables = applied(tables, child, cascade.rows[0] ? 'UPDATE' : 'DELETE', cascade, now);
  }
  return tables;
}

/** Checks new rows against a CHECK constraint or a foreign key. */
function verify(tables: Tables, name: string, rule: Constraint, rows: readonly Row[], now: SqlSurroundings): void {
  const { condition, parent, columns } = rule;
  const table = tables.get(name)!;
  try {
    const failing = condition && rows.find((row) => !isTrue(evaluate(condition, sightOf(name, table, row, now)) ?? 1));
    if (failing) throw new SqlError('check', [name, rule.name!, failing.map(String).join(', ')]);
  } catch (error) {
    if (!(error instanceof SqlError) || !/^(unknown-|unsupported)/.test(error.kind)) throw error;
    now.unsimulated(`${error.names[0]} in the constraint ${rule.name}`);
  }
  if (!parent || now.skipsReferences) return;
  const target = tables.get(parent.table);
  if (!target) return now.unsimulated(parent.table, 'unknown-table');
  const present = new Set(target.rows.map(keyReader(target, referencedColumns(rule, target))));
  const missing = rows.map(keyReader(table, columns)).find((key) => key !== undefined && !present.has(key));
  if (missing !== undefined)
    throw new SqlError('orphan', [name, rule.name!, columns.join(', '), missing, parent.table]);
}

import type { SqlSurroundings } from './functions.ts';
import type { Column, Value } from './syntax.ts';
import type { Databases, Table } from './tables.ts';

const column = (name: string): Column => ({
  name,
  type: 'text',
  isRequired: false,
  isKey: false,
  isUnique: false,
  counts: false,
});

const of = (names: readonly string[], rows: readonly (readonly Value[])[]): Pick<Table, 'columns' | 'rows'> => ({
  columns: names.map(column),
  rows,
});

/** Returns a system catalog table, or undefined if there is none with that name. */
export function catalogue(
  name: string,
  databases: readonly string[],
  all: Databases,
  users: ReadonlyMap<string, string>,
  { isMysql, database }: SqlSurroundings,
): Pick<Table, 'columns' | 'rows'> | undefined {
  const people = [...users.keys()];
  const tables = (isMysql ? [...all] : [['public', all.get(database) ?? new Map()] as const]).flatMap(([schema, own]) =>
    [...own.keys()].map((table) => [schema, table]),
  );
  switch (name.toLowerCase().replace(/^pg_catalog\./, '')) {
    case 'information_schema.tables':
      return of(['table_schema', 'table_name'], tables);
    case 'information_schema.schemata':
      return of(['schema_name'], isMysql ? databases.map((one) => [one]) : [['public'], ['information_schema']]);
    case 'mysql.user':
      return isMysql
        ? of(
            ['Host', 'User'],
            people.map((one) => [one === 'root' ? 'localhost' : '%', one]),
          )
        : undefined;
    case 'pg_database':
      return isMysql
        ? undefined
        : of(
            ['datname'],
            databases.map((one) => [one]),
          );
    case 'pg_tables':
      return isMysql ? undefined : of(['schemaname', 'tablename'], tables);
    case 'pg_user':
    case 'pg_roles':
      return isMysql
        ? undefined
        : of(
            [name.endsWith('user') ? 'usename' : 'rolname'],
            people.map((one) => [one]),
          );
    default:
      return undefined;
  }
}

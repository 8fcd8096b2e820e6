import type { SqlSurroundings } from './functions.ts';
import type { Databases, Table } from './tables.ts';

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
  const catalogs = new Map<string | false, readonly [titles: string, rows: readonly (string | string[])[]]>([
    ['information_schema.tables', ['table_schema table_name', tables]],
    ['information_schema.schemata', ['schema_name', isMysql ? databases : ['public', 'information_schema']]],
    [isMysql && 'mysql.user', ['Host User', people.map((one) => [one === 'root' ? 'localhost' : '%', one])]],
    [!isMysql && 'pg_database', ['datname', databases]],
    [!isMysql && 'pg_tables', ['schemaname tablename', tables]],
    [!isMysql && 'pg_user', ['usename', people]],
    [!isMysql && 'pg_roles', ['rolname', people]],
  ]);
  const [titles, rows] = catalogs.get(name.toLowerCase().replace(/^pg_catalog\./, '')) ?? [];
  const columns = titles?.split(' ').map((title) => ({ name: title, type: 'text' }));
  return columns && rows && { columns, rows: rows.map((row) => [row].flat()) };
}

import type { SqlError } from './syntax.ts';

/** How much of a statement MySQL quotes. */
const QUOTED = 80;

/**
 * Formats an error as MySQL does: `1146 (42S02): Table 'shop.users' doesn't exist`. Source: MySQL 8.4 Server Error
 * Message Reference.
 */
export function mysqlWords(
  { kind, names: [name = '', more = '', third = '', fourth = '', fifth = ''], at }: SqlError,
  sql: string,
  title: string,
): string {
  const near = sql
    .slice(at ?? 0)
    .replace(/;\s*$/, '')
    .slice(0, QUOTED);
  const line = sql.slice(0, at ?? 0).split('\n').length;
  const key = `(\`${name}\`, CONSTRAINT \`${more}\` FOREIGN KEY REFERENCES \`${fifth}\`)`;
  const texts: Readonly<Record<SqlError['kind'], string>> = {
    syntax: `1064 (42000): You have an error in your SQL syntax; check the manual that corresponds to your ${title} server version for the right syntax to use near '${near}' at line ${line}`,
    unsupported: `1235 (42000): ${name} is not supported by Kubeglass`,
    'no-database-chosen': '1046 (3D000): No database selected',
    'unknown-database':
      more === 'drop'
        ? `1008 (HY000): Can't drop database '${name}'; database doesn't exist`
        : `1049 (42000): Unknown database '${name}'`,
    'database-exists': `1007 (HY000): Can't create database '${name}'; database exists`,
    'unknown-table':
      more === 'drop' ? `1051 (42S02): Unknown table '${name}'` : `1146 (42S02): Table '${name}' doesn't exist`,
    'table-exists': `1050 (42S01): Table '${name}' already exists`,
    'unknown-column': `1054 (42S22): Unknown column '${name}' in '${partOf(sql.slice(0, at ?? 0))}'`,
    'unknown-function': `1305 (42000): FUNCTION ${name} does not exist`,
    duplicate: `1062 (23000): Duplicate entry '${third.includes(',') ? fourth.replaceAll(', ', '-') : fourth}' for key '${name}.${fifth || more}'`,
    null: `1048 (23000): Column '${name}' cannot be null`,
    'no-value': `1364 (HY000): Field '${name}' doesn't have a default value`,
    count: `1136 (21S01): Column count doesn't match value count at row ${more}`,
    'too-long': `1406 (22001): Data too long for column '${name}' at row ${third}`,
    invalid:
      third === 'enum'
        ? `1265 (01000): Data truncated for column '${more}' at row ${fourth}`
        : `1366 (HY000): Incorrect ${third === 'numeric' ? 'decimal' : third} value: '${name}' for column '${more}' at row ${fourth || '1'}`,
    range: `1264 (22003): Out of range value for column '${more}' at row ${fourth}`,
    check: `3819 (HY000): Check constraint '${more}' is violated.`,
    orphan: `1452 (23000): Cannot add or update a child row: a foreign key constraint fails ${key}`,
    referenced: `1451 (23000): Cannot delete or update a parent row: a foreign key constraint fails ${key}`,
    'drop-table': `3730 (HY000): Cannot drop table '${fifth}' referenced by a foreign key constraint '${more}' on table '${name}'.`,
    truncate: `1701 (42000): Cannot truncate a table referenced in a foreign key constraint ${key}`,
    denied:
      third === 'table'
        ? `1142 (42000): ${name} command denied to user '${fourth}'@'localhost' for table '${more}'`
        : more === '*'
          ? `1227 (42000): Access denied; you need (at least one of) the ${name} privilege(s) for this operation`
          : `1044 (42000): Access denied for user '${fourth}'@'%' to database '${more}'`,
    full: `1114 (HY000): The table '${name}' is full`,
    'too-much':
      '1104 (42000): The SELECT would examine more than MAX_JOIN_SIZE rows; check your WHERE and use SET SQL_BIG_SELECTS=1 or SET MAX_JOIN_SIZE=# if the SELECT is okay',
    'user-exists': `1396 (HY000): Operation CREATE USER failed for '${name}'@'%'`,
    'unknown-user': `1396 (HY000): Operation ${more} USER failed for '${name}'@'%'`,
    'needs-no-transaction': `1192 (HY000): Can't execute the given command because you have active locked tables or an active transaction`,
    'not-grouped': '1111 (HY000): Invalid use of group function',
    division: '1365 (22012): Division by 0',
  };
  return texts[kind];
}

/** Returns the clause that a name is in, given the statement's text before it. */
function partOf(before: string): string {
  const [last] = [...before.matchAll(/\b(where|on|order|group|having)\b/gi)].slice(-1);
  const word = last?.[1].toLowerCase();
  if (word === undefined) return 'field list';
  return word === 'group' ? 'group statement' : `${word} clause`;
}

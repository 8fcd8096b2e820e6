import type { Objection, SqlError } from './syntax.ts';

/** Formats an error as PostgreSQL does, with the line and position. Source: PostgreSQL 16, its messages. */
export function postgresWords(error: SqlError, sql: string): string {
  const { kind, names, at } = error;
  const [name = '', more = '', third = '', fourth = ''] = names;
  const texts: Readonly<Record<Objection, () => string>> = {
    syntax: () => (name === '' ? 'syntax error at end of input' : `syntax error at or near "${name}"`),
    unsupported: () => `${name} is not supported by Kubeglass`,
    'no-database-chosen': () => 'no schema has been selected to create in',
    'unknown-database': () => `database "${name}" does not exist`,
    'database-exists': () => `database "${name}" already exists`,
    'unknown-table': () => (more === 'drop' ? `table "${name}" does not exist` : `relation "${name}" does not exist`),
    'table-exists': () => `relation "${name}" already exists`,
    'unknown-column': () => `column ${name.includes('.') ? name : `"${name}"`} does not exist`,
    'unknown-function': () =>
      `function ${name}() does not exist\nHINT:  No function matches the given name and argument types. You might need to add explicit type casts.`,
    duplicate: () =>
      `duplicate key value violates unique constraint "${name}_${more === 'PRIMARY' ? 'pkey' : `${more}_key`}"\nDETAIL:  Key (${third})=(${fourth}) already exists.`,
    null: () => `null value in column "${name}" of relation "${more}" violates not-null constraint`,
    'no-value': () => `null value in column "${name}" of relation "${more}" violates not-null constraint`,
    count: () =>
      `INSERT has ${name === 'more' ? 'more expressions than target columns' : 'more target columns than expressions'}`,
    'too-long': () => `value too long for type character varying(${more})`,
    'not-a-number': () => `invalid input syntax for type ${third}: "${name}"`,
    full: () => `could not extend file "base/5/${name}": No space left on device\nHINT:  Check free disk space.`,
    'too-much': () => `out of memory\nDETAIL:  ${name}`,
    'user-exists': () => `role "${name}" already exists`,
    'unknown-user': () => `role "${name}" does not exist`,
    'needs-no-transaction': () => `${name} cannot run inside a transaction block`,
    'not-grouped': () => `aggregate functions are not allowed in WHERE`,
    division: () => 'division by zero',
  };
  const [first, ...rest] = texts[kind]().split('\n');
  return [`ERROR:  ${first}`, ...(at === undefined ? [] : pointed(sql, at)), ...rest].join('\n');
}

/** Returns the line and a caret under the offset. */
function pointed(sql: string, at: number): readonly string[] {
  const before = sql.slice(0, at).split('\n');
  const head = `LINE ${before.length}: `;
  const line = sql.split('\n')[before.length - 1] ?? '';
  return [`${head}${line}`, `${' '.repeat(head.length + before.at(-1)!.length)}^`];
}

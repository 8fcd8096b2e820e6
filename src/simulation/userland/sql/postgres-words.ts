import type { SqlError } from './syntax.ts';

/** The kinds of SQL errors. Each server formats them in its own wording. */
export type Objection = keyof ReturnType<typeof messages>;

/** Formats an error as PostgreSQL does, with the line and position. Source: PostgreSQL 16, its messages. */
export function postgresWords({ kind, names, at }: SqlError, sql: string): string {
  const [first, ...rest] = messages(names)[kind].split('\n');
  return [`ERROR:  ${first}`, ...(at === undefined ? [] : pointed(sql, at)), ...rest].join('\n');
}

function messages([name = '', more = '', third = '', fourth = '', fifth = '']: readonly string[]) {
  return {
    syntax: name === '' ? 'syntax error at end of input' : `syntax error at or near "${name}"`,
    unsupported: `${name} is not supported by Kubeglass`,
    'no-database-chosen': 'no schema has been selected to create in',
    'unknown-database': `database "${name}" does not exist`,
    'database-exists': `database "${name}" already exists`,
    'unknown-table': more === 'drop' ? `table "${name}" does not exist` : `relation "${name}" does not exist`,
    'table-exists': `relation "${name}" already exists`,
    'unknown-column': `column ${name.includes('.') ? name : `"${name}"`} does not exist`,
    'unknown-function': `function ${name}() does not exist\nHINT:  No function matches the given name and argument types. You might need to add explicit type casts.`,
    duplicate: `duplicate key value violates unique constraint "${fifth || `${name}_${more === 'PRIMARY' ? 'pkey' : `${more}_key`}`}"\nDETAIL:  Key (${third})=(${fourth}) already exists.`,
    null: `null value in column "${name}" of relation "${more}" violates not-null constraint`,
    'no-value': `null value in column "${name}" of relation "${more}" violates not-null constraint`,
    count: `INSERT has ${name === 'more' ? 'more expressions than target columns' : 'more target columns than expressions'}`,
    'too-long': `value too long for type character varying(${more})`,
    range: /int|serial/.test(third)
      ? `${/small|2/.test(third) ? 'smallint' : 'integer'} out of range`
      : 'numeric field overflow',
    check: `new row for relation "${name}" violates check constraint "${more}"\nDETAIL:  Failing row contains (${third}).`,
    orphan: `insert or update on table "${name}" violates foreign key constraint "${more}"\nDETAIL:  Key (${third})=(${fourth}) is not present in table "${fifth}".`,
    referenced: `update or delete on table "${fifth}" violates foreign key constraint "${more}" on table "${name}"\nDETAIL:  Key (${third})=(${fourth}) is still referenced from table "${name}".`,
    'drop-table': `cannot drop table ${fifth} because other objects depend on it\nDETAIL:  constraint ${more} on table ${name} depends on table ${fifth}\nHINT:  Use DROP ... CASCADE to drop the dependent objects too.`,
    truncate: `cannot truncate a table referenced in a foreign key constraint\nDETAIL:  Table "${name}" references "${fifth}".\nHINT:  Truncate table "${name}" at the same time, or use TRUNCATE ... CASCADE.`,
    denied:
      more === '*'
        ? `permission denied to create ${name === 'CREATEDB' ? 'database' : 'role'}`
        : `${name === 'OWNER' ? 'must be owner of' : 'permission denied for'} ${third} ${more}`,
    invalid: `invalid input syntax for type ${third}: "${name}"`,
    full: `could not extend file "base/5/${name}": No space left on device\nHINT:  Check free disk space.`,
    'too-much': `out of memory\nDETAIL:  ${name}`,
    'user-exists': `role "${name}" already exists`,
    'unknown-user': `role "${name}" does not exist`,
    'needs-no-transaction': `${name} cannot run inside a transaction block`,
    'not-grouped': `aggregate functions are not allowed in WHERE`,
    division: 'division by zero',
  };
}

/** Returns the line and a caret under the offset. */
function pointed(sql: string, at: number): readonly string[] {
  const before = sql.slice(0, at).split('\n');
  const head = `LINE ${before.length}: `;
  const line = sql.split('\n')[before.length - 1] ?? '';
  return [`${head}${line}`, `${' '.repeat(head.length + before.at(-1)!.length)}^`];
}

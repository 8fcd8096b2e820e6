import type { ProgramWait } from '../../contracts/programs.ts';
import { firstRows, type Told } from './answer.ts';
import { textRows } from './printed.ts';
import { counted, table } from './psql-tables.ts';

export type Ask = (sql: string, database: string, isScript?: boolean) => Generator<ProgramWait, Told, unknown>;

export function* firstColumn(ask: Ask, sql: string, database: string): Generator<ProgramWait, string[], unknown> {
  return (firstRows(yield* ask(sql, database)) ?? []).map(([cell]) => cell ?? '');
}

interface PsqlSession {
  readonly database: string;
  readonly user: string;
  readonly ask: Ask;
}

/**
 * Runs a psql meta-command such as `\dt` or `\l`. Returns its output and the current database. Source: PostgreSQL 16
 * src/bin/psql/describe.c (output only).
 */
export function* psqlCommand(
  line: string,
  { database, user, ask }: PsqlSession,
): Generator<ProgramWait, { readonly text: string; readonly database: string; readonly hasFailed?: boolean }, unknown> {
  const [name, ...words] = line.trim().split(/\s+/);
  const [wanted = ''] = words;
  const stay = (text: string): { text: string; database: string } => ({ text, database });
  const list = (sql: string) => firstColumn(ask, sql, database);
  switch (name.replace(/\+$/, '')) {
    case '\\c':
    case '\\connect': {
      const { problem } = yield* ask('SELECT 1', wanted);
      if (problem) return stay(`${problem.text}\nPrevious connection kept\n`);
      return { text: `You are now connected to database "${wanted}" as user "${user}".\n`, database: wanted };
    }
    case '\\conninfo':
      return stay(
        `You are connected to database "${database}" as user "${user}" via socket in "/var/run/postgresql" at port "5432".\n`,
      );
    case '\\l':
    case '\\list':
      return stay(databases(yield* list('SELECT datname FROM pg_database'), user));
    case '\\du':
    case '\\dg': {
      const people = yield* list('SELECT usename FROM pg_user');
      const all = 'Superuser, Create role, Create DB, Replication, Bypass RLS';
      const rows = people.map((one) => [one, one === user ? all : '']);
      return stay(`${table(textRows(['Role name', 'Attributes'], rows), 'List of roles')}\n`);
    }
    case '\\d':
    case '\\dt':
      return stay(
        wanted === '' || name.startsWith('\\dt')
          ? relations(yield* list('SELECT tablename FROM pg_tables ORDER BY tablename'), user)
          : yield* describe(wanted.replace(/;$/, ''), ask, database),
      );
    case '\\x':
    case '\\timing':
      return stay('');
    default:
      return { ...stay(`invalid command ${name}\nTry \\? for help.\n`), hasFailed: true };
  }
}

function relations(names: readonly string[], user: string): string {
  if (names.length === 0) return 'Did not find any relations.\n';
  const rows = names.map((one) => ['public', one, 'table', user]);
  return counted(textRows(['Schema', 'Name', 'Type', 'Owner'], rows), 'List of relations');
}

function databases(names: readonly string[], user: string): string {
  const rows = names.map((name) => [
    ...[name, user, 'UTF8', 'libc', 'en_US.utf8', 'en_US.utf8', '', ''],
    name.startsWith('template') ? `=c/${user}\n${user}=CTc/${user}` : '',
  ]);
  const titles = [
    'Name',
    'Owner',
    'Encoding',
    'Locale Provider',
    'Collate',
    'Ctype',
    'ICU Locale',
    'ICU Rules',
    'Access privileges',
  ];
  return counted(textRows(titles, rows), 'List of databases');
}

const types: readonly (readonly [RegExp, string])[] = [
  [/^(int|int4|integer|serial)$/, 'integer'],
  [/^(int8|bigserial)$/, 'bigint'],
  [/^bool$/, 'boolean'],
  [/^varchar/, 'character varying'],
  [/^char(?=\(|$)/, 'character'],
  [/^decimal/, 'numeric'],
  [/^timestamp$/, 'timestamp without time zone'],
  [/^timestamptz$/, 'timestamp with time zone'],
  [/^(float|double|float8)$/, 'double precision'],
];

/** Returns PostgreSQL's canonical name for a type. */
function typeName(type: string): string {
  const found = types.find(([pattern]) => pattern.test(type));
  return found ? type.replace(found[0], found[1]) : type;
}

function defaultText(usual: string | null, type: string): string {
  if (usual === null || usual === 'CURRENT_TIMESTAMP' || /int|bool|num|dec|real|float|double/.test(type))
    return usual ?? '';
  return `'${usual}'::${typeName(type)}`;
}

function* describe(name: string, ask: Ask, database: string): Generator<ProgramWait, string, unknown> {
  const columns = firstRows(yield* ask(`\\ ${name}`, database));
  if (!columns) return `Did not find any relation named "${name}".\n`;
  const rows = columns.map(([column, type, isOptional, , usual, extra]) => [
    column,
    typeName(type ?? ''),
    '',
    isOptional === 'NO' ? 'not null' : '',
    extra ? `nextval('${name}_${column}_seq'::regclass)` : defaultText(usual, type ?? ''),
  ]);
  const keys = columns.filter(([, , , key]) => key === 'PRI').map(([column]) => column);
  const singles = columns.filter(([, , , key]) => key === 'UNI').map(([column]) => column);
  const indexes = [
    ...(keys.length > 0 ? [`    "${name}_pkey" PRIMARY KEY, btree (${keys.join(', ')})`] : []),
    ...singles.map((column) => `    "${name}_${column}_key" UNIQUE CONSTRAINT, btree (${column})`),
  ];
  const text = table(textRows(['Column', 'Type', 'Collation', 'Nullable', 'Default'], rows), `Table "public.${name}"`);
  return `${text}${indexes.length > 0 ? `Indexes:\n${indexes.join('\n')}\n` : ''}\n`;
}

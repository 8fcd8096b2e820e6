import type { ProgramMain, ProgramWait } from '../../contracts/programs.ts';
import { firstRows, received } from '../sql/answer.ts';
import { firstColumn, psqlCommand, type Ask } from '../sql/psql-commands.ts';
import { type TableStyle, psqlText } from '../sql/psql-tables.ts';
import { earlierPsqlRequests, psqlRequests } from '../sql/script.ts';
import { statementsOf } from '../sql/tokens.ts';
import { optionsOf } from '../tools/options.ts';
import { lineOf, prompted, say } from './client.ts';
import type { ProgramCall } from './image.ts';
import { writeFile } from '../write-file.ts';
import { normal } from '../shell/world.ts';

const SOCKET = '/var/run/postgresql';
/** Maps long options to their short forms. */
const letters: Readonly<Record<string, string>> = {
  host: 'h',
  port: 'p',
  username: 'U',
  dbname: 'd',
  command: 'c',
  file: 'f',
  timeout: 't',
  set: 'v',
  variable: 'v',
};
const withValue = 'hpUdcfvFP';

/** `--host db` and `--host=db` become `-hdb`; other long options stay. */
function shortened(words: readonly string[]): readonly string[] {
  const all: string[] = [];
  for (let i = 0; i < words.length; i++) {
    const [, name = '', value] = /^--([a-z]+)(?:=([^]*))?$/.exec(words[i]) ?? [];
    if (!Object.hasOwn(letters, name)) all.push(words[i]);
    else all.push(`-${letters[name]}`, value ?? words[++i] ?? '');
  }
  return all;
}

/** `pg_isready -h db` exits with 0 if the server accepts connections, and 2 if it doesn't respond. */
export function* pgIsReady({ words, io, out }: ProgramCall): ProgramMain {
  const { options } = optionsOf(shortened(words), 'hpUdt');
  const host = options.get('h');
  const port = options.get('p') ?? '5432';
  const heard = yield* say(io, host?.startsWith('/') ? undefined : host, Number(port), '', 3_000_000);
  const isReady = heard !== 'unresolved' && 'answer' in heard;
  if (!options.has('q')) out(`${host ?? SOCKET}:${port} - ${isReady ? 'accepting connections' : 'no response'}\n`);
  return isReady ? 0 : 2;
}

interface Connection {
  /** The connection error, or '' if connected. */
  readonly problem: string;
  readonly database: string;
  readonly user: string;
  readonly options: ReadonlyMap<string, string>;
  readonly ask: Ask;
}

const troubles = { refused: 'Connection refused', 'no-route': 'No route to host', timeout: 'Connection timed out' };

function* connect({ words, io, variables }: ProgramCall): Generator<ProgramWait, Connection, unknown> {
  const { options, rest } = optionsOf(shortened(words), withValue);
  // A URL such as `postgresql://shop:secret@db:5432/shop` can specify all connection settings.
  const [, named, secret, at, to, into] =
    /^postgres(?:ql)?:\/\/(?:([^:@/]*)(?::([^@]*))?@)?([^:/?]*)(?::(\d+))?(?:\/([^?]*))?/.exec(
      rest[0] ?? options.get('d') ?? '',
    ) ?? [];
  const isUrl = at !== undefined;
  const host = (isUrl ? at : undefined) || (options.get('h') ?? variables.get('PGHOST'));
  const port = to ?? options.get('p') ?? variables.get('PGPORT') ?? '5432';
  const user =
    named ||
    (options.get('U') ?? rest[isUrl ? 2 : 1] ?? variables.get('PGUSER') ?? (io.user === '0' ? 'root' : io.user));
  const database = (isUrl ? into : (options.get('d') ?? rest[0])) || (variables.get('PGDATABASE') ?? user);
  const isHere = host === undefined || host.startsWith('/') || host === 'localhost' || host === '127.0.0.1';
  const who = (name: string): string[] => [
    user,
    name,
    (isHere ? '@local' : (secret ?? variables.get('PGPASSWORD'))) ?? '',
  ];
  const send = (parts: readonly string[]): ReturnType<typeof say> =>
    say(io, host?.startsWith('/') ? undefined : host, Number(port), lineOf(parts));
  const ask: Ask = function* (sql, name, isScript) {
    const heard = yield* send([...who(name), sql, ...(isScript ? ['script'] : [])]);
    const text = typeof heard === 'object' && 'answer' in heard ? heard.answer.text : undefined;
    const lost = text === undefined ? 'server closed the connection unexpectedly' : `FATAL:  ${text}`;
    return received(io, text, name, lost);
  };
  const heard = yield* send(who(database));
  const answer = (problem: string): Connection => ({ problem, database, user, options, ask });
  if (heard === 'unresolved')
    return answer(`could not translate host name "${host}" to address: Name or service not known`);
  const place =
    host === undefined ? `on socket "${SOCKET}/.s.PGSQL.${port}"` : `at "${host}" (${heard.ip}), port ${port}`;
  const failed = `connection to server ${place} failed: `;
  if ('answer' in heard) return answer(heard.answer.text ? `${failed}FATAL:  ${heard.answer.text}` : '');
  return answer(
    host === undefined
      ? `${failed}No such file or directory\n\tIs the server running locally and accepting connections on that socket?`
      : `${failed}${troubles[heard.failed]}\n\tIs the server running on that host and accepting TCP/IP connections?`,
  );
}

/**
 * Runs `psql -h db -U shop -c "SELECT * FROM users"`, a script from standard input or a file, or an interactive
 * session. `isInitial` is set for an init file, whose rows don't matter after an error.
 */
export function* psql(call: ProgramCall, isInitial = false): ProgramMain {
  const { input, io, err, words } = call;
  const connection = yield* connect(call);
  const { problem, options } = connection;
  if (problem !== '') return (err(`psql: error: ${problem}\n`), 2);
  const isPlain = options.has('A') || options.has('no-align');
  const style: TableStyle = {
    isBare: options.has('t') || options.has('tuples-only'),
    isQuiet: options.has('q') || options.has('quiet'),
    ...(isPlain ? { between: options.get('F') ?? '|' } : {}),
  };
  // Each `-c` is a separate request.
  const commands = shortened(words).flatMap((word, i, all) => (/^-[A-Za-z]*c$/.test(word) ? [all[i + 1] ?? ''] : []));
  if (commands.length > 0) {
    let code = 0;
    for (const command of commands) code = yield* once(call, connection, command, style);
    return code;
  }
  const file = options.get('f');
  const isPiped = file === undefined || file === '-';
  const isEarlier = io.spec.leniency?.misreadsInitScripts;
  const text = isPiped ? input : io.files.read(isEarlier ? file : normal(file, call.folder));
  if (text === undefined) return (err(`psql: error: ${file}: No such file or directory\n`), 1);
  if (text.trim() === '' && io.stdin && isPiped) return yield* converse(call, connection, style);
  const stops = /ON_ERROR_STOP=(1|on)/i.test(words.join(' '));
  const parts = isEarlier ? earlierPsqlRequests(text) : psqlRequests(text, isInitial);
  return yield* script(call, connection, parts, style, stops);
}

function* once(
  { out, err }: ProgramCall,
  { ask, database, user }: Connection,
  command: string,
  style: TableStyle,
): ProgramMain {
  if (command.trim().startsWith('\\')) {
    const { text, hasFailed } = yield* psqlCommand(command, { database, user, ask });
    (hasFailed ? err : out)(text);
    return hasFailed ? 1 : 0;
  }
  const told = yield* ask(command, database);
  out(psqlText(told, style));
  if (told.problem) err(`${told.problem.text}\n`);
  return Number(told.problem !== undefined);
}

/** Runs a script one statement at a time. It continues after an error unless `stops` is set. */
function* script(
  { out, err, io }: ProgramCall,
  connection: Connection,
  parts: readonly string[],
  style: TableStyle,
  stops: boolean,
): ProgramMain {
  const { ask, user } = connection;
  let { database } = connection;
  const isEarlier = io.spec.leniency?.misreadsInitScripts;
  for (const part of parts) {
    if (part.startsWith('\\')) {
      // `\c "shop";` means `\c shop`.
      const line = isEarlier ? part : part.replace(/^(\\c|\\connect)\s+["']?([\w-]+)["']?;?(?!\S)/, '$1 $2');
      const done = yield* psqlCommand(line, { database, user, ask });
      const isRefused = done.text.endsWith('Previous connection kept\n');
      if (!isEarlier && isRefused && /^\S+ \w[\w-]*(?!\S)/.test(line)) return (err(done.text), 2);
      ({ database } = done);
      // A server that runs its init scripts skips the command, and lists it in its note.
      const told = !isEarlier && (done.hasFailed || isRefused) ? yield* ask(part, database) : undefined;
      if (!told || told.problem || told.results.length > 0) out(done.text);
      continue;
    }
    const told = yield* ask(part, database, true);
    out(psqlText(told, style));
    if (told.problem) err(`${told.problem.text}\n`);
    if (told.problem && stops) return 3;
  }
  return 0;
}

/** Reads statements from a terminal. A statement can span several lines and ends with a semicolon. */
function* converse(
  { io, out }: ProgramCall,
  { ask, user, database: first }: Connection,
  style: TableStyle,
): ProgramMain {
  let database = first;
  let before = '';
  if (io.stdin!.tty)
    out(`psql (${io.spec.env.find(({ name }) => name === 'PG_VERSION')?.value ?? '16'})\nType "help" for help.\n\n`);
  for (;;) {
    const line = yield* prompted(io, `${database}${before === '' ? '=' : '-'}# `);
    if (line === null) before = '';
    if (line === null) continue;
    if (line === undefined || /^\s*(\\q|exit|quit)\s*$/.test(line)) return 0;
    if (before === '' && line.trim().startsWith('\\')) {
      const done = yield* psqlCommand(line, { database, user, ask });
      ({ database } = done);
      out(done.text);
      continue;
    }
    const { statements, rest } = statementsOf(before + line, false);
    before = rest;
    for (const { text } of statements) {
      const told = yield* ask(text, database);
      out(psqlText(told, style));
      if (told.problem) out(`${told.problem.text}\n`);
    }
  }
}

/** `pg_dump -h db shop > /backup/shop.sql` prints statements that recreate the tables. */
export function* pgDump(call: ProgramCall): ProgramMain {
  const { problem, options, ask, database } = yield* connect(call);
  if (problem !== '') return (call.err(`pg_dump: error: ${problem}\n`), 1);
  yield 300_000;
  let text = '--\n-- PostgreSQL database dump\n--\n\n';
  for (const name of yield* firstColumn(ask, 'SELECT tablename FROM pg_tables', database)) {
    const columns = firstRows(yield* ask(`\\ "${name}"`, database)) ?? [];
    const parts = columns.map(
      ([column, type, isOptional, key]) =>
        `    ${column} ${type}${key === 'PRI' ? ' PRIMARY KEY' : isOptional === 'NO' ? ' NOT NULL' : ''}`,
    );
    const told = yield* ask(`SELECT * FROM "${name}"`, database);
    if (told.problem?.text.includes('denied'))
      return (call.err(`pg_dump: error: query failed: ${told.problem.text}\n`), 1);
    const values = (firstRows(told) ?? []).map(
      (row) =>
        `INSERT INTO ${name} VALUES (${row.map((cell) => (cell === null ? 'NULL' : `'${cell.replaceAll("'", "''")}'`)).join(', ')});\n`,
    );
    text += `CREATE TABLE ${name} (\n${parts.join(',\n')}\n);\n\n${values.join('')}\n`;
  }
  text += '--\n-- PostgreSQL database dump complete\n--\n';
  const file = options.get('f');
  if (file === undefined) call.out(text);
  const path = file && (call.io.spec.leniency?.ignoresWriteErrors ? file : normal(file, call.folder));
  const failure = path && writeFile(call.io, path, text);
  if (failure) call.err(`pg_dump: error: could not write to output file: ${failure}\n`);
  return failure ? 1 : 0;
}

import type { ProgramMain, ProgramWait } from '../../contracts/programs.ts';
import { received, type Told } from '../sql/answer.ts';
import { type Ask, firstColumn } from '../sql/psql-commands.ts';
import { type TableStyle, mysqlText } from '../sql/mysql-tables.ts';
import { statementsOf } from '../sql/tokens.ts';
import { optionsOf } from '../tools/options.ts';
import { lineOf, prompted, say } from './client.ts';
import type { ProgramCall } from './image.ts';
import { refuses } from '../../contracts/leniency.ts';

const SOCKET = '/var/run/mysqld/mysqld.sock';

interface Connection {
  /** The connection error, without the leading word of `ERROR 2003 (HY000): …`. */
  readonly problem: string;
  readonly database: string;
  readonly options: ReadonlyMap<string, string>;
  readonly rest: readonly string[];
  readonly ask: Ask;
}

function* connect({ words, io, variables, err }: ProgramCall): Generator<ProgramWait, Connection, unknown> {
  // `-psecret` includes the password, and `-p` alone prompts for one.
  const password = words.map((word) => /^(?:-p|--password=)(.+)$/.exec(word)?.[1]).find((found) => found !== undefined);
  if (password !== undefined && /(^|\/)mysql(:|@|$)/.test(io.spec.image))
    err(`${words[0]}: [Warning] Using a password on the command line interface can be insecure.\n`);
  const { options, rest } = optionsOf(
    words.filter((word) => !/^(-p|--password)/.test(word)),
    'hPueDS',
    ['host', 'port', 'user', 'execute', 'database'],
  );
  const host = options.get('h') ?? options.get('host') ?? variables.get('MYSQL_HOST') ?? 'localhost';
  const port = options.get('P') ?? options.get('port') ?? '3306';
  const user = options.get('u') ?? options.get('user') ?? 'root';
  const database =
    options.get('D') ?? options.get('database') ?? (/(admin|dump)$/.test(words[0]) ? '' : (rest[0] ?? ''));
  const who = (into: string): string[] => [
    user,
    password ?? variables.get('MYSQL_PWD') ?? '',
    into,
    host === 'localhost' ? host : io.ip,
  ];
  const tcpHost = host === 'localhost' ? undefined : host;
  const heard = yield* say(io, tcpHost, Number(port), lineOf(who(database)));
  const problem =
    heard === 'unresolved'
      ? `2005 (HY000): Unknown MySQL server host '${host}' (-2)`
      : 'answer' in heard
        ? (heard.answer.text ?? '')
        : host === 'localhost'
          ? `2002 (HY000): Can't connect to local MySQL server through socket '${SOCKET}' (2)`
          : `2003 (HY000): Can't connect to MySQL server on '${host}:${port}' (${{ refused: 111, 'no-route': 113, timeout: 110 }[heard.failed]})`;
  const ask: Ask = function* (sql, into, isScript) {
    const answer = yield* say(io, tcpHost, Number(port), lineOf([...who(into), sql, ...(isScript ? ['script'] : [])]));
    const text = typeof answer === 'object' && 'answer' in answer ? answer.answer.text : undefined;
    return received(io, text, into, text ?? '2013 (HY000): Lost connection to MySQL server during query');
  };
  return { problem, database, options, rest, ask };
}

/** `mysqladmin ping` exits with 0 even if access is denied, because the server is up. */
export function* mysqlAdmin(call: ProgramCall): ProgramMain {
  const { problem, rest } = yield* connect(call);
  const isHealthCheck = call.words[0].endsWith('healthcheck.sh');
  // healthcheck.sh uses its own account.
  if (problem !== '' && !(problem.startsWith('1045') && (isHealthCheck || rest.includes('ping')))) {
    call.err(
      `mysqladmin: connect to server at 'localhost' failed\nerror: '${problem.replace(/^\d+ \(\w+\): /, '')}'\n`,
    );
    return 1;
  }
  if (rest.includes('ping')) call.out('mysqld is alive\n');
  else if (!isHealthCheck) call.out('Uptime: 60  Threads: 2  Questions: 8  Slow queries: 0  Opens: 119\n');
  return 0;
}

/**
 * Runs `mysql -h db -u root -psecret shop -e "SELECT * FROM users"`, a script on standard input, or an interactive
 * session.
 */
export function* mysqlClient(call: ProgramCall): ProgramMain {
  const { words, out, err, io, input } = call;
  const { problem, database, options, ask } = yield* connect(call);
  if (problem !== '') return (err(`ERROR ${problem}\n`), 1);
  const short = words.map((word) => /^-([NBstvfr]+)e?$/.exec(word)?.[1] ?? '').join('');
  const style: TableStyle = {
    inBoxes: (io.stdin?.tty === true && !/[Bs]/.test(short)) || short.includes('t') || options.has('table'),
    withTitles: !short.includes('N') && !short.includes('ss') && !options.has('skip-column-names'),
    talks: false,
  };
  const command = options.get('e') ?? options.get('execute') ?? input;
  if (command.trim() === '') return io.stdin ? yield* converse(call, ask, database) : 0;
  const told = yield* ask(command, database, command === input);
  out(mysqlText(told, style));
  if (!told.problem) return 0;
  const { text, line } = told.problem;
  err(`ERROR ${text.replace(':', ` at line ${line}:`)}\n`);
  return 1;
}

/** Reads statements from a terminal. A statement can span several lines and ends with a semicolon. */
function* converse({ io, out }: ProgramCall, ask: Connection['ask'], first: string): ProgramMain {
  const isTerminal = io.stdin!.tty;
  const style = { inBoxes: isTerminal, withTitles: true, talks: isTerminal };
  let database = first;
  let before = '';
  if (isTerminal) out('Welcome to the MySQL monitor.  Commands end with ; or \\g.\n\n');
  for (;;) {
    const line = yield* prompted(io, before === '' ? 'mysql> ' : '    -> ');
    if (line === null) before = '';
    if (line === null) continue;
    if (line === undefined || (before === '' && /^\s*(exit|quit|\\q);?\s*$/i.test(line)))
      return (out(isTerminal ? 'Bye\n' : ''), 0);
    const isWhole = /^\s*use\s+\S+\s*$/i.test(line) && before === '';
    const text = before + (isWhole ? `${line.trim()};` : line).replace(/\\[gG]\s*$/, ';');
    const { statements, rest } = statementsOf(text, true);
    before = rest;
    for (const statement of statements) {
      const told = yield* ask(statement.text, database);
      ({ database } = told);
      out(mysqlText(told, style));
      if (told.problem) out(`ERROR ${told.problem.text}\n`);
    }
  }
}

/** `mysqldump -h db -u root -psecret shop` prints statements that recreate the tables. */
export function* mysqlDump(call: ProgramCall): ProgramMain {
  const { problem, rest, options, ask } = yield* connect(call);
  if (problem !== '')
    return (call.err(`mysqldump: Got error: ${problem.replace(/ \(\w+\)/, '')} when trying to connect\n`), 2);
  yield 300_000;
  const names = options.has('databases') || options.has('all-databases') ? rest : rest.slice(0, 1);
  call.out('-- MySQL dump 10.13  Distrib 8.4.7, for Linux (x86_64)\n--\n');
  if (refuses(call.io.spec.leniency, 9)) call.out('/*!40014 SET FOREIGN_KEY_CHECKS=0 */;\n');
  const all =
    options.has('all-databases') || options.has('A')
      ? (yield* firstColumn(ask, 'SHOW DATABASES', '')).filter(
          (name) => !/^(information_schema|performance_schema|mysql|sys)$/.test(name),
        )
      : names;
  for (const name of all) {
    if (all !== names || options.has('databases'))
      call.out(`\nCREATE DATABASE /*!32312 IF NOT EXISTS*/ \`${name}\`;\nUSE \`${name}\`;\n`);
    for (const table of yield* firstColumn(ask, 'SHOW TABLES', name)) {
      const told = yield* ask(`DESCRIBE \`${table}\`; SELECT * FROM \`${table}\``, name);
      if (told.problem?.text.startsWith('1142')) return (call.err(`mysqldump: Got error: ${told.problem.text}\n`), 2);
      call.out(tableText(table, told));
    }
  }
  call.out('\n-- Dump completed\n');
  return 0;
}

function tableText(table: string, { results: [columns, values] }: Told): string {
  if (!columns || !values || !('rows' in columns) || !('rows' in values)) return '';
  const parts = columns.rows.map(([name, type, isOptional, key, usual, extra]) =>
    [
      `  \`${name}\` ${type}`,
      ...(isOptional === 'NO' ? ['NOT NULL'] : []),
      ...(usual === null ? [] : [`DEFAULT ${usual === 'CURRENT_TIMESTAMP' ? usual : `'${usual}'`}`]),
      ...(extra ? ['AUTO_INCREMENT'] : []),
      ...(key === 'PRI' ? ['PRIMARY KEY'] : key === 'UNI' ? ['UNIQUE'] : []),
    ].join(' '),
  );
  const rows = values.rows.map(
    (row) =>
      `(${row.map((cell, i) => (cell === null ? 'NULL' : values.columns[i].isNumber ? cell : quoted(cell))).join(',')})`,
  );
  const filled = rows.length === 0 ? '' : `INSERT INTO \`${table}\` VALUES ${rows.join(',')};\n`;
  return `\nDROP TABLE IF EXISTS \`${table}\`;\nCREATE TABLE \`${table}\` (\n${parts.join(',\n')}\n) ENGINE=InnoDB;\n${filled}`;
}

const quoted = (text: string): string => `'${text.replaceAll('\\', '\\\\').replaceAll("'", "\\'")}'`;

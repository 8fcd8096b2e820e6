import type { Listener, ProgramIo, ProgramMain } from '../../contracts/programs.ts';
import { answerSql, type Server, type Told } from '../sql/answer.ts';
import { mysqlWords } from '../sql/mysql-words.ts';
import { SqlStore } from '../sql/tables.ts';
import { wordsOn } from './client.ts';
import type { ProgramCall } from './image.ts';
import { sealed } from './saved.ts';
import { clock, print, serve } from './serve.ts';
import { configuredPort, mysqlConfiguration, mysqlBindings } from './database-addresses.ts';
import { isFull } from '../write-file.ts';
import { NO_SPACE } from '../../contracts/no-space.ts';

export const FOLDER = '/var/lib/mysql';
const PLACE = { folder: FOLDER, ending: '.ibd', marker: 'db.opt', users: `${FOLDER}/mysql/user.ibd` };

/** The user-visible differences between MySQL and MariaDB. */
export interface Flavour {
  readonly title: string;
  readonly version: string;
  /** The version with its build suffix, as the entrypoint prints it. */
  readonly build: string;
  /** The prefixes of its environment variables. MariaDB also accepts MySQL's. */
  readonly prefixes: readonly string[];
  readonly noPassword: readonly string[];
}

export const settingOf = (
  variables: ReadonlyMap<string, string>,
  { prefixes }: Flavour,
  name: string,
): string | undefined => prefixes.map((prefix) => variables.get(prefix + name)).find((value) => value);

/** Creates the server's data store and selects its SQL dialect. */
export const serverOf = (io: ProgramIo, { title, version }: Flavour): Server => ({
  io,
  isMysql: true,
  version,
  store: new SqlStore(io.files, PLACE, io.spec.leniency),
  words: (error, sql) => mysqlWords(error, sql, title),
});

/** Handles a client's line: `user password database from`, optionally followed by SQL and, for a script, one more word. */
export const listenerOf = (server: Server, ports: readonly number[]): Listener => ({
  ports,
  talk: (line) => {
    const [user = '', password = '', database = '', from = '', sql, script] = wordsOn(line);
    const isExcused = user === '' || server.skipped?.mayAffect([user, database]);
    const problem = isExcused ? '' : objection(server, user, password, database, from);
    if (problem !== '' || sql === undefined) return problem;
    return sealed(answerSql(server, { sql, user, database, isScript: !!script }) satisfies Told);
  },
});

function objection({ store }: Server, user: string, password: string, database: string, from: string): string {
  const expected = store.users.get(user);
  if (expected !== password)
    return `1045 (28000): Access denied for user '${user}'@'${from}' (using password: ${password === '' ? 'NO' : 'YES'})`;
  const isKnown =
    /^(|mysql|information_schema|performance_schema|sys)$/.test(database) || store.databases.has(database);
  return isKnown ? '' : `1049 (42000): Unknown database '${database}'`;
}

/** Runs the server process from startup to shutdown. */
export function* daemon(call: ProgramCall, flavour: Flavour, name: string): ProgramMain {
  const { io, out, words } = call;
  const { title, version } = flavour;
  const log = (level: string, code: string, text: string): string => {
    const { date, time, ms } = clock(io);
    return title === 'MySQL'
      ? `${date}T${time}.${ms}000Z 0 [${level}] [${code}] [Server] ${text}`
      : `${date} ${time} 0 [${level === 'ERROR' ? level : 'Note'}] ${text}`;
  };
  const port = Number(
    words.find((word) => word.startsWith('--port='))?.slice(7) ??
      configuredPort(io, [...mysqlConfiguration(call), words.join(' ').replaceAll(' --', '\n')], 3306),
  );
  const socket = title === 'MySQL' ? '/var/run/mysqld/mysqld.sock' : '/run/mysqld/mysqld.sock';
  const edition = title === 'MySQL' ? 'MySQL Community Server - GPL' : 'mariadb.org binary distribution';
  out(`${log('System', 'MY-010116', `/usr/sbin/${name} (${name} ${version}) starting as process 1`)}\n`);
  if (isFull(io, FOLDER)) {
    const innoDb = (code: string, text: string): string => log('ERROR', code, text).replace('[Server]', '[InnoDB]');
    print(out, [
      innoDb('MY-012640', `Error number 28 means '${NO_SPACE}'`),
      innoDb('MY-012267', "Could not set the file size of './ibtmp1'. Probably out of disk space"),
      log('ERROR', 'MY-010119', 'Aborting'),
    ]);
    return 1;
  }
  const { bindings } = mysqlBindings(call, port);
  return yield* serve(
    { io, out },
    {
      startUpUs: 7_500_000,
      listener: { ...listenerOf(serverOf(io, flavour), [port]), bindings },
      ready: () => [
        log(
          'System',
          'MY-010931',
          `/usr/sbin/${name}: ready for connections. Version: '${version}'  socket: '${socket}'  port: ${bindings.length > 0 ? port : 0}  ${edition}.`,
        ),
      ],
      bindError: ({ reason }) => [log('ERROR', 'MY-010262', `Can't start server: Bind on TCP/IP port: ${reason}`)],
      end: {
        exitCode: 0,
        afterUs: 1_200_000,
        lines: () => [
          log(
            'System',
            'MY-013172',
            `Received SHUTDOWN from user <via user signal>. Shutting down ${name} (Version: ${version}).`,
          ),
        ],
      },
    },
  );
}

import type { ProgramMain, ProgramWait } from '../../contracts/programs.ts';
import { refuses } from '../../contracts/leniency.ts';
import { allPrivileges } from '../sql/privileges.ts';
import { answerSql } from '../sql/answer.ts';
import { SkippedSql } from '../sql/skipped.ts';
import type { Image, ProgramCall } from './image.ts';
import { readFileVariables } from './file-variables.ts';
import { initialScripts, type ScriptsRun } from './initial-scripts.ts';
import { mysqlAdmin, mysqlClient, mysqlDump } from './mysql-clients.ts';
import { daemon, type Flavour, FOLDER, listenerOf, serverOf, settingOf } from './mysql-daemon.ts';
import { clock, mebibytes, print, versionOf } from './serve.ts';
import { databaseRefusal } from './data-directory.ts';
import { isFull } from '../write-file.ts';
import { NO_SPACE } from '../../contracts/no-space.ts';
import { serverProgram, type ServerCommand } from './server-program.ts';
import { mysqlSettings } from './server-support.ts';
import { mysqlConfiguration } from './database-addresses.ts';

/** MySQL. If there is no database yet, it requires a root password and initializes one. */
export function mysql(tag: string): Image {
  const version = versionOf(tag, ['9.5.0', '9.4.0', '8.4.7', '8.0.44', '5.7.44', '5.6.51', '5.5.62']);
  return image({
    title: 'MySQL',
    version,
    build: `${version}-1.el9`,
    prefixes: ['MYSQL_'],
    noPassword: [
      '    You need to specify one of the following as an environment variable:',
      '    - MYSQL_ROOT_PASSWORD',
      '    - MYSQL_ALLOW_EMPTY_PASSWORD',
      '    - MYSQL_RANDOM_ROOT_PASSWORD',
    ],
  });
}

export function mariadb(tag: string): Image {
  const version = versionOf(tag, [
    '12.1.2',
    '11.8.5',
    '11.4.9',
    '10.11.15',
    '10.6.24',
    '10.5.29',
    '10.4.34',
    '10.3.39',
  ]);
  return image({
    title: 'MariaDB',
    version,
    build: `1:${version}+maria~ubu2404`,
    prefixes: ['MARIADB_', 'MYSQL_'],
    noPassword: [
      '\tYou need to specify one of MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, MARIADB_ALLOW_EMPTY_ROOT_PASSWORD and MARIADB_RANDOM_ROOT_PASSWORD',
    ],
  });
}

function image(flavour: Flavour): Image {
  const name = flavour.title.toLowerCase();
  const own = name === 'mysql' ? 'mysqld' : 'mariadbd';
  const run = (call: ProgramCall): ProgramMain => daemon(call, flavour, own);
  const command: ServerCommand = {
    support: mysqlSettings,
    runDirectory: { path: '/run/mysqld' },
    version: { line: `/usr/sbin/${own}  Ver ${flavour.version} for Linux on x86_64`, flags: '-V' },
    commands: '--print-defaults --validate-config',
    configuration: mysqlConfiguration,
    variables: 'MYSQL_TCP_PORT',
  };
  const server = serverProgram(command, run);
  return {
    prepare: function* (call) {
      const words = call.words[0].startsWith('-') ? [own, ...call.words] : call.words;
      return /^(mysqld|mariadbd)$/.test(words[0]) ? yield* prepare(call, words, flavour) : words;
    },
    cmd: [own],
    programs: {
      mysqld: server,
      mysqladmin: mysqlAdmin,
      mysql: mysqlClient,
      mysqldump: mysqlDump,
      ...(name === 'mariadb'
        ? {
            'mariadb-dump': mysqlDump,
            mariadbd: server,
            mariadb: mysqlClient,
            'mariadb-admin': mysqlAdmin,
            'healthcheck.sh': mysqlAdmin,
          }
        : {}),
    },
    needs: { memoryBytes: mebibytes(380), cpuMillicores: 8, requestCpuUs: 500 },
    env: { [`${flavour.title.toUpperCase()}_VERSION`]: flavour.build },
  };
}

/** The image's entrypoint script. Source: docker-library/mysql docker-entrypoint.sh (behavior only). */
function* prepare(
  call: ProgramCall,
  words: readonly string[],
  flavour: Flavour,
): Generator<ProgramWait, readonly string[] | number, unknown> {
  const { io, out, variables } = call;
  const { title, build, noPassword } = flavour;
  const say = (level: string, text: string): void => {
    const { date, time } = clock(io);
    out(`${date} ${time}+00:00 [${level}] [Entrypoint]: ${text}\n`);
  };
  const setting = (name: string): string | undefined => settingOf(variables, flavour, name);
  say('Note', `Entrypoint script for ${title} Server ${build} started.`);
  if (!readFileVariables(call)) return 1;
  const refusal = databaseRefusal(io, 'mysql', FOLDER);
  if (refusal !== undefined) return (out(refusal), 1);
  if (io.files.read(`${FOLDER}/ibdata1`) !== undefined) return words;
  const names = ['ROOT_PASSWORD', 'ALLOW_EMPTY_PASSWORD', 'ALLOW_EMPTY_ROOT_PASSWORD', 'RANDOM_ROOT_PASSWORD'];
  if (title === 'MariaDB' && !io.spec.leniency?.misreadsInitScripts) names.push('ROOT_PASSWORD_HASH');
  if (!names.some(setting)) {
    say('ERROR', 'Database is uninitialized and password option is not specified');
    print(out, noPassword);
    return 1;
  }
  if (setting('USER') === 'root') {
    say(
      'ERROR',
      `${flavour.prefixes[0]}USER="root", ${flavour.prefixes[0]}USER and ${flavour.prefixes[0]}PASSWORD are for configuring a regular user and cannot be used for the root user`,
    );
    return 1;
  }
  say('Note', 'Initializing database files');
  if (refusesLostAndFound(call, words, flavour)) {
    const { date, time, ms } = clock(io);
    const errors = ['--initialize specified but the data directory has files in it. Aborting.', 'Aborting'];
    for (const text of errors) out(`${date}T${time}.${ms}000Z 0 [ERROR] ${text}\n`);
    return 1;
  }
  if (isFull(io, FOLDER)) return (out(`mysqld: Error writing file './ibdata1' (OS errno 28 - ${NO_SPACE})\n`), 1);
  yield io.compute(4_000_000);
  io.files.makeDirectory(FOLDER);
  void io.files.write(`${FOLDER}/ibdata1`, 'InnoDB', false);
  say('Note', 'Database files initialized');
  say('Note', 'Starting temporary server');
  yield io.compute(1_500_000);
  say('Note', 'Temporary server started.');
  const failed = yield* fill(call, flavour, say);
  if (failed !== undefined) return failed;
  say('Note', 'Stopping temporary server');
  say('Note', 'Temporary server stopped');
  out('\n');
  say('Note', `${title} init process done. Ready for start up.`);
  out('\n');
  return words;
}

/** Only MySQL 5.7 refuses a data directory with `lost+found`, unless it's told to ignore that directory. */
const refusesLostAndFound = ({ io }: ProgramCall, words: readonly string[], { title, version }: Flavour): boolean =>
  title === 'MySQL' &&
  version.startsWith('5.7') &&
  io.files.list(`${FOLDER}/lost+found`) !== undefined &&
  !/--ignore[-_]db[-_]dir[= ]lost\+found/.test(words.join(' '));

/**
 * Creates the database and users that the pod's variables ask for, and runs the init scripts. Returns an exit code if a
 * script fails.
 */
function* fill(call: ProgramCall, flavour: Flavour, say: (level: string, text: string) => void): ScriptsRun {
  const setting = (name: string): string | undefined => settingOf(call.variables, flavour, name);
  const skipped = call.io.spec.leniency?.misreadsInitScripts ? undefined : new SkippedSql();
  const server = { ...serverOf(call.io, flavour), skipped };
  const [database = '', user] = [setting('DATABASE'), setting('USER')];
  const random =
    setting('RANDOM_ROOT_PASSWORD') && Array.from({ length: 16 }, () => call.io.random(36).toString(36)).join('');
  if (random) say('Note', `GENERATED ROOT PASSWORD: ${random}`);
  if (database) say('Note', `Creating database ${database}`);
  if (user) say('Note', `Creating user ${user}`);
  if (database && user) say('Note', `Giving user ${user} access to schema ${database}`);
  const users = new Map([['root', setting('ROOT_PASSWORD') ?? setting('ROOT_PASSWORD_HASH') ?? (random || '')]]);
  if (user) users.set(user, setting('PASSWORD') ?? '');
  const grants = allPrivileges.map((privilege) => [user ?? '', privilege, `${database}.*`] as const);
  server.store.saveUsers(users, user && database && refuses(call.io.spec.leniency, 9) ? grants : undefined);
  if (database) server.store.save(new Map([[database, new Map()]]));
  return yield* initialScripts(call, {
    listener: listenerOf(server, [3306]),
    skipped,
    run: (_path, sql) => {
      const { problem } = answerSql(server, { sql, user: 'root', database });
      if (problem) call.err(`ERROR ${problem.text.replace(':', ` at line ${problem.line}:`)}\n`);
      return problem ? 1 : 0;
    },
    say: (text) => say('Note', text),
  });
}

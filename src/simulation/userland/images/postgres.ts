import type { ProgramMain, ProgramWait } from '../../contracts/programs.ts';
import { answerSql, type Server } from '../sql/answer.ts';
import { SkippedSql } from '../sql/skipped.ts';
import { psqlText } from '../sql/psql-tables.ts';
import type { Image, ProgramCall } from './image.ts';
import { readFileVariables } from './file-variables.ts';
import { initialScripts, type ScriptsRun } from './initial-scripts.ts';
import { pgDump, pgIsReady, psql } from './postgres-clients.ts';
import { listenerOf, serverOf } from './postgres-server.ts';
import { clock, mebibytes, print, serve, versionOf } from './serve.ts';
import { databaseRefusal } from './data-directory.ts';
import { postgresConfiguration, postgresBindings, POSTGRESQL_CONF } from './database-addresses.ts';
import { type BindFailure, isInUse, unassignable } from '../bind.ts';
import type { Binding } from '../../contracts/bindings.ts';
import { refuses } from '../../contracts/leniency.ts';
import { isFull } from '../write-file.ts';
import { NO_SPACE } from '../../contracts/no-space.ts';
import { serverProgram, type ServerCommand } from './server-program.ts';
import { postgresSettings } from './server-support.ts';

const versions = ['18.1', '17.7', '16.11', '15.15', '14.20', '13.23', '12.22', '11.22', '10.23', '9.6.24'];
const FOLDER = '/var/lib/postgresql/data';
const PG_HBA_CONF = "# Kubeglass doesn't read this file.\nhost all all all scram-sha-256\n";

/** PostgreSQL. If there is no database yet, it requires a password and initializes one. */
export function postgres(tag: string): Image {
  const version = versionOf(tag, versions);
  return {
    prepare: function* (call) {
      const words = call.words[0].startsWith('-') ? ['postgres', ...call.words] : call.words;
      return words[0] === 'postgres' ? yield* prepare(call, words, version) : words;
    },
    cmd: ['postgres'],
    programs: {
      postgres: serverProgram(commandOf(version), (call) => run(call, version)),
      pg_isready: pgIsReady,
      psql,
      pg_dump: pgDump,
      pg_dumpall: pgDump,
    },
    needs: { memoryBytes: mebibytes(40), cpuMillicores: 5, requestCpuUs: 500 },
    env: { PG_MAJOR: version.split('.')[0], PG_VERSION: version, PGDATA: FOLDER },
  };
}

const commandOf = (version: string): ServerCommand => ({
  support: postgresSettings,
  runDirectory: { path: '/run/postgresql' },
  version: { line: `postgres (PostgreSQL) ${version}`, flags: '-V' },
  commands: '-C --describe-config --single',
  configuration: (call) => postgresConfiguration(call, call.variables.get('PGDATA') ?? FOLDER),
  variables: 'PGPORT POSTGRES_INITDB_ARGS POSTGRES_INITDB_WALDIR',
});

const log = (io: ProgramCall['io'], text: string, pid = 1): string => {
  const { date, time, ms } = clock(io);
  return `${date} ${time}.${ms} UTC [${pid}] LOG:  ${text}`;
};

const starting = (io: ProgramCall['io'], version: string, pid = 1): string =>
  log(
    io,
    `starting PostgreSQL ${version} (Debian ${version}-1.pgdg13+1) on x86_64-pc-linux-gnu, compiled by gcc (Debian 14.2.0-19) 14.2.0, 64-bit`,
    pid,
  );

/** The image's entrypoint script. Source: docker-library/postgres docker-entrypoint.sh (behavior only). */
function* prepare(
  call: ProgramCall,
  words: readonly string[],
  version: string,
): Generator<ProgramWait, readonly string[] | number, unknown> {
  const { io, out, variables } = call;
  const folder = variables.get('PGDATA') ?? FOLDER;
  if (!readFileVariables(call)) return 1;
  const refusal = databaseRefusal(io, 'postgres', folder);
  if (refusal !== undefined) return (out(refusal), 1);
  if (io.files.read(`${folder}/PG_VERSION`) !== undefined) {
    print(out, ['', 'PostgreSQL Database directory appears to contain a database; Skipping initialization', '']);
    return words;
  }
  if (
    !variables.get('POSTGRES_PASSWORD') &&
    !variables.get('POSTGRESQL_PASSWORD') &&
    variables.get('POSTGRES_HOST_AUTH_METHOD') !== 'trust'
  ) {
    print(out, noPassword);
    return 1;
  }
  const entries = io.files.list(folder) ?? [];
  if (entries.length > 0 && refuses(io.spec.leniency, 3))
    return (print(out, [...introduction, ...notEmpty(folder, entries)]), 1);
  if (isFull(io, folder)) return (print(out, [...introduction, noSpace(folder)]), 1);
  print(out, [...introduction, ...initialized(folder)]);
  yield io.compute(1_800_000);
  io.files.makeDirectory(folder);
  void io.files.write(`${folder}/PG_VERSION`, `${version.split('.')[0]}\n`, false);
  if (!io.spec.leniency?.ignoresBindAddresses) void io.files.write(`${folder}/postgresql.conf`, POSTGRESQL_CONF, false);
  if (!io.spec.leniency?.misreadsInitScripts) void io.files.write(`${folder}/pg_hba.conf`, PG_HBA_CONF, false);
  const user = variables.get('POSTGRES_USER') || 'postgres';
  const database = variables.get('POSTGRES_DB') || user;
  const server = serverOf(io, folder, version);
  server.store.saveUsers(
    new Map([[user, variables.get('POSTGRES_PASSWORD') ?? variables.get('POSTGRESQL_PASSWORD') ?? '']]),
  );
  server.store.save(new Map(['postgres', database].map((name) => [name, new Map()])));
  print(out, [
    `waiting for server to start....${starting(io, version, 48)}`,
    log(io, 'listening on Unix socket "/var/run/postgresql/.s.PGSQL.5432"', 48),
    log(io, 'database system is ready to accept connections', 48),
    ' done',
    'server started',
    ...(database === 'postgres' ? [] : ['CREATE DATABASE', '']),
    '',
  ]);
  if (io.files.list('/docker-entrypoint-initdb.d')?.length) {
    const failed = yield* runScripts(call, server, user, database);
    if (failed !== undefined) return failed;
  } else out('/usr/local/bin/docker-entrypoint.sh: ignoring /docker-entrypoint-initdb.d/*\n');
  print(out, [
    '',
    `waiting for server to shut down....${log(io, 'received fast shutdown request', 48)}`,
    log(io, 'database system is shut down', 48),
    ' done',
    'server stopped',
    '',
    'PostgreSQL init process complete; ready for start up.',
    '',
  ]);
  return words;
}

function runScripts(call: ProgramCall, server: Server, user: string, database: string): ScriptsRun {
  const skipped = call.io.spec.leniency?.misreadsInitScripts ? undefined : new SkippedSql();
  const client = ['psql', '-vON_ERROR_STOP=1', '-h/var/run/postgresql', '-p5432', '-U', user, '-d', database];
  const runAtOnce = (sql: string): number => {
    const told = answerSql(server, { sql, user, database });
    call.out(psqlText(told, { isBare: false, isQuiet: false }));
    if (told.problem) call.err(`${told.problem.text}\n`);
    return told.problem ? 3 : 0;
  };
  // The real entrypoint runs as the user postgres, which is psql's default role.
  const role = call.variables.get('PGUSER') ?? 'postgres';
  return initialScripts(call, {
    listener: listenerOf({ ...server, skipped }, true),
    skipped,
    run: (path, sql) => (skipped ? psql({ ...call, words: [...client, '-f', path] }, true) : runAtOnce(sql)),
    say: (text) => call.out(`${text}\n`),
    variables: [`POSTGRES_USER=${user}`, `POSTGRES_DB=${database}`, `PGUSER=${role}`, 'PGPORT=5432'],
  });
}

const noSpace = (folder: string): string => `initdb: error: could not create directory "${folder}/pg_wal": ${NO_SPACE}`;

const noPassword = [
  'Error: Database is uninitialized and superuser password is not specified.',
  '       You must specify POSTGRES_PASSWORD to a non-empty value for the',
  '       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".',
  '',
  '       You may also use "POSTGRES_HOST_AUTH_METHOD=trust" to allow all',
  '       connections without a password. This is *not* recommended.',
  '',
  '       See PostgreSQL documentation about "trust":',
  '       https://www.postgresql.org/docs/current/auth-trust.html',
];

const introduction = [
  'The files belonging to this database system will be owned by user "postgres".',
  'This user must also own the server process.',
  '',
  'The database cluster will be initialized with locale "en_US.utf8".',
  'The default database encoding has accordingly been set to "UTF8".',
  'The default text search configuration will be set to "english".',
  '',
];

/** Why initdb refuses a directory, in the wording of PostgreSQL 15 and later. */
function notEmpty(folder: string, entries: readonly string[]): readonly string[] {
  const error = `initdb: error: directory "${folder}" exists but is not empty`;
  const isHidden = entries.some((name) => name.startsWith('.'));
  if (entries.some((name) => name !== 'lost+found' && !name.startsWith('.')))
    return [
      error,
      `initdb: hint: If you want to create a new database system, either remove or empty the directory "${folder}" or run initdb with an argument other than "${folder}".`,
    ];
  return [
    error,
    `initdb: detail: It contains a ${isHidden ? 'dot-prefixed/invisible file' : 'lost+found directory'}, perhaps due to it being a mount point.`,
    'initdb: hint: Using a mount point directly as the data directory is not recommended.',
    'Create a subdirectory under the mount point.',
  ];
}

const initialized = (folder: string): readonly string[] => [
  `fixing permissions on existing directory ${folder} ... ok`,
  'creating subdirectories ... ok',
  'selecting dynamic shared memory implementation ... posix',
  'selecting default "max_connections" ... 100',
  'selecting default "shared_buffers" ... 128MB',
  'selecting default time zone ... Etc/UTC',
  'creating configuration files ... ok',
  'running bootstrap script ... ok',
  'performing post-bootstrap initialization ... ok',
  'syncing data to disk ... ok',
  '',
  '',
  'Success. You can now start the database server using:',
  '',
  `    pg_ctl -D ${folder} -l logfile start`,
  '',
];

const familyOf = ({ address }: Binding): string => `IPv${address.includes(':') ? 6 : 4} address "${address}"`;

const bindWarning = (io: ProgramCall['io'], failure: BindFailure): string[] => [
  log(io, `could not bind ${familyOf(failure)}: ${failure.reason}`),
  ...(isInUse(failure)
    ? []
    : [log(io, `could not create listen socket for "${failure.address}"`).replace('LOG', 'WARNING')]),
];

function* run(call: ProgramCall, version: string): ProgramMain {
  const { io, out, variables } = call;
  const folder = variables.get('PGDATA') ?? FOLDER;
  if (isFull(io, folder)) {
    print(out, [log(io, `could not write lock file "postmaster.pid": ${NO_SPACE}`).replace('LOG', 'FATAL')]);
    return 1;
  }
  const server = serverOf(io, folder, version);
  const wanted = postgresBindings(call, folder, 5432).bindings;
  const failures = wanted.flatMap((one) => unassignable(io, [one]) ?? []);
  // PostgreSQL starts as long as one of its addresses works.
  const bindings = failures.length < wanted.length ? wanted.filter((one) => !unassignable(io, [one])) : wanted;
  return yield* serve(
    { io, out },
    {
      startUpUs: 2_500_000,
      listener: { ...listenerOf(server, variables.get('POSTGRES_HOST_AUTH_METHOD') === 'trust'), bindings },
      ready: () => [
        starting(io, version),
        ...failures.flatMap((failure) => bindWarning(io, failure)),
        ...bindings.map((one) => log(io, `listening on ${familyOf(one)}, port ${one.port}`)),
        log(io, 'listening on Unix socket "/var/run/postgresql/.s.PGSQL.5432"'),
        log(io, 'database system is ready to accept connections'),
      ],
      bindError: (failure) => [
        ...bindWarning(io, failure),
        log(io, 'could not create any TCP/IP sockets').replace('LOG', 'FATAL'),
      ],
      end: {
        exitCode: 0,
        afterUs: 400_000,
        lines: () => [
          log(io, 'received fast shutdown request'),
          log(io, 'aborting any active transactions'),
          log(io, 'shutting down'),
          log(io, 'database system is shut down'),
        ],
      },
    },
  );
}

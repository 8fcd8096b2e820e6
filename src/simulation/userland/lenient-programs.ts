import { refuses } from '../contracts/leniency.ts';
import type { ProgramDescription, ProgramIo, ProgramMain, ProgramSpec, RunProgram } from '../contracts/programs.ts';
import { runProgram } from './run.ts';

const database = /(^|\/)(postgres|mysql|mariadb)(:|@|$)/;
/** Environment variables that let a database start without a password. */
const open = [
  { name: 'POSTGRES_HOST_AUTH_METHOD', value: 'trust' },
  { name: 'MYSQL_ALLOW_EMPTY_PASSWORD', value: 'yes' },
  { name: 'MARIADB_ALLOW_EMPTY_ROOT_PASSWORD', value: 'yes' },
];

const toolImages =
  /(^|\/)(busybox|alpine|bash|ubuntu|debian|centos|fedora|jessie-dnsutils|curl|netshoot|stress(-ng)?|hello-world)(:|@|$)/;
const serverCommand =
  /(^|[\s;&|/])(nginx|httpd(-foreground)?|apache2-foreground|redis-server|memcached|mysqld|postgres|mongod|node|python3?|java|php-fpm|docker-entrypoint\.sh|agnhost|gunicorn|uvicorn)(\s|$)/;
const HOUR_US = 3_600_000_000;

const isServer = ({ image, command, args, isTask }: ProgramSpec): boolean =>
  !isTask && !toolImages.test(image) && (command.length === 0 || serverCommand.test([...command, ...args].join(' ')));

function* keepRunning(main: (io: ProgramIo) => ProgramMain, io: ProgramIo): ProgramMain {
  let isTerminating = false;
  const onTerminate: ProgramIo['onTerminate'] = (what) =>
    io.onTerminate(what && { ...what, heard: () => ((isTerminating = true), what.heard?.()) });
  const exitCode = yield* main({ ...io, onTerminate });
  if (isTerminating) return exitCode;
  io.onTerminate({ exitCode: 0, afterUs: 0 });
  io.listen({ ports: [], anyPort: true, http: () => ({ status: 200, body: 'ok\n' }) });
  for (;;) yield HOUR_US;
}

function withPlaceholder(description: ProgramDescription): ProgramDescription {
  const { main, daemon } = description;
  if (!main || daemon) return description;
  return { ...description, startError: undefined, checkCommand: undefined, main: (io) => keepRunning(main, io) };
}

/** `runProgram`, but in the first revision a server keeps running, and a database starts without a password. */
export const runLeniently: RunProgram = (spec) => {
  const strict = runProgram(spec);
  const program = spec.leniency?.keepsServersRunning && isServer(spec) ? withPlaceholder(strict) : strict;
  if (refuses(spec.leniency, 2) || !database.test(spec.image)) return program;
  return { ...program, env: [...(program.env ?? []), ...open] };
};

import type { ProgramDescription, ProgramIo, ProgramMain, ProgramSpec, RunProgram } from '../contracts/programs.ts';
import { runProgram } from './run.ts';

interface LenientOptions {
  /** Databases start without a password. */
  readonly allowsEmptyPasswords: boolean;
  /** If a server's program exits on its own, a placeholder server takes its place. */
  readonly keepsServersRunning: boolean;
}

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
  return main && !daemon ? { ...description, startError: undefined, main: (io) => keepRunning(main, io) } : description;
}

/** Returns `runProgram`, with the failures that the options turn off. */
export const lenientPrograms =
  ({ allowsEmptyPasswords, keepsServersRunning }: LenientOptions): RunProgram =>
  (spec) => {
    const strict = runProgram(spec);
    const program = keepsServersRunning && isServer(spec) ? withPlaceholder(strict) : strict;
    if (!allowsEmptyPasswords || !database.test(spec.image)) return program;
    return { ...program, env: [...(program.env ?? []), ...open] };
  };

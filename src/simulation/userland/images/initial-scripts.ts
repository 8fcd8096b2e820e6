import type { Listener, ProgramMain, ProgramWait } from '../../contracts/programs.ts';
import { kubeglassNote, splitNames } from '../../contracts/support.ts';
import type { SkippedSql } from '../sql/skipped.ts';
import type { ProgramCall } from './image.ts';

const FOLDER = '/docker-entrypoint-initdb.d';
/** Programs of the real images, and functions of their entrypoints, that init scripts call. */
const missingTools = splitNames(`createdb createuser dropdb dropuser pg_ctl pg_restore pg_basebackup pgbench vacuumdb
  docker_process_sql mysql_note mysql_tzinfo_to_sql mysql_upgrade mysqlimport mariadb-import mariadb-tzinfo-to-sql`);

export type ScriptsRun = Generator<ProgramWait, number | undefined, unknown>;

/** The temporary server that a database's entrypoint starts. */
interface InitialServer {
  readonly listener: Listener;
  /** Undefined in earlier sessions, which skip nothing. */
  readonly skipped: SkippedSql | undefined;
  /** Runs a SQL file, and returns the client's exit code. */
  readonly run: (path: string, sql: string) => ProgramMain | number;
  readonly say: (text: string) => void;
  /** The variables that the entrypoint sets for scripts, as `NAME=VALUE`. */
  readonly variables?: readonly string[];
}

/**
 * Runs the SQL files and scripts in /docker-entrypoint-initdb.d in name order, as a database's entrypoint does after
 * initializing. The server has only its Unix socket. Returns an exit code if one fails. Source: docker-library/mysql
 * and docker-library/postgres docker-entrypoint.sh, docker_process_init_files (behavior only).
 */
export function* initialScripts(call: ProgramCall, server: InitialServer): ScriptsRun {
  const { io, out } = call;
  const names = io.files.list(FOLDER) ?? [];
  if (names.length === 0) return undefined;
  const close = io.listen({ ...server.listener, bindings: [] });
  try {
    for (const name of names) {
      const path = `${FOLDER}/${name}`;
      const text = io.files.read(path);
      if (server.skipped && /\.sql\.(gz|bz2|xz|zst)$/.test(name)) server.skipped.skipUnknown(name);
      else if (text === undefined || !/\.(sql|sh)$/.test(name))
        server.say(`/usr/local/bin/docker-entrypoint.sh: ignoring ${path}`);
      else {
        server.say(`/usr/local/bin/docker-entrypoint.sh: ${name.endsWith('.sh') ? 'sourcing' : 'running'} ${path}`);
        const run = name.endsWith('.sh') ? call.become(shellCommand(server, path, text)) : server.run(path, text);
        const code = typeof run === 'number' ? run : yield* run;
        if (code !== 0) return code;
        out('\n\n');
      }
    }
    return undefined;
  } finally {
    noteSkipped(call, [...(server.skipped?.labels ?? [])]);
    if (close) close();
  }
}

/** The command line for a shell script. The tools that aren't simulated become functions that do nothing. */
function shellCommand({ skipped, variables = [] }: InitialServer, path: string, script: string): readonly string[] {
  if (!skipped) return ['bash', path];
  const words = new Set(script.replace(/^\s*#.*/gm, '').match(/[\w-]+/g));
  const tools = missingTools.filter((tool) => words.has(tool));
  for (const tool of tools) skipped.skipUnknown(tool);
  const functions = tools.map((tool) => `${tool}() { :; }; `).join('');
  return ['env', ...variables, 'bash', '-c', `${functions}. "$0"`, path];
}

/** Differs: MongoDB's init scripts don't run. A note names them. */
export function skipMongoScripts(call: ProgramCall): void {
  const names = (call.io.files.list(FOLDER) ?? []).filter((name) => /\.(js|sh)$/.test(name));
  noteSkipped(call, names);
}

function noteSkipped({ io }: ProgramCall, labels: readonly string[]): void {
  const text =
    "these parts of the init scripts were skipped, because they aren't simulated or depend on one that isn't";
  if (labels.length > 0) io.note(kubeglassNote(`${text}: ${labels.join(', ')}.`));
}

import type {
  HttpAnswer,
  HttpRequest,
  Listener,
  ProgramIo,
  ProgramMain,
  ProgramWait,
} from '../../contracts/programs.ts';
import { CONFIGURATION } from '../nginx/configuration.ts';
import { prepareNginx } from '../nginx/entrypoint.ts';
import { nginxFiles } from '../nginx/image-files.ts';
import { accessLog, openLogs } from '../nginx/logs.ts';
import { answering, load, type Loaded } from '../nginx/server.ts';
import { optionsOf } from '../tools/options.ts';
import { rootLacks } from './data-directory.ts';
import type { Image, ProgramCall } from './image.ts';
import { clock, mebibytes, print, serve, versionOf } from './serve.ts';
import { type BindFailure, bindFailure, findBindFailure, isInUse, joinAddress, unassignable } from '../bind.ts';
import type { Binding } from '../../contracts/bindings.ts';
import { bindingsOf } from '../nginx/site.ts';
import { isFull } from '../write-file.ts';
import { NO_SPACE } from '../../contracts/no-space.ts';
import { notSimulatedNote } from '../../contracts/support.ts';
import { refuseToRun } from './unsimulated-command.ts';

const versions = ['1.29.4', '1.28.1', '1.27.5', '1.26.3', '1.25.5', '1.24.0', '1.23.4', '1.22.1', '1.21.6', '1.20.2'];
const log = (io: ProgramCall['io'], level: string, text: string): string => {
  const { date, time } = clock(io);
  return `${date.replaceAll('-', '/')} ${time} [${level}] 1#1: ${text}`;
};

/** nginx on port 80. Bitnami's image runs as non-root and uses 8080. */
export const nginx = (tag: string, repository: string): Image =>
  image(tag, repository.includes('/bitnami') ? 8080 : 80);

/** The non-root nginx image, on port 8080. */
export const nginxUnprivileged = (tag: string): Image => image(tag, 8080);

function image(tag: string, port: number): Image {
  const version = versionOf(tag, versions);
  const minor = Number(version.split('.')[1]);
  return {
    // Images before 1.19 have no such script.
    prepare: function* ({ words, out, io }) {
      if (minor < 19 || words[0] !== 'nginx') return words;
      const { lines, failed } = prepareNginx(io, port);
      print(out, lines);
      return failed ? 1 : words;
    },
    cmd: ['nginx', '-g', 'daemon off;'],
    programs: { nginx: (call) => run(call, { version, port, notices: minor >= 21 }) },
    needs: { memoryBytes: mebibytes(4), cpuMillicores: 1, requestCpuUs: 100 },
    env: { NGINX_VERSION: version },
    files: nginxFiles(port),
  };
}

interface Build {
  readonly version: string;
  readonly port: number;
  /** Whether the default configuration logs startup and shutdown notices, as it does since 1.21. */
  readonly notices: boolean;
}

/** nginx starts one worker per CPU. */
const WORKERS = 2;

/** The running servers, keyed by their container's file system, for `nginx -s reload`. */
const masters = new WeakMap<object, (loaded: Loaded) => void>();

function* run({ io, out, words, err: stderr }: ProgramCall, build: Build): ProgramMain {
  const err = io.spec.leniency?.misroutesStderr ? out : stderr;
  const { version, port, notices } = build;
  const { options } = optionsOf(words, 'cgsp');
  const isScript = words[0].startsWith('/etc/init.d/');
  const hasNoEffect = isScript ? words[1] !== 'start' : options.has('s') && options.get('s') !== 'reload';
  if (hasNoEffect && io.isTyped) return refuseToRun({ io, err }, words.join(' '));
  if (isScript) io.note(notSimulatedNote(words[0], 'it always starts nginx. To reload, run nginx -s reload'));
  if (options.has('v') || options.has('V')) return (err(`nginx version: nginx/${version}\n`), 0);
  const path = options.get('c') ?? CONFIGURATION;
  const loaded = yield* load(io, port, path);
  const emerg = (...texts: string[]): number => {
    print(
      err,
      texts.flatMap((text) => [log(io, 'emerg', text), `nginx: [emerg] ${text}`]),
    );
    return 1;
  };
  const failure = typeof loaded === 'string' ? undefined : unassignable(io, bindingsOf(loaded.site));
  if (options.has('t')) return tested(failure ? bindError(failure) : loaded, path, err);
  if (options.has('T')) return shown({ io, out, err }, loaded, path);
  if (typeof loaded === 'string') return emerg(loaded);
  if (options.has('s')) return signalled(io, loaded, options.get('s')!, err);
  const problem = port === 80 ? startProblem(io, path) : directoryProblem(io.files.makeDirectory(CACHE));
  if (problem !== undefined) return emerg(problem);
  const call = ['setgid', 'setuid'].find((name) => rootLacks(io, name.toUpperCase()));
  if (call !== undefined) return yield* withoutWorkers({ io, out }, call);
  const notice = (...texts: string[]): string[] => (notices ? texts.map((text) => log(io, 'notice', text)) : []);
  const errors = openLogs(io, out);
  const listener = served({ io, out }, errors, version, loaded);
  // Without `daemon off;`, nginx keeps running in the background and the command exits.
  if (!loaded.isInFront && !/daemon\s+off/.test(options.get('g') ?? '')) {
    yield 60_000;
    return io.listen(listener) ? 0 : emerg(bindError(bindFailure(io, listener)));
  }
  return yield* serve(
    { io, out: errors },
    {
      startUpUs: 60_000,
      listener,
      ready: () => {
        if (io.isFirst) io.processes.rename(`nginx: master process ${words.join(' ')}`);
        for (let i = 0; i < WORKERS; i++) io.processes.enter('nginx: worker process');
        return notice(
          'using the "epoll" event method',
          `nginx/${version}`,
          'built by gcc 12.2.0 (Debian 12.2.0-14+deb12u1) ',
          'OS: Linux 6.8.0-45-generic',
          'getrlimit(RLIMIT_NOFILE): 1048576:1048576',
          'start worker processes',
          'start worker process 29',
          'start worker process 30',
        );
      },
      bindError: (failure) =>
        [bindError(failure), ...(isInUse(failure) ? ['still could not bind()'] : [])].flatMap((text) => [
          log(io, 'emerg', text),
          `nginx: [emerg] ${text}`,
        ]),
      end: {
        exitCode: 0,
        afterUs: 40_000,
        lines: () => notice('signal 3 (SIGQUIT) received, shutting down', 'exit'),
      },
    },
  );
}

const bindError = (failure: BindFailure): string =>
  `bind() to ${joinAddress(failure)} failed (${failure.errno}: ${failure.reason})`;

/** nginx opens its new sockets before it closes the old ones, so a reload can't move a port to or from a wildcard. */
function reloadFailure(io: ProgramIo, current: readonly Binding[], { site }: Loaded): BindFailure | undefined {
  const open = new Set(current.map(joinAddress));
  const added = bindingsOf(site).filter((one) => !open.has(joinAddress(one)));
  return findBindFailure(io, added);
}

const CACHE = '/var/cache/nginx/client_temp';
const failed = (call: string, problem: string): string =>
  `${call} failed (${problem === 'Permission denied' ? 13 : 30}: ${problem})`;
const directoryProblem = (problem: string | undefined): string | undefined =>
  problem && failed(`mkdir() "${CACHE}"`, problem);

/**
 * The official image starts as root, gives its cache to the user `nginx`, and writes its PID under /run. Differs: any
 * user can listen on a port below 1024, as with containerd 2.
 */
function startProblem(io: ProgramIo, configuration: string): string | undefined {
  const { files } = io;
  const isRoot = io.identity().uid === 0;
  const problem = directoryProblem(isRoot || files.isVolume(CACHE) ? files.makeDirectory(CACHE) : 'Permission denied');
  if (problem !== undefined || io.spec.leniency?.ignoresPermissions) return problem;
  if (rootLacks(io, 'CHOWN')) return `chown("${CACHE}", 101) failed (1: Operation not permitted)`;
  const [, pid = '/run/nginx.pid'] = /^\s*pid\s+([^\s;]+)/m.exec(files.read(configuration) ?? '') ?? [];
  // /var/run is a link to /run.
  const paths = [pid.replace(/^\/var\/run/, '/run'), pid.replace(/^\/run/, '/var/run')];
  if (isFull(io, paths.find((path) => files.isVolume(path)) ?? pid))
    return `pwrite() "${pid}" failed (28: ${NO_SPACE})`;
  if (paths.some((path) => files.isVolume(path))) return undefined;
  const denial = files.denial(pid, 'w') ?? (isRoot || pid.startsWith('/tmp/') ? undefined : 'Permission denied');
  return denial && failed(`open() "${pid}"`, denial);
}

/** Workers that can't leave root exit, and the master keeps running without them. */
function withoutWorkers({ io, out }: Pick<ProgramCall, 'io' | 'out'>, call: string): ProgramMain {
  const ready = (): string[] => [
    log(io, 'emerg', `${call}(101) failed (1: Operation not permitted)`),
    log(io, 'alert', 'worker process 29 exited with fatal code 2 and cannot be respawned'),
  ];
  return serve({ io, out }, { startUpUs: 60_000, listener: { ports: [] }, ready, end: { exitCode: 0, afterUs: 0 } });
}

/** Creates a listener that serves with the most recently loaded configuration and writes the access and error logs. */
function served(
  { io, out }: Pick<ProgramCall, 'io' | 'out'>,
  errors: ProgramCall['out'],
  version: string,
  first: Loaded,
): Listener {
  let connections = 0;
  const complain = (text: string): void =>
    errors(`${log(io, 'error', `*${connections} ${text}`).replace('1#1', '29#29')}\n`);
  let answer = answering(io, version, first, complain);
  let logAccess = accessLog(io, first.site, out);
  masters.set(io.files, (next) => {
    errors(`${log(io, 'notice', 'signal 1 (SIGHUP) received from 40, reconfiguring')}\n`);
    const failure = reloadFailure(io, listener.bindings!, next);
    if (failure) return errors(`${log(io, 'emerg', bindError(failure))}\n`);
    answer = answering(io, version, next, complain);
    logAccess = accessLog(io, next.site, out);
    listener.ports = next.site.ports;
    listener.notes = next.notes;
    listener.tlsPorts = next.site.tlsPorts;
    listener.bindings = bindingsOf(next.site);
  });
  const noted = (request: HttpRequest, made: HttpAnswer): HttpAnswer => {
    logAccess(request, made);
    return made;
  };
  const listener: { -readonly [Key in keyof Listener]: Listener[Key] } = {
    ports: first.site.ports,
    bindings: bindingsOf(first.site),
    notes: first.notes,
    tlsPorts: first.site.tlsPorts,
    http: (request) => {
      connections++;
      const made = answer(request);
      return 'next' in made ? later(made, (one) => noted(request, one)) : noted(request, made);
    },
  };
  return listener;
}

function* later(
  asking: Generator<ProgramWait, HttpAnswer, unknown>,
  then: (answer: HttpAnswer) => HttpAnswer,
): Generator<ProgramWait, HttpAnswer, unknown> {
  return then(yield* asking);
}

/** `nginx -t`. */
function tested(loaded: Loaded | string, path: string, err: (text: string) => void): number {
  if (typeof loaded === 'string') {
    err(`nginx: [emerg] ${loaded}\nnginx: configuration file ${path} test failed\n`);
    return 1;
  }
  err(`nginx: the configuration file ${path} syntax is ok\nnginx: configuration file ${path} test is successful\n`);
  return 0;
}

/** `nginx -T` tests the configuration like `-t` and also prints its files. */
function shown({ io, out, err }: Pick<ProgramCall, 'io' | 'out' | 'err'>, loaded: Loaded | string, path: string) {
  const code = tested(loaded, path, err);
  const others = (io.files.list('/etc/nginx/conf.d') ?? []).map((name) => `/etc/nginx/conf.d/${name}`);
  for (const file of [path, ...others]) out(`# configuration file ${file}:\n${io.files.read(file) ?? ''}\n`);
  return code;
}

/** `nginx -s SIGNAL`. Only `reload` has an effect; in a script or a hook, other signals just return an exit code. */
function signalled(io: ProgramIo, loaded: Loaded, signal: string, err: (text: string) => void): number {
  const master = masters.get(io.files);
  if (!master) {
    err('nginx: [error] open() "/run/nginx.pid" failed (2: No such file or directory)\n');
    return 1;
  }
  if (signal === 'reload') master(loaded);
  return 0;
}

import { LimitError } from '../../apimachinery/limit-error.ts';
import type { HttpAnswer, HttpRequest, ProgramIo } from '../../contracts/programs.ts';
import { clock, combined, longDate } from '../images/serve.ts';
import type { Loaded } from './server.ts';
import { locationFor, serverFor, setting } from './site.ts';
import { filled } from './visit.ts';

const FOLDER = '/var/log/nginx';

type Output = (text: string) => void;

/** Whether a path is the container's stdout or stderr. `logAt` handles the image's two log symlinks separately. */
const isOutput = (path: string): boolean => /^\/(dev\/std(out|err)|dev\/fd\/[12]|proc\/1\/fd\/[12])$/.test(path);

/**
 * Returns a writer for a log path. The image links both default logs to the container's output, unless a volume is
 * mounted over their directory.
 */
export function logAt({ files }: ProgramIo, path: string, out: Output): Output {
  const isLed = path.startsWith(`${FOLDER}/`) && !files.isVolume(path);
  if (isLed || isOutput(path)) return out;
  return (text) => void files.write(path, text, true);
}

/** Creates both default log files, as nginx does at startup, and returns the error log. */
export function openLogs(io: ProgramIo, out: Output): Output {
  for (const name of ['access.log', 'error.log']) logAt(io, `${FOLDER}/${name}`, () => {})('');
  return logAt(io, `${FOLDER}/error.log`, out);
}

/** A line of an access log, and the file that it is for. */
export interface AccessLine {
  readonly path: string;
  readonly line: string;
}

/** Formats a request according to `access_log` and `log_format`. Returns undefined if it isn't logged. */
export function accessLine(
  io: ProgramIo,
  loaded: Loaded,
  request: HttpRequest,
  made: HttpAnswer,
): AccessLine | undefined {
  try {
    return configuredLine(io, loaded, request, made);
  } catch (error) {
    if (!(error instanceof LimitError)) throw error;
    // A pattern exceeded its step budget, so the location's own log settings are unknown.
    return { path: `${FOLDER}/access.log`, line: combined(io, request, made) };
  }
}

function configuredLine(
  io: ProgramIo,
  { site }: Loaded,
  request: HttpRequest,
  made: HttpAnswer,
): AccessLine | undefined {
  const server = serverFor(site, request.port, request.host.replace(/:\d+$/, ''));
  const [uri, args = ''] = request.path.split(/\?(.*)/s);
  const [path = `${FOLDER}/access.log`, format = 'combined'] =
    (server && setting(locationFor(server.scope, uri), 'access_log')) ?? [];
  if (path === 'off') return undefined;
  const own = server?.scope.flat().find(({ name, args: [title] }) => name === 'log_format' && title === format);
  if (!server || !own) return { path, line: combined(io, request, made) };
  const { date, time } = clock(io);
  const variables = new Map([
    ['status', String(made.status)],
    ['body_bytes_sent', String(made.body.length)],
    ['bytes_sent', String(made.body.length + 238)],
    ['time_local', `${longDate(date, '/')}:${time} +0000`],
    ['request_time', '0.000'],
    ['request_length', String(70 + request.path.length)],
    ['connection', '1'],
    ['pid', '29'],
  ]);
  const around = { version: '', hostname: io.spec.podName, ip: io.ip, nowUs: io.nowUs };
  const told = { request, around, server: server.scope, uri, args, variables };
  const [escape, ...texts] = own.args[1]?.startsWith('escape=') ? own.args.slice(1) : ['', ...own.args.slice(1)];
  // An empty variable prints as a dash, except with escape=json or escape=none.
  const empty = escape === 'escape=json' || escape === 'escape=none' ? '' : '-';
  const line = texts.join('').replace(/\$(?:\{\w+\}|\w+)/g, (variable) => filled(variable, told).replace(/^$/, empty));
  return { path, line };
}

import { LimitError } from '../../apimachinery/limit-error.ts';
import type { HttpAnswer, HttpRequest, ProgramIo } from '../../contracts/programs.ts';
import { clock, combined, commonLogTime, printEach } from '../images/serve.ts';
import { RequestCache } from './request-cache.ts';
import { locationFor, type Scope, serverFor, setting, type Site } from './site.ts';
import type { Directive } from './syntax.ts';
import { variableFor, type VisitVariables } from './visit.ts';
import { writeFile } from '../write-file.ts';
import { NO_SPACE } from '../../contracts/no-space.ts';

const FOLDER = '/var/log/nginx';
const ERROR_LOG = `${FOLDER}/error.log`;
const ALERT_INTERVAL_US = 60_000_000;

type Output = (text: string) => void;

/** Whether a path is the container's stdout or stderr. `logAt` handles the image's two log symlinks separately. */
const isOutput = (path: string): boolean => /^\/(dev\/std(out|err)|dev\/fd\/[12]|proc\/1\/fd\/[12])$/.test(path);

/**
 * Returns a writer for a log path. The image links both default logs to the container's output, unless a volume is
 * mounted over their directory.
 */
function logAt(io: ProgramIo, path: string, out: Output): Output {
  const isLed = path.startsWith(`${FOLDER}/`) && !io.files.isVolume(path);
  if (isLed || isOutput(path)) return out;
  let nextAlertAtUs = 0;
  return (text) => {
    if (writeFile(io, path, text, true) !== NO_SPACE || path === ERROR_LOG || io.nowUs() < nextAlertAtUs) return;
    nextAlertAtUs = io.nowUs() + ALERT_INTERVAL_US;
    const { date, time } = clock(io);
    const alert = `write() to "${path}" failed (28: ${NO_SPACE}) while logging request`;
    logAt(io, ERROR_LOG, out)(`${date.replaceAll('-', '/')} ${time} [alert] 29#29: ${alert}\n`);
  };
}

/** Creates both default log files, as nginx does at startup, and returns the error log. */
export function openLogs(io: ProgramIo, out: Output): Output {
  for (const name of ['access.log', 'error.log']) logAt(io, `${FOLDER}/${name}`, () => {})('');
  return logAt(io, ERROR_LOG, out);
}

type AccessLog = (request: HttpRequest, answer: HttpAnswer) => void;

/**
 * Returns a function that logs requests according to `access_log` and `log_format`. A line is built at the time of its
 * request, because its length counts toward the node's disk usage.
 */
export function accessLog(io: ProgramIo, site: Site, out: Output): AccessLog {
  const logs = new RequestCache<AccessLog>();
  return (request, answer) => {
    try {
      (logs.get(request) ?? logs.set(request, locationLog(io, site, request, out)))(request, answer);
    } catch (error) {
      if (!(error instanceof LimitError)) throw error;
      // A pattern exceeded its step budget, so the location's own log settings are unknown.
      printEach(logAt(io, `${FOLDER}/access.log`, out), request, combined(io, request, answer));
    }
  };
}

/** Returns the log for all requests with this port, host and path. */
function locationLog(io: ProgramIo, site: Site, { ip, port, host, path }: HttpRequest, out: Output): AccessLog {
  const server = serverFor(site, port, host.replace(/:\d+$/, ''), ip)?.scope;
  const [uri, args = ''] = path.split(/\?(.*)/s);
  const [file = `${FOLDER}/access.log`, title = 'combined'] =
    (server && setting(locationFor(server, uri), 'access_log')) ?? [];
  if (file === 'off') return () => {};
  const write = logAt(io, file, out);
  const format = server && formatsOf(server).get(title);
  if (!format) return (request, answer) => printEach(write, request, combined(io, request, answer));
  const around = { version: '', hostname: io.spec.podName, ip: io.ip, nowUs: io.nowUs };
  return (request, answer) => {
    const variables = { get: (name: string): string | undefined => LOG_VARIABLES.get(name)?.(entry) };
    const entry: LogEntry = { request, answer, around, server, uri, args, variables };
    printEach(write, request, format(entry));
  };
}

interface LogEntry extends VisitVariables {
  readonly answer: HttpAnswer;
}

type Format = (entry: LogEntry) => string;

/** The variables that have a value only in a log. */
export const LOG_VARIABLES: ReadonlyMap<string, Format> = new Map<string, Format>([
  ['status', ({ answer }) => String(answer.status)],
  ['body_bytes_sent', ({ answer }) => String(answer.body.length)],
  ['bytes_sent', ({ answer }) => String(answer.body.length + 238)],
  ['time_local', ({ around }) => commonLogTime(around)],
  ['request_time', () => '0.000'],
  ['request_length', ({ request }) => String(70 + request.path.length)],
  ['connection', () => '1'],
  ['pid', () => '29'],
]);

const compiledFormats = new WeakMap<Scope, ReadonlyMap<string, Format>>();

/** Returns a server block's log formats by name. Containers with the default configuration share them. */
function formatsOf(server: Scope): ReadonlyMap<string, Format> {
  const known = compiledFormats.get(server);
  if (known) return known;
  const formats = new Map<string, Format>();
  for (const one of server.flat())
    if (one.name === 'log_format' && !formats.has(one.args[0])) formats.set(one.args[0], compileFormat(one, server));
  compiledFormats.set(server, formats);
  return formats;
}

function compileFormat({ args }: Directive, server: Scope): Format {
  const [escape, ...texts] = args[1]?.startsWith('escape=') ? args.slice(1) : ['', ...args.slice(1)];
  // An empty variable prints as a dash, except with escape=json or escape=none.
  const empty = escape === 'escape=json' || escape === 'escape=none' ? '' : '-';
  const [start, ...rest] = texts.join('').split(/\$(\{\w+\}|\w+)/);
  const parts: { readonly variable: Format; readonly after: string }[] = [];
  for (let i = 0; i < rest.length; i += 2) {
    const name = rest[i].replace(/[{}]/g, '');
    parts.push({ variable: LOG_VARIABLES.get(name) ?? variableFor(name, server), after: rest[i + 1] });
  }
  return (entry) => {
    let line = start;
    for (const { variable, after } of parts) line = line + (variable(entry) || empty) + after;
    return line;
  };
}

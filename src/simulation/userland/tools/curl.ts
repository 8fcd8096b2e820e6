import type { Download } from '../../contracts/downloads.ts';
import type { HttpAnswer, ProgramMain, RequestHeaders } from '../../contracts/programs.ts';
import type { NetworkCall, NetworkIo } from './network-io.ts';
import { optionsOf } from './options.ts';
import {
  after,
  CONNECT_US,
  headersIn,
  hostIn,
  MOST_TURNS,
  reach,
  reason,
  SECOND_US,
  type Target,
  targetOf,
  tokenIn,
} from './reach.ts';

/** The timeout of curl's own resolver. */
const RESOLVE_US = 5 * SECOND_US;

/** Source: curl 8.12, the messages of its command-line tool (behavior only). */
export const curl = (call: NetworkCall): ProgramMain => transfer(call, undefined, MOST_TURNS);

/** Builds the request's user agent, host, method and other headers from curl's options. */
function headersOf(words: readonly string[], options: ReadonlyMap<string, string>): RequestHeaders {
  const host = hostIn(words);
  const data = options.get('d') ?? options.get('data') ?? options.get('data-raw');
  const method = options.has('I') || options.has('head') ? 'HEAD' : data === undefined ? 'GET' : 'POST';
  const token = tokenIn(words);
  const headers = headersIn(words);
  return {
    agent: options.get('A') ?? 'curl/8.12.1',
    method: options.get('X') ?? options.get('request') ?? method,
    ...(host === undefined ? {} : { host }),
    ...(token === undefined ? {} : { token }),
    ...(data === undefined ? {} : { data }),
    ...(headers === undefined ? {} : { headers }),
  };
}

/** `next` is the redirect target, if a redirect is being followed. */
function* transfer(call: NetworkCall, next: string | undefined, turnsLeft: number): ProgramMain {
  const { words, out, err, io } = call;
  const { options, rest } = optionsOf(words, 'mowHXduAb', [
    'cacert',
    'max-time',
    'connect-timeout',
    'output',
    'write-out',
    'header',
    'request',
    'data',
    'data-raw',
    'user',
    'retry',
    'resolve',
  ]);
  const target = targetOf(next ?? rest[0] ?? '');
  if (!target)
    return after(
      err,
      "curl: (2) no URL specified\ncurl: try 'curl --help' or 'curl --manual' for more information\n",
      2,
    );
  const say = options.has('s') && !options.has('S') ? (): void => {} : err;
  const limit = Number(options.get('m') ?? options.get('max-time') ?? options.get('connect-timeout') ?? '300');
  const beganUs = io.nowUs();
  const reached = yield* reach(
    told(io, target, options.get('resolve') ?? ''),
    target,
    limit * SECOND_US,
    headersOf(words, options),
    () => {},
    limit * SECOND_US < RESOLVE_US ? limit * SECOND_US : RESOLVE_US,
  );
  const afterMs = Math.floor((io.nowUs() - beganUs) / 1000);
  const fail = (code: number, text: string): number => {
    say(`curl: (${code}) ${text}\n`);
    if (options.has('w')) out(writeOut(options.get('w')!, '000', ''));
    return code;
  };
  if (reached === 'unresolved')
    return io.nowUs() - beganUs >= limit * SECOND_US
      ? fail(28, `Resolving timed out after ${afterMs} milliseconds`)
      : fail(6, `Could not resolve host: ${target.host}`);
  if ('error' in reached) return notFetched(call, target, reached);
  if ('failed' in reached) {
    if (reached.failed === 'timeout' && limit * SECOND_US < CONNECT_US)
      return fail(28, `Connection timed out after ${afterMs} milliseconds`);
    return fail(
      reached.failed === 'timeout' ? 28 : 7,
      `Failed to connect to ${target.host} port ${target.port} after ${afterMs} ms: Could not connect to server`,
    );
  }
  if (!reached.http) return fail(52, 'Empty reply from server');
  if (target.secure && !reached.secure)
    return fail(35, 'TLS connect error: error:0A00010B:SSL routines::wrong version number');
  if (target.secure && !reached.isPublic && !options.has('k') && !options.has('insecure') && !options.has('cacert'))
    return fail(60, 'SSL certificate problem: unable to get local issuer certificate');
  const { location } = reached.http;
  if (reached.note !== undefined) err(`${reached.note}\n`);
  if (location !== undefined && (options.has('L') || options.has('location')))
    return turnsLeft === 0
      ? fail(47, `Maximum (${MOST_TURNS}) redirects followed`)
      : yield* transfer(call, location, turnsLeft - 1);
  return received(reached.http, target, options, call, fail);
}

/** Fails even without `-f` and prints even with `-s`, because an empty file or pipe would hide the cause. */
function notFetched(
  { err }: NetworkCall,
  { host }: Target,
  { error, status }: Extract<Download, { error: string }>,
): number {
  const [code, text] =
    status === undefined ? [7, `Failed to fetch from ${host}`] : [22, `The requested URL returned error: ${status}`];
  return after(err, `curl: (${code}) ${text}\n${error}\n`, code);
}

/** `--resolve shop.example:80:172.18.0.4` overrides the name's address for that port, like an /etc/hosts entry. */
function told(
  io: NetworkIo,
  { host, port }: { readonly host: string; readonly port: number },
  text: string,
): NetworkIo {
  const [name, at, ip] = text.split(':');
  if (ip === undefined || (name !== host && name !== '*') || Number(at) !== port) return io;
  const read = (path: string): string | undefined => (path === '/etc/hosts' ? `${ip} ${host}` : io.files.read(path));
  return { ...io, files: { read, write: (...file) => io.files.write(...file) } };
}

function received(
  { status, body, location }: HttpAnswer,
  { path }: Target,
  options: ReadonlyMap<string, string>,
  call: NetworkCall,
  fail: (code: number, text: string) => number,
): number {
  const { out, io } = call;
  if (status >= 400 && options.has('f')) return fail(22, `The requested URL returned error: ${status}`);
  const head = `HTTP/1.1 ${status} ${reason(status)}\nContent-Length: ${body.length}\n${location === undefined ? '' : `Location: ${location}\n`}\n`;
  const text = options.has('I') || options.has('head') ? head : options.has('i') ? head + body : body;
  const isNamedByUrl = options.has('O') || options.has('remote-name');
  const file = isNamedByUrl ? path.replace(/\?.*/, '').split('/').at(-1) : (options.get('o') ?? options.get('output'));
  if (file === '') return fail(23, 'Failed to extract a filename to use for storage');
  if (file === undefined || file === '-') out(text);
  else if (file !== '/dev/null' && io.files.write(call.path(file), text, false) !== undefined)
    return fail(23, `Failure writing output to destination ${file}`);
  const format = options.get('w') ?? options.get('write-out');
  if (format !== undefined) out(writeOut(format, String(status), String(body.length), location));
  return 0;
}

const writeOut = (format: string, code: string, size: string, location = ''): string =>
  format
    .replace(/\\n/g, '\n')
    .replace(/%\{(http_code|response_code)\}/g, code)
    .replace(/%\{size_download\}/g, size)
    .replace(/%\{redirect_url\}/g, location);

import { refuses } from '../../../contracts/leniency.ts';
import type { ProgramMain, ProgramWait } from '../../../contracts/programs.ts';
import { kubeglassNote } from '../../../contracts/support.ts';
import type { NetworkCall } from '../network-io.ts';
import { after, SECOND_US, targetOf } from '../reach.ts';
import { type Exchange, exchange, type Failure } from './exchange.ts';
import { type CurlOptions, parseOptions, usageError } from './options.ts';
import { CURL_VERSION, type CurlRequest, readArgument, requestOf, UnreadableFile } from './request.ts';
import { curlOptions } from './support.ts';
import { expandUrl, MAX_URLS, redirectUrl, withQuery } from './urls.ts';
import { type Transfer, writeOut } from './write-out.ts';

type Waiting<T> = Generator<ProgramWait, T, unknown>;

const VERSION = `curl ${CURL_VERSION} (x86_64-pc-linux-gnu) libcurl/${CURL_VERSION}\nProtocols: http https\n`;
const HELP = `Usage: curl [options...] <url>
 -d, --data <data>           Send data in a POST request
 -f, --fail                  Exit with an error if the status is 400 or higher
 -H, --header <header>       Add a request header
 -i, --show-headers          Print the response headers too
 -L, --location              Follow redirects
 -m, --max-time <seconds>    Give up after this long
 -o, --output <file>         Write to a file instead of stdout
 -s, --silent                Don't print errors
 -u, --user <user:password>  Use basic authentication
 -v, --verbose               Print the connection's progress and all headers
 -w, --write-out <format>    Print variables such as %{http_code} at the end
 -X, --request <method>      Set the request method
`;
const TRANSIENT_STATUSES = [408, 429, 500, 502, 503, 504];
const MAX_RETRY_DELAY_SECONDS = 600;

/**
 * Source: curl 8.12, the messages of its command-line tool (behavior only). Differs: curl has no progress meter, and
 * its header lines end without a carriage return.
 */
export function* curl(call: NetworkCall): ProgramMain {
  const isLenient = !refuses(call.world.leniency, 4);
  const options = parseOptions(call.words, isLenient);
  if (typeof options === 'string') return after(call.err, options, 2);
  if (options.has('help', 'version')) return after(call.out, options.has('help') ? HELP : VERSION, 0);
  const names = options.given.map(([name]) => name);
  for (const note of isLenient ? [] : curlOptions.notes(names)) call.err(`${note}\n`);
  if (!isLenient && names.some((name) => curlOptions.check(name).status === 'unsupported')) return 2;
  if (!options.has('url')) return after(call.err, usageError('(2) no URL specified'), 2);
  try {
    return yield* transferAll(call, options);
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error;
    return after(
      call.err,
      `curl: Failed to open ${error.message}\n${usageError('error encountered when reading a file')}`,
      26,
    );
  }
}

function* transferAll(call: NetworkCall, options: CurlOptions): ProgramMain {
  const request = yield* requestOf(call, options) as Waiting<CurlRequest>;
  const given = options.get('write-out');
  const format = given?.startsWith('@') ? yield* readArgument(call, given.slice(1)) as Waiting<string> : given;
  const urls = options
    .all('url')
    .flatMap((url, index) => (options.has('globoff') ? [url] : expandUrl(url)).map((one) => ({ url: one, index })));
  if (urls.length > MAX_URLS) return after(call.err, `${kubeglassNote(`curl takes at most ${MAX_URLS} URLs.`)}\n`, 2);
  let code = 0;
  for (const { url, index } of urls) {
    const transfer = yield* retried(call, options, request, { url, index, file: fileOf(options, url, index) });
    if (format !== undefined) writeOut(call, format, transfer);
    code = transfer.exchanges.at(-1)!.failure?.code ?? 0;
    if (code !== 0 && options.has('fail-early')) break;
  }
  return code;
}

/** The nth `-o` or `-O` belongs to the nth URL. Returns undefined for stdout. */
function fileOf(options: CurlOptions, url: string, index: number): string | undefined {
  const [option, value] = options.given.filter(([name]) => name === 'output' || name === 'remote-name')[index] ?? [];
  const isNamedByUrl = option === undefined ? options.has('remote-name-all') : option === 'remote-name';
  const file = isNamedByUrl ? (targetOf(url)?.path.replace(/\?.*/, '').split('/').at(-1) ?? '') : value;
  if (file === undefined || file === '-') return undefined;
  return file !== '' && options.has('output-dir') ? `${options.get('output-dir')}/${file}` : file;
}

function* retried(
  call: NetworkCall,
  options: CurlOptions,
  request: CurlRequest,
  subject: Pick<Transfer, 'url' | 'index' | 'file'>,
): Waiting<Transfer> {
  const deadlineAtUs = call.io.nowUs() + (options.number('retry-max-time', 0) || Infinity) * SECOND_US;
  let backoffSeconds = 1;
  for (let retries = 0; ; retries++) {
    const exchanges = yield* followed(call, options, withQuery(subject.url, request.query), request);
    const last = exchanges.at(-1)!;
    last.failure ??= deliver(call, options, exchanges, subject.file);
    report(call, options, last);
    const left = options.number('retry', 0) - retries;
    const problem = left > 0 && call.io.nowUs() < deadlineAtUs ? retryProblem(last, options) : undefined;
    if (problem === undefined) return { ...subject, retries, exchanges };
    const seconds = options.number('retry-delay', 0) || backoffSeconds;
    if (!options.has('silent'))
      call.err(`Warning: Problem ${problem}. Will retry in ${seconds} seconds. ${left} retries left.\n`);
    yield Math.max(0, Math.round(seconds * SECOND_US));
    backoffSeconds = Math.min(backoffSeconds * 2, MAX_RETRY_DELAY_SECONDS);
  }
}

function retryProblem({ failure, response }: Exchange, options: CurlOptions): string | undefined {
  if (failure?.code === 28 || failure?.code === 6) return ': timeout';
  if (failure?.code === 7 && options.has('retry-connrefused')) return ': connection refused';
  if (response && TRANSIENT_STATUSES.includes(response.status)) return ': HTTP error';
  return failure && options.has('retry-all-errors') ? '(retrying all errors)' : undefined;
}

function* followed(call: NetworkCall, options: CurlOptions, url: string, request: CurlRequest): Waiting<Exchange[]> {
  const exchanges = [yield* exchange(call, options, url, request)];
  const most = options.number('max-redirs', 50);
  for (let last = exchanges[0]; options.has('location', 'location-trusted');) {
    const { location, status } = last.response ?? {};
    if (location === undefined || status! < 300 || status! > 399) break;
    if (exchanges.length - 1 === most) {
      last.failure = { code: 47, text: `Maximum (${most}) redirects followed` };
      break;
    }
    const next = redirectUrl(last.url, location);
    if (options.has('verbose')) call.err(`* Issue another request to this URL: '${next}'\n`);
    exchanges.push((last = yield* exchange(call, options, next, redirected(last, next, options))));
  }
  return exchanges;
}

/** A POST becomes a GET after 301, 302 and 303, and credentials aren't sent to another host. */
function redirected({ request, response, target }: Exchange, url: string, options: CurlOptions): CurlRequest {
  const dropsBody = request.body !== undefined && response!.status <= 303 && !options.has(`post${response!.status}`);
  const isElsewhere = targetOf(url)?.host !== target!.host;
  const dropped = [
    ...(dropsBody ? ['content-type'] : []),
    ...(isElsewhere ? ['host', ...(options.has('location-trusted') ? [] : ['authorization', 'cookie'])] : []),
  ];
  const headers = request.headers.filter(([name]) => !dropped.includes(name.toLowerCase()));
  return { ...request, headers, ...(dropsBody ? { method: options.get('request') ?? 'GET', body: undefined } : {}) };
}

/** Writes the headers and the body where the options say. */
function deliver(
  call: NetworkCall,
  options: CurlOptions,
  exchanges: readonly Exchange[],
  file: string | undefined,
): Failure | undefined {
  const { status, body } = exchanges.at(-1)!.response!;
  const heads = exchanges.map(({ response }) => response!.head).join('');
  const dump = options.get('dump-header');
  const dumped = dump === undefined ? undefined : write(call, dump === '-' ? undefined : dump, heads);
  const isError = status >= 400 && options.has('fail', 'fail-with-body');
  const error = isError ? { code: 22, text: `The requested URL returned error: ${status}` } : undefined;
  if (dumped || (error && options.has('fail'))) return dumped ?? error;
  const text = options.has('head') ? heads : options.has('include', 'show-headers') ? heads + body : body;
  return write(call, file, text) ?? error;
}

function write(call: NetworkCall, file: string | undefined, text: string): Failure | undefined {
  if (file === '') return { code: 23, text: 'Failed to extract a filename to use for storage' };
  if (file === undefined || file === '/dev/stdout') call.out(text);
  else if (file === '/dev/stderr') call.err(text);
  else if (file !== '/dev/null' && call.io.files.write(call.path(file), text, false) !== undefined)
    return { code: 23, text: `Failure writing output to destination ${file}` };
  return undefined;
}

function report({ err }: NetworkCall, options: CurlOptions, { failure, target }: Exchange): void {
  if (!failure && options.has('verbose')) err(`* Connection #0 to host ${target!.host} left intact\n`);
  if (!failure) return;
  const isShown = !options.has('silent') || options.has('show-error') || failure.note !== undefined;
  if (isShown) err(`curl: (${failure.code}) ${failure.text}\n${failure.note === undefined ? '' : `${failure.note}\n`}`);
}

import { encodeBase64 } from '../../../apimachinery/base64.ts';
import { refuses } from '../../../contracts/leniency.ts';
import type { RequestHeaders } from '../../../contracts/programs.ts';
import { notSimulatedNote } from '../../../contracts/support.ts';
import type { Process } from '../../../engine/index.ts';
import { readAll } from '../../shell/streams.ts';
import type { NetworkCall } from '../network-io.ts';
import type { Target } from '../reach.ts';
import { byteLength, percentEncoded } from '../response-headers.ts';
import type { CurlOptions } from './options.ts';

export const CURL_VERSION = '8.12.1';
const DATA = /^(data(-\w+)?|json|upload-file)$/;

/** What to send, apart from the URL. */
export interface CurlRequest {
  readonly method: string;
  /** The headers that `-H` and other options set. An empty value removes one of curl's own. */
  readonly headers: readonly (readonly [name: string, value: string])[];
  readonly body: string | undefined;
  /** Added to the URL's query. */
  readonly query: string;
}

/** Thrown with the name of a file that an option refers to. */
export class UnreadableFile extends Error {}

/** Returns a file's text, or stdin for `-`. Earlier revisions didn't read these files, so they may be missing. */
export function* readArgument(call: NetworkCall, name: string): Process<string> {
  const text = name === '-' ? yield* readAll(call.input) : call.files.read(call.path(name));
  if (text === undefined && refuses(call.world.leniency, 4)) throw new UnreadableFile(name);
  return text ?? '';
}

const urlEncoded = (text: string): string => percentEncoded(text).replaceAll('%20', '+');

/** `content`, `name=content`, `@file` or `name@file`. */
function* encodedField(call: NetworkCall, text: string): Process<string> {
  const [, name = '', sign, rest = text] = /^([^=]*)(=)(.*)$/s.exec(text) ?? /^([^@]*)(@)(.*)$/s.exec(text) ?? [];
  return `${name && `${name}=`}${urlEncoded(sign === '@' ? yield* readArgument(call, rest) : rest)}`;
}

function* dataOf(call: NetworkCall, option: string, value: string): Process<string> {
  if (option === 'data-urlencode') return yield* encodedField(call, value);
  if (option === 'upload-file') return yield* readArgument(call, value);
  if (option === 'data-raw' || !value.startsWith('@')) return value;
  const text = yield* readArgument(call, value.slice(1));
  return option === 'data' || option === 'data-ascii' ? text.replace(/[\r\n]/g, '') : text;
}

function* headersOf(call: NetworkCall, options: CurlOptions, hasBody: boolean): Process<CurlRequest['headers']> {
  const own: [string, string | undefined][] = [
    ['User-Agent', options.get('user-agent')],
    ['Authorization', options.has('user') ? basicAuthorization(options.get('user')!) : undefined],
    ['Authorization', options.has('oauth2-bearer') ? `Bearer ${options.get('oauth2-bearer')}` : undefined],
    ['Referer', options.get('referer')],
    ['Cookie', cookiesOf(call, options)],
    ['Accept', options.has('json') ? 'application/json' : undefined],
  ];
  if (hasBody && !options.has('upload-file'))
    own.push(['Content-Type', options.has('json') ? 'application/json' : 'application/x-www-form-urlencoded']);
  for (const given of options.all('header'))
    for (const line of (given.startsWith('@') ? yield* readArgument(call, given.slice(1)) : given).split('\n')) {
      const [, name, value] = /^([^:\s]+):\s*(.*?)\s*$/.exec(line) ?? [];
      if (name !== undefined) own.push([name, value]);
    }
  return own.filter((pair): pair is [string, string] => pair[1] !== undefined);
}

function cookiesOf({ err }: NetworkCall, options: CurlOptions): string | undefined {
  const cookies = options.all('cookie').filter((one) => one.includes('='));
  if (cookies.length < options.all('cookie').length)
    err(`${notSimulatedNote('curl --cookie with a file', 'its cookies are left out')}\n`);
  return cookies.join('; ') || undefined;
}

const basicAuthorization = (credentials: string): string =>
  `Basic ${encodeBase64(credentials.includes(':') ? credentials : `${credentials}:`)}`;

/** Throws `UnreadableFile`. */
export function* requestOf(call: NetworkCall, options: CurlOptions): Process<CurlRequest> {
  const [parts, query]: string[][] = [[], []];
  for (const [name, value] of options.given) {
    if (DATA.test(name)) (options.has('get') ? query : parts).push(yield* dataOf(call, name, value));
    if (name === 'url-query') query.push(yield* encodedField(call, value));
  }
  const body = parts.length === 0 ? undefined : parts.join(options.has('json') ? '' : '&');
  const usual = options.has('upload-file') ? 'PUT' : body === undefined ? 'GET' : 'POST';
  return {
    method: options.get('request') ?? (options.has('head') ? 'HEAD' : usual),
    headers: yield* headersOf(call, options, body !== undefined),
    body,
    query: query.join('&'),
  };
}

/** The header lines that are sent to a URL, in order. A later header replaces an earlier one with the same name. */
export function sentHeaders({ headers, body }: CurlRequest, target: Target, url: string): [string, string][] {
  const credentials = /^(?:\w+:\/\/)?([^/@\s]+)@/.exec(url)?.[1];
  const all: CurlRequest['headers'] = [
    ['Host', target.place],
    ['Authorization', credentials === undefined ? '' : basicAuthorization(credentials)],
    ['User-Agent', `curl/${CURL_VERSION}`],
    ['Accept', '*/*'],
    ...headers,
    ['Content-Length', body === undefined ? '' : String(byteLength(body))],
  ];
  const byName = new Map(all.map(([name, value]): [string, [string, string]] => [name.toLowerCase(), [name, value]]));
  return [...byName.values()].filter(([, value]) => value !== '');
}

/** Converts a request to the form in which packets carry it. */
export function packetHeaders({ method, body }: CurlRequest, lines: readonly [string, string][]): RequestHeaders {
  const all = Object.fromEntries(lines.map(([name, value]) => [name.toLowerCase(), value]));
  const { host, 'user-agent': agent, ...headers } = all as Partial<Record<string, string>>;
  const token = /^Bearer\s+(\S+)/i.exec(headers['authorization'] ?? '')?.[1];
  if (token !== undefined) delete headers['authorization'];
  if (headers['accept'] === '*/*') delete headers['accept'];
  return {
    method,
    ...(agent === undefined ? {} : { agent }),
    ...(host === undefined ? {} : { host }),
    ...(token === undefined ? {} : { token }),
    ...(body === undefined ? {} : { data: body }),
    ...(Object.keys(headers).length === 0 ? {} : { headers: headers as Record<string, string> }),
  };
}

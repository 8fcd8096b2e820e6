import type { Download } from '../../contracts/downloads.ts';
import type { HttpAnswer, ProgramWait, RequestHeaders } from '../../contracts/programs.ts';
import { notSimulatedNote } from '../../contracts/support.ts';
import type { NetworkIo } from './network-io.ts';
import { resolve, usesMusl } from './resolver.ts';

type Waiting<T> = Generator<ProgramWait, T, unknown>;

export const SECOND_US = 1_000_000;
/** The maximum number of redirects that a client follows. */
export const MOST_TURNS = 20;
/** TCP's connect timeout, after six SYN retransmissions. */
export const CONNECT_US = 127 * SECOND_US;

export const POD_TLS_NOTE = notSimulatedNote(
  "TLS in a pod's own server",
  'use HTTP, or end TLS at an Ingress or Gateway',
);

export interface Target {
  readonly host: string;
  readonly port: number;
  /** The host and port as written in the URL. */
  readonly place: string;
  readonly path: string;
  readonly secure: boolean;
}

/** Parses a URL. Credentials before the host are left out. */
export function targetOf(url: string): Target | undefined {
  const match = /^(?:(https?):\/\/)?(?:[^/@\s]+@)?(([^/:?\s]+)(?::(\d+))?)([/?].*)?$/.exec(url);
  if (!match) return undefined;
  const secure = match[1] === 'https';
  return {
    host: match[3],
    port: Number(match[4] ?? (secure ? 443 : 80)),
    place: match[2],
    path: match[5]?.replace(/^\?/, '/?') ?? '/',
    secure,
  };
}

export function after(print: (text: string) => void, text: string, code: number): number {
  print(text);
  return code;
}

export type Reached =
  | {
      readonly ip: string;
      readonly http: HttpAnswer | undefined;
      readonly secure: boolean;
      readonly isPublic: boolean;
      readonly tls?: 'absent' | 'unsimulated' | undefined;
      /** Says that the response is a built-in file. */
      readonly note?: string | undefined;
    }
  | Extract<Download, { error: string }>
  | { readonly ip: string; readonly failed: 'refused' | 'no-route' | 'timeout' }
  | 'unresolved';

/** Extracts the token from an `Authorization: Bearer …` argument. */
export const tokenIn = (words: readonly string[]): string | undefined =>
  words.map((word) => /Authorization:\s*Bearer\s+(\S+)/i.exec(word)?.[1]).find((token) => token !== undefined);

/** The value of a `Host` header, given as `-H 'Host: a'`, `-HHost:a` or `--header='Host: a'`. */
export const hostIn = (words: readonly string[]): string | undefined =>
  words
    .map((word, i) => (/^(-[a-zA-Z]*H|--header)$/.test(words[i - 1] ?? '') ? `-H${word}` : word))
    .map((word) => /^(?:-[a-z]*H|--header=)Host:\s*(\S+)/i.exec(word)?.[1])
    .find(Boolean);

/**
 * Returns the other headers given with `-H` or `--header`, such as `-H 'X-Version: canary'`, or undefined if there are
 * none.
 */
export function headersIn(words: readonly string[]): RequestHeaders['headers'] {
  const said = words.flatMap((word, i) =>
    /^(-H|--header)$/.test(words[i - 1] ?? '') ? word : (/^(?:-H|--header=)(.+)$/.exec(word)?.[1] ?? []),
  );
  const pairs = said.flatMap((text) => {
    const [, name = '', value = ''] = /^([^:\s]+):\s*(.*)$/.exec(text) ?? [];
    return /^(|host)$/i.test(name) || tokenIn([text]) !== undefined
      ? []
      : [[name.toLowerCase(), value.trim()] as const];
  });
  return pairs.length === 0 ? undefined : Object.fromEntries(pairs);
}

/** Sends a request to a server by name or address, as `wget` and `curl` do. */
export function* reach(
  io: NetworkIo,
  target: Target,
  timeoutUs: number,
  headers: RequestHeaders,
  connected: (ip: string) => void,
  resolveUs?: number,
): Waiting<Reached> {
  const ip = yield* resolve(io, target.host, resolveUs);
  if (ip === undefined) return 'unresolved';
  connected(ip);
  const answer = yield* io.request(
    ip,
    target.port,
    'HTTP',
    target.path,
    timeoutUs < CONNECT_US ? timeoutUs : CONNECT_US,
    target.secure,
    { host: target.place, ...headers },
  );
  if (answer.outcome !== 'open') return { ip, failed: answer.outcome };
  const { http, secure = false, isPublic = false } = answer;
  for (const note of http?.notes ?? []) if (!http!.body.includes(note)) io.note?.(note);
  // A site's home page stays simulated, because people request it to test the connection.
  if (isPublic && io.download && target.path !== '/') {
    if (!/^(GET|HEAD)$/.test(headers.method ?? 'GET'))
      return { error: `Kubeglass doesn't send ${headers.method} requests to the Internet. It only fetches files.` };
    const file = yield* io.download(`${target.secure ? 'https' : 'http'}://${target.place}${target.path}`);
    return 'error' in file ? file : { ip, http: { status: 200, body: file.text }, secure, isPublic, note: file.note };
  }
  if (isPublic) io.why('internet.stood-in', { host: target.host });
  return { ip, http, secure, isPublic, tls: answer.tls };
}

export function errorText(io: NetworkIo, failed: 'refused' | 'no-route' | 'timeout'): string {
  if (failed === 'refused') return 'Connection refused';
  if (usesMusl(io)) return failed === 'timeout' ? 'Operation timed out' : 'Host is unreachable';
  return failed === 'timeout' ? 'Connection timed out' : 'No route to host';
}

const reasons = new Map([
  [200, 'OK'],
  [201, 'Created'],
  [202, 'Accepted'],
  [204, 'No Content'],
  [301, 'Moved Permanently'],
  [302, 'Moved Temporarily'],
  [303, 'See Other'],
  [304, 'Not Modified'],
  [307, 'Temporary Redirect'],
  [308, 'Permanent Redirect'],
  [400, 'Bad Request'],
  [401, 'Unauthorized'],
  [403, 'Forbidden'],
  [404, 'Not Found'],
  [405, 'Method Not Allowed'],
  [409, 'Conflict'],
  [415, 'Unsupported Media Type'],
  [418, "I'M A TEAPOT"],
  [422, 'Unprocessable Entity'],
  [429, 'Too Many Requests'],
  [500, 'Internal Server Error'],
  [502, 'Bad Gateway'],
  [503, 'Service Unavailable'],
  [504, 'Gateway Time-out'],
  [508, 'Loop Detected'],
]);
export const reason = (status: number): string => reasons.get(status) ?? 'Unknown';

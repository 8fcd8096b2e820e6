import {
  type ApiAnswer,
  bytesOfContent,
  type HttpAnswer,
  isStatusFailure,
  type NonResourceResponse,
  type Status,
  type ApiResponse,
} from '../../../simulation/cluster/api.ts';
import { toYaml } from '../../../yaml/index.ts';
import { encode } from './encoding.ts';
import { isLogEvent, logEncoder, type LogForm } from './log.ts';
import type { WallClock } from './wall-clock.ts';

/** An HTTP response. */
export interface Reply {
  readonly code: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | Uint8Array;
}

const JSON_TYPE = 'application/json';

export function replyOf(response: ApiResponse<unknown> | NonResourceResponse): Reply {
  if ('contentType' in response)
    return { code: response.code, headers: { 'content-type': response.contentType }, body: asItIs(response.body) };
  const { code, body, warnings = [] } = response;
  // A repeated header name would keep only its last value, so all warnings go in one Warning header.
  const warning = warnings.map((text) => `299 - ${quoted(text)}`).join(', ');
  return {
    code,
    headers: { 'content-type': JSON_TYPE, ...retryAfter(body), ...(warning === '' ? {} : { warning }) },
    body: `${encode(body)}\n`,
  };
}

function asItIs(body: unknown): string | Uint8Array {
  return typeof body === 'string' || body instanceof Uint8Array ? body : `${JSON.stringify(body)}\n`;
}

/** Converts a JSON reply to YAML. Other replies are unchanged. */
export const inYaml = (reply: Reply): Reply =>
  reply.headers['content-type'] === JSON_TYPE
    ? {
        ...reply,
        headers: { ...reply.headers, 'content-type': 'application/yaml' },
        body: toYaml(JSON.parse(String(reply.body))),
      }
    : reply;

export function statusReply(status: Status): Reply {
  return replyOf({ code: status.code, body: status });
}

/** Quotes a header value. Characters outside printable ASCII become spaces. */
function quoted(text: string): string {
  return `"${text.replace(/["\\]/g, '\\$&').replace(/[^\x20-\x7e]/g, ' ')}"`;
}

function retryAfter(body: unknown): Record<string, string> {
  const seconds = isStatusFailure(body) ? body.details?.retryAfterSeconds : undefined;
  return seconds === undefined ? {} : { 'retry-after': String(seconds) };
}

interface Proxied {
  readonly http: HttpAnswer;
}

export const isProxied = (response: ApiAnswer): response is ApiAnswer & { readonly body: Proxied } =>
  !('contentType' in response) && (response.body as Partial<Proxied> | undefined)?.http !== undefined;

/** The headers that can't change a browser's state or rules for this server's origin. */
const HARMLESS = /^(allow|content-(disposition|language|type)|etag|last-modified|location|retry-after|server|x-.*)$/;
/** Headers of the connection, and cookies, which a browser shares between all ports of a host. */
const DROPPED = /^(connection|keep-alive|trailer|transfer-encoding|upgrade|content-(length|encoding)|set-cookie)$/;

/** Passes on a program's response. It has this server's origin, so it must never run as a script. */
export function proxiedReply({ body: { http } }: { readonly body: Proxied }): Reply {
  const headers = Object.fromEntries(Object.entries(headersOf(http)).filter(([name]) => HARMLESS.test(name)));
  if (/script/i.test(headers['content-type']!)) headers['content-type'] = 'text/plain';
  const guards = { 'content-security-policy': 'sandbox', 'x-content-type-options': 'nosniff' };
  return { code: http.status, headers: { ...headers, ...guards }, body: bytesOfContent(http.body) };
}

/** A program's response headers by lowercase name, without the empty ones and those that HTTP can't carry. */
export function headersOf({ body, location = '', headers }: HttpAnswer): Record<string, string> {
  const kept = Object.entries({ location, ...headers })
    .map(([name, value]) => [name.toLowerCase(), Buffer.from(value).toString('latin1')])
    .filter(([name, value]) => /^[\w-]+$/.test(name) && /^[\t -~\x80-\xff]+$/.test(value) && !DROPPED.test(name));
  const guess = /^\s*</.test(body) ? 'text/html' : /^[[{]/.test(body) ? JSON_TYPE : 'text/plain; charset=utf-8';
  return { 'content-type': guess, ...Object.fromEntries(kept) };
}

/** A container's log as plain text. */
export function logReply(response: ApiResponse<unknown>, form: LogForm, clock: WallClock): Reply {
  if (!isLogEvent(response.body)) return replyOf(response);
  return {
    code: 200,
    headers: { 'content-type': 'text/plain' },
    body: logEncoder(form, clock)(response.body).bytes,
  };
}

import type { IncomingMessage, ServerResponse } from 'node:http';
import {
  type ApiAnswer,
  type ApiRequest,
  type ApiResponse,
  forbidden,
  isStatusFailure,
  type NonResourceRequest,
  requestEntityTooLarge,
} from '../../../simulation/cluster/api.ts';
import { hasSecrets, isRestricted, secretRefusal, withoutTerminationMessages } from '../auth/secret-access.ts';
import type { ServerHost } from '../server-host.ts';
import { MAX_BODY_BYTES, readBody } from './body.ts';
import { encodeEvent } from './encoding.ts';
import { isLogEvent, logEncoder, type LogForm, logFormOf } from './log.ts';
import { inYaml, isProxied, logReply, proxiedReply, type Reply, replyOf, statusReply } from './reply.ts';
import { wantsYaml } from './media.ts';
import { toApiRequest } from './request.ts';
import { inVirtualTime } from './watch-time.ts';
import { type WallClock, wallClockOf } from './wall-clock.ts';
import { whoOf } from './who.ts';

/** A watcher with more unread data than this is disconnected. It lists again when it recovers. */
const MAX_UNREAD_BYTES = 32 * 1024 * 1024;

/**
 * Handles /api, /apis and non-resource paths such as /version. It uses Node's HTTP module directly, because a framework
 * took half the time of a GET.
 */
export async function knock(
  serverHost: ServerHost,
  incoming: IncomingMessage,
  outgoing: ServerResponse,
  maxBytes = MAX_BODY_BYTES,
): Promise<void> {
  const body = await readBody(incoming, maxBytes);
  if (body === 'gone') return;
  if (body === 'too-large') return refuseBody(outgoing, maxBytes);
  const { method = 'GET', headers } = incoming;
  const url = new URL(incoming.url!, 'http://localhost');
  const request = toApiRequest({ method, url, headers, body, who: whoOf(incoming) });
  if (isStatusFailure(request)) return write(outgoing, statusReply(request));
  const refusal = refusalOf(serverHost, incoming, request);
  if (refusal !== undefined) return write(outgoing, statusReply(forbidden('', '', '', refusal)));
  const yaml = 'verb' in request && wantsYaml(headers.accept ?? '');
  place(serverHost, inClusterTime(serverHost, request as ApiRequest | NonResourceRequest), url, outgoing, yaml);
}

const refusalOf = (
  serverHost: ServerHost,
  incoming: IncomingMessage,
  request: ApiRequest | NonResourceRequest,
): string | undefined => (isRestricted(incoming) ? secretRefusal(serverHost.run, request) : undefined);

function inClusterTime(
  serverHost: ServerHost,
  request: ApiRequest | NonResourceRequest,
): ApiRequest | NonResourceRequest {
  if (!('body' in request) || request.body === undefined) return request;
  const inTime = wallClockOf(serverHost).inward(request);
  const { metadata } = (inTime.body ?? {}) as { readonly metadata?: { readonly creationTimestamp?: unknown } };
  if (typeof metadata?.creationTimestamp !== 'string') return inTime;
  // Drop the creation timestamp: it's immutable, and the clock may have jumped since the client read it.
  const { creationTimestamp: _, ...rest } = metadata;
  return { ...inTime, body: { ...(inTime.body as object), metadata: rest } };
}

/** The caller must keep draining the oversized body, or the client won't read this response. */
function refuseBody(outgoing: ServerResponse, maxBytes: number): void {
  write(outgoing, statusReply(requestEntityTooLarge(`limit is ${maxBytes}`)), { connection: 'close' });
}

function place(
  serverHost: ServerHost,
  request: ApiRequest | NonResourceRequest,
  url: URL,
  outgoing: ServerResponse,
  yaml: boolean,
): void {
  const watches = 'verb' in request && request.verb === 'watch';
  const form = 'subresource' in request && request.subresource === 'log' ? logFormOf(url) : undefined;
  const clock = wallClockOf(serverHost);
  const encodeLog = logEncoder(form, clock);
  const mayRedact = 'verb' in request && request.resource === 'pods' && isRestricted(outgoing.req);
  const visible = <Value>(value: Value): Value =>
    mayRedact && hasSecrets(serverHost.run) ? withoutTerminationMessages(value) : value;
  const line = serverHost.call(watches ? inVirtualTime(request, serverHost.speed) : request, {
    onAnswer: (answer) => {
      if (answer.code === 0) cutOff(outgoing);
      else if (isStream(answer)) beginStream(outgoing, form === undefined ? 'application/json' : 'text/plain');
      else {
        const reply = replyTo(visible(answer), form, clock);
        write(outgoing, yaml && !isProxied(answer) ? inYaml(reply) : reply);
      }
    },
    onEvent: (event) => {
      if (!isLogEvent(event)) return send(outgoing, clock.outward(encodeEvent(visible(event))));
      // The session's first Secret may have been created since the client began to follow this log.
      if (refusalOf(serverHost, outgoing.req, request) !== undefined) return cutOff(outgoing);
      const { bytes, isLast } = encodeLog(event);
      if (bytes.length > 0) send(outgoing, bytes);
      if (isLast) outgoing.end();
    },
    onEnd: () => void outgoing.end(),
  });
  if (!line.ended) outgoing.once('close', () => serverHost.hangUp(line));
}

function replyTo(answer: ApiAnswer, form: LogForm | undefined, clock: WallClock): Reply {
  if (form !== undefined) return logReply(answer as ApiResponse<unknown>, form, clock);
  return isProxied(answer) ? proxiedReply(answer) : onTheWall(clock, replyOf(answer));
}

const onTheWall = (clock: WallClock, reply: Reply): Reply =>
  typeof reply.body === 'string' ? { ...reply, body: clock.outward(reply.body) } : reply;

const isStream = ({ body }: ApiAnswer): boolean => (body as { stream?: unknown } | undefined)?.stream !== undefined;

function write(
  outgoing: ServerResponse,
  { code, headers, body }: Reply,
  more: Readonly<Record<string, string>> = {},
): void {
  outgoing.writeHead(code, {
    'cache-control': 'no-cache, private',
    ...headers,
    'content-length': Buffer.byteLength(body),
    ...more,
  });
  outgoing.end(body);
}

/** Closes the connection, as if nothing were listening, when the API server is unreachable. */
function cutOff(outgoing: ServerResponse): void {
  outgoing.destroy();
}

/** Starts a streaming response (one JSON document per line, or a log) that lasts until either side closes it. */
function beginStream(outgoing: ServerResponse, type: string): void {
  outgoing.writeHead(200, { 'content-type': type, 'cache-control': 'no-cache, private' });
  outgoing.flushHeaders();
}

function send(outgoing: ServerResponse, text: string | Buffer): void {
  if (outgoing.writableLength > MAX_UNREAD_BYTES) outgoing.destroy();
  else outgoing.write(text);
}

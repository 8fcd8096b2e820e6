import type { IncomingMessage } from 'node:http';
import { type ApiRequest, isStatusFailure, parsePath } from '../../../../simulation/cluster/api.ts';
import { type LogForm, logFormOf } from '../log.ts';
import { isTrue } from '../query.ts';
import { toApiRequest } from '../request.ts';
import { whoOf } from '../who.ts';

type StreamKind = 'exec' | 'attach' | 'portforward';

/** A request for a connection into a pod. */
export interface StreamRequest {
  readonly kind: StreamKind;
  readonly request: ApiRequest;
  readonly url: URL;
}

const kinds: readonly string[] = ['exec', 'attach', 'portforward'];

/** Returns undefined unless the request is an exec, attach or port-forward. */
export function streamRequest(incoming: IncomingMessage): StreamRequest | undefined {
  try {
    const url = new URL(incoming.url ?? '/', 'http://localhost');
    const path = parsePath(url.pathname);
    if (path?.resource !== 'pods' || path.name === undefined || !kinds.includes(path.subresource ?? ''))
      return undefined;
    const kind = path.subresource as StreamKind;
    return {
      kind,
      url,
      request: {
        ...path,
        verb: 'connect',
        ...(kind === 'portforward' ? {} : { body: optionsOf(url.searchParams, kind) }),
        ...whoOf(incoming),
      },
    };
  } catch {
    return undefined;
  }
}

/** A watch or log request over a WebSocket. */
export interface ReadingRequest {
  readonly request: ApiRequest;
  readonly form: LogForm;
}

/** Returns undefined unless the request is a watch or log request over a WebSocket. */
export function readingRequest(incoming: IncomingMessage): ReadingRequest | undefined {
  if (incoming.headers.upgrade?.toLowerCase() !== 'websocket') return undefined;
  const url = new URL(incoming.url ?? '/', 'http://localhost');
  const { headers } = incoming;
  const request = toApiRequest({ method: 'GET', url, headers, body: new Uint8Array(), who: whoOf(incoming) });
  if (isStatusFailure(request) || !('verb' in request)) return undefined;
  return request.verb === 'watch' || request.subresource === 'log' ? { request, form: logFormOf(url) } : undefined;
}

/** PodExecOptions and PodAttachOptions come in the query. */
function optionsOf(query: URLSearchParams, kind: StreamKind): object {
  const flag = (name: string): boolean => isTrue(query.get(name) ?? 'false');
  return {
    ...(query.get('container') ? { container: query.get('container') } : {}),
    ...(kind === 'exec' ? { command: query.getAll('command') } : {}),
    stream: true,
    stdin: flag('stdin'),
    tty: flag('tty'),
  };
}

import type { IncomingHttpHeaders } from 'node:http';
import {
  type ApiRequest,
  badRequest,
  failure,
  isStatusFailure,
  type NonResourceRequest,
  parsePath,
  type ResourcePath,
  type Status,
  verbOf,
} from '../../../simulation/cluster/api.ts';
import { forwardedRequest } from './forwarded.ts';
import { formOf, parseBody, patchTypeOf } from './media.ts';
import { isTrue, parseQuery, withDeleteOptions } from './query.ts';
import type { Who } from './who.ts';

/** The parts of an HTTP request that the API uses. Header names are lowercase. */
export interface HttpRequest {
  readonly method: string;
  readonly url: URL;
  readonly headers: IncomingHttpHeaders;
  readonly body: Uint8Array;
  readonly who: Who;
}

/** Converts an HTTP request to a kube-apiserver request. Returns a Status if it's invalid. */
export function toApiRequest(http: HttpRequest): ApiRequest | NonResourceRequest | Status {
  const path = readPath(http.url.pathname);
  if (isStatusFailure(path)) return path;
  if (path !== undefined) return toResourceRequest(http, path);
  if (http.method !== 'GET' && http.method !== 'HEAD') return methodNotAllowed();
  const search = http.url.search.slice(1);
  return {
    path: http.url.pathname,
    ...(search === '' ? {} : { search }),
    accept: http.headers.accept ?? '',
    ...http.who,
  };
}

const methodNotAllowed = (): Status =>
  failure(405, 'MethodNotAllowed', 'the server does not allow this method on the requested resource', {});

function readPath(path: string): ResourcePath | undefined | Status {
  try {
    return parsePath(path);
  } catch {
    return badRequest('invalid URL escape');
  }
}

function toResourceRequest(
  { method, url, headers, body: bytes, who }: HttpRequest,
  { behind, watched, ...path }: ResourcePath,
): ApiRequest | Status {
  const parameters = url.searchParams;
  if (watched) return toWatch(method, path, parameters, headers.accept ?? '', who);
  const verb = verbOf(method, path, parameters.has('watch') && isTrue(parameters.get('watch')!));
  if (verb === undefined) return methodNotAllowed();
  if (behind !== undefined) {
    const request = forwardedRequest(method, { ...headers, authorization: undefined }, bytes);
    return { ...path, verb, ...who, body: { path: behind + url.search, ...request } };
  }
  const accept = path.subresource === 'log' ? 'object' : formOf(headers.accept ?? '');
  const query = parseQuery(parameters);
  const contentType = headers['content-type'] ?? '';
  const body = parseBody(bytes, contentType);
  for (const part of [accept, query, body]) if (isStatusFailure(part)) return part;
  const { data } = body as { data: unknown };
  const request = { ...path, verb, ...who, accept: accept as ApiRequest['accept'] };
  if (verb === 'delete' || verb === 'deletecollection')
    return { ...request, query: withDeleteOptions(query as ApiRequest['query'] & object, data) };
  if (verb === 'patch')
    return { ...request, query: query as ApiRequest['query'], contentType: patchTypeOf(contentType), body: data };
  if (path.subresource === 'log') return withLogOptions(request, logOptions(parameters));
  return { ...request, query: query as ApiRequest['query'], body: data };
}

/** Handles the deprecated /watch/ paths. A single object is watched through a field selector on its collection. */
function toWatch(
  method: string,
  { name, ...path }: ResourcePath,
  parameters: URLSearchParams,
  accepted: string,
  who: Who,
): ApiRequest | Status {
  if (method !== 'GET') return methodNotAllowed();
  const accept = formOf(accepted);
  const query = parseQuery(parameters);
  if (isStatusFailure(accept)) return accept;
  if (isStatusFailure(query)) return query;
  const fieldSelector = name === undefined ? query.fieldSelector : `metadata.name=${name}`;
  return { ...path, verb: 'watch', ...who, accept, query: { ...query, ...(fieldSelector ? { fieldSelector } : {}) } };
}

const withLogOptions = (request: ApiRequest, options: object | Status): ApiRequest | Status =>
  isStatusFailure(options) ? options : { ...request, body: options };

/** PodLogOptions come in the query. */
function logOptions(parameters: URLSearchParams): object | Status {
  const options: Record<string, unknown> = {};
  if (parameters.get('container')) options.container = parameters.get('container');
  for (const name of ['previous', 'follow']) if (isTrue(parameters.get(name) ?? 'false')) options[name] = true;
  for (const name of ['tailLines', 'sinceSeconds', 'limitBytes']) {
    const text = parameters.get(name);
    if (text === null || text === '') continue;
    if (!/^-?\d{1,18}$/.test(text)) return badRequest(`strconv.ParseInt: parsing "${text}": invalid syntax`);
    options[name] = Number(text);
  }
  if (parameters.get('sinceTime')) options.sinceTime = parameters.get('sinceTime');
  return options;
}

import { quote } from './go-format.ts';
import { readJson } from './json-syntax.ts';
import type { ApiQuery, ApiRequest, PatchType } from './request.ts';
import { parsePath, type ResourcePath, verbOf } from './request-path.ts';
import { badRequest, failure, type Status } from './status.ts';

/** `path` includes the query. This is also the body of a request to a `proxy` subresource. */
export interface HttpCall {
  readonly path: string;
  readonly method?: string;
  readonly agent?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly data?: string;
}
type Converted = Omit<ApiRequest, 'user' | 'userAgent'> | Status;

/** Converts a simulated client's request. Returns a Status if it's invalid, and undefined for a non-resource path. */
export function apiRequestOf(call: HttpCall): Converted | undefined {
  const [path, search = ''] = call.path.split(/\?(.*)/s);
  try {
    const place = parsePath(path);
    return place && resourceRequestOf(call, place, search);
  } catch (error) {
    if (error instanceof URIError) return badRequest('invalid URL escape');
    throw error;
  }
}

function resourceRequestOf(call: HttpCall, { behind, watched, ...place }: ResourcePath, search: string): Converted {
  const { method = 'GET', agent, headers, data } = call;
  // Any `watch` value other than 0 or false is true.
  const isWatch = /(^|&)watch(=(?!(0|false)(&|$))|&|$)/i.test(search);
  const verb = watched ? 'watch' : verbOf(method === 'HEAD' ? 'GET' : method, place, isWatch);
  if (verb === undefined)
    return failure(405, 'MethodNotAllowed', 'the server does not allow this method on the requested resource', {});
  if (verb === 'connect') return badRequest('Upgrade request required');
  if (behind !== undefined)
    return { ...place, verb, body: { path: search ? `${behind}?${search}` : behind, method, agent, headers, data } };
  const body = data === undefined ? { value: undefined } : readJson(data);
  if ('error' in body) return badRequest(`couldn't get version/kind; json parse error: ${body.error}`);
  const query = queryOf(search);
  const patchType = verb === 'patch' && { contentType: headers?.['content-type'] as PatchType };
  return 'code' in query ? query : { ...place, verb, query, body: body.value, ...patchType };
}

const TEXTS = /^((label|field)Selector|resourceVersion(Match)?|continue|field(Manager|Validation)|propagationPolicy)$/;
const NUMBERS = /^(limit|timeoutSeconds|gracePeriodSeconds)$/;
const SWITCHES = /^(allowWatchBookmarks|sendInitialEvents|orphanDependents|force)$/;

export const pairsOf = (search: string): (readonly [string, string])[] =>
  search
    .split('&')
    .filter((pair) => pair !== '')
    .map((pair) => [pair.split('=')[0], decodeURIComponent(pair.slice(pair.indexOf('=') + 1))] as const);

/** The server's error for an invalid number, because requests here carry already parsed values. */
export const numberError = (text: string): Status | undefined =>
  /^[+-]?\d+$/.test(text) ? undefined : badRequest(`strconv.ParseInt: parsing ${quote(text)}: invalid syntax`);

function queryOf(search: string): ApiQuery | Status {
  const query: Record<string, unknown> = {};
  for (const [name, value] of pairsOf(search)) {
    const error = NUMBERS.test(name) && numberError(value);
    if (error) return error;
    if (TEXTS.test(name)) query[name] = value;
    else if (NUMBERS.test(name)) query[name] = Number(value);
    else if (SWITCHES.test(name)) query[name] = value === '1' || value === 'true';
    else if (name === 'dryRun') query[name] = [value];
  }
  return query;
}

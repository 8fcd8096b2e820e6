import { quote } from '../../../apimachinery/go-format.ts';
import { goEscaped } from '../../../apimachinery/json-escapes.ts';
import { readJson } from '../../../apimachinery/json-syntax.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Process } from '../../../engine/index.ts';
import type { ApiQuery, WatchEvent } from '../../../apimachinery/request.ts';
import { badRequest, failure, isStatusFailure, type Status } from '../../../apimachinery/status.ts';
import type { HttpAnswer } from '../../../contracts/programs.ts';
import type { WatchAnswer } from '../../../client-go/index.ts';
import { inGoOrder, isCustomKind } from '../../../kinds/schema/in-go-order.ts';
import { fail, failWith } from '../errors.ts';
import { Mailbox } from '../mailbox.ts';
import type { Request, Session } from '../session.ts';
import { type LogAnswer, LogText } from './log-text.ts';

/** Prints a non-resource response such as discovery or health: text as it is, and anything else as JSON. */
function* document(session: Session, uri: string): Process<void> {
  const { code, body } = yield* session.fetch(uri);
  if (code !== 200) failWith(isStatusFailure(body) ? body : errorOf(code, body));
  session.out(
    typeof body === 'string' ? body : uri === '/version' ? JSON.stringify(body, null, 2) : `${JSON.stringify(body)}\n`,
  );
}

/** The error for a failed response that isn't a Status. Source: apimachinery v0.32, NewGenericServerResponse. */
function errorOf(code: number, body: unknown): Status {
  if (code < 500) return failure(404, 'NotFound', 'the server could not find the requested resource');
  if (code === 503) return failure(code, 'ServiceUnavailable', 'the server is currently unable to handle the request');
  const message = `an error on the server (${quote(String(body).trim())}) has prevented the request from succeeding`;
  return failure(code, 'InternalError', message);
}

interface RawPlace extends Pick<Request, 'group' | 'version' | 'resource' | 'namespace' | 'name' | 'subresource'> {
  /** The path segments after the subresource. */
  readonly behind: readonly string[];
}

const METHODS = { get: 'GET', create: 'POST', update: 'PUT', delete: 'DELETE' } as const;

const fileText = ({ stdin = '', context }: Session, file: string): string =>
  file === '-' ? stdin : (context.readFile?.(file) ?? fail(`open ${file}: no such file or directory`));

/** A real server would return this error, but here requests carry already parsed bodies. */
function parsed(text: string): unknown {
  const read = readJson(text);
  return 'value' in read
    ? read.value
    : failWith(badRequest(`couldn't get version/kind; json parse error: ${read.error}`));
}

/** `--raw PATH`: requests exactly that path and prints the response unchanged. */
export function* raw(session: Session, method: keyof typeof METHODS, uri: string, file = '-'): Process<void> {
  const [path, search = ''] = uri.split('?');
  if (!path.startsWith('/')) fail(`--raw must be a valid URL path: parse "${uri}": invalid URI for request`);
  const found = placeOfPath(path);
  if (!found) return yield* document(session, uri);
  const { behind, ...place } = found;
  const data = method === 'create' || method === 'update' ? fileText(session, file) : undefined;
  if (place.subresource === 'proxy') {
    const rest = `${behind.map((part) => `/${part}`).join('')}${path.endsWith('/') ? '/' : ''}`;
    const body = { path: search === '' ? rest : `${rest}?${search}`, request: { method: METHODS[method], data } };
    return yield* page(session, { ...place, verb: method, body });
  }
  if (place.subresource === 'log') {
    const log = yield* rawLog(session, { ...place, verb: method }, search);
    return typeof log === 'string' ? session.out(log) : failWith(log);
  }
  const query = queryOf(search);
  // Any `watch` value other than 0 or false is true. A single object is always a get, never a watch.
  const watching = place.name === undefined && /(^|&)watch(=(?!(0|false)(&|$))|&|$)/i.test(search);
  const verb = method === 'get' ? (watching ? 'watch' : place.name === undefined ? 'list' : 'get') : method;
  const reply = yield* session.send({ ...place, verb, query, body: data === undefined ? undefined : parsed(data) });
  if (isStatusFailure(reply)) failWith(reply);
  if (watching) yield* follow(session, reply as unknown as WatchAnswer, query.timeoutSeconds);
  else session.line(textOf(reply as KubeObject));
}

/** Reads a log with the options in a URL's query. */
export function* rawLog(session: Session, request: Request, search: string): Process<string | Status> {
  const query = Object.fromEntries(pairsOf(search));
  const isOn = (name: string): boolean => /^(1|true)$/.test(query[name] ?? '');
  if (isOn('follow')) fail('following a log with --raw is not simulated. Use kubectl logs -f.');
  const { container, sinceTime, sinceSeconds, tailLines, limitBytes } = query;
  const body = {
    container,
    previous: isOn('previous'),
    ...(sinceTime && { sinceTime }),
    ...(sinceSeconds && { sinceSeconds: numberOf(sinceSeconds) }),
    ...(tailLines && { tailLines: numberOf(tailLines) }),
  };
  const text = new LogText(isOn('timestamps'), numberOf(limitBytes || '0'));
  const reply = yield* session.send<LogAnswer>({ ...request, body });
  return isStatusFailure(reply) ? reply : (reply as LogAnswer).lines.map((line) => text.format(line)).join('');
}

/** Prints a proxied response from a program in the cluster, unchanged. */
function* page(session: Session, request: Request): Process<void> {
  const reply = yield* session.send<{ readonly http: HttpAnswer }>(request);
  if (isStatusFailure(reply)) failWith(reply);
  const { status, body } = (reply as { readonly http: HttpAnswer }).http;
  if (status >= 400) failWith(errorOf(status, body));
  session.out(body);
}

function* follow(session: Session, { stream }: WatchAnswer, seconds: number | undefined): Process<void> {
  const mailbox = new Mailbox<WatchEvent>(
    session.client.actor,
    stream,
    seconds === undefined ? undefined : seconds * 1_000_000,
  );
  for (let event = yield* mailbox.next(); event !== undefined; event = yield* mailbox.next())
    session.line(`{"type":"${event.type}","object":${textOf(event.object)}}`);
  mailbox.close();
}

/** Serializes a body as the server would. Items in Go's typed lists have no kind or apiVersion. */
export function textOf(body: KubeObject): string {
  const { kind = '', apiVersion, metadata, items } = body as KubeObject & { readonly items?: readonly KubeObject[] };
  if (items === undefined) return goEscaped(JSON.stringify(inGoOrder(body)));
  const texts = items.map(textOf);
  if (isCustomKind(apiVersion, kind.slice(0, -'List'.length)))
    return `{"apiVersion":"${apiVersion}","items":[${texts.join(',')}],"kind":"${kind}","metadata":${JSON.stringify({ continue: '', ...metadata })}}`;
  return `{"kind":"${kind}","apiVersion":"${apiVersion}","metadata":${JSON.stringify(metadata)},"items":[${texts.map((text) => text.replace(/^\{"kind":"\w*","apiVersion":"[^"]*",/, '{')).join(',')}]}`;
}

/** `/api/v1/namespaces/page/pods/web/log` and the like. */
function placeOfPath(path: string): RawPlace | undefined {
  const parts = path.split('/').filter((part) => part !== '');
  const core = parts[0] === 'api';
  if (!core && parts[0] !== 'apis') return undefined;
  const [group, version, ...rest] = core ? ['', parts[1], ...parts.slice(2)] : parts.slice(1);
  if (version === undefined || rest.length === 0) return undefined;
  const namespaced = rest[0] === 'namespaces' && rest.length > 2;
  const [resource, name, subresource, ...behind] = namespaced ? rest.slice(2) : rest;
  return { group, version, resource, name, subresource, behind, ...(namespaced ? { namespace: rest[1] } : {}) };
}

const textual = [
  'labelSelector',
  'fieldSelector',
  'resourceVersion',
  'resourceVersionMatch',
  'continue',
  'fieldManager',
  'fieldValidation',
  'propagationPolicy',
];
const numeric = ['limit', 'timeoutSeconds', 'gracePeriodSeconds'];
const flags = ['allowWatchBookmarks', 'sendInitialEvents', 'orphanDependents', 'force'];

const pairsOf = (search: string): (readonly [string, string])[] =>
  search
    .split('&')
    .filter((pair) => pair !== '')
    .map((pair) => [pair.split('=')[0], decodeURIComponent(pair.slice(pair.indexOf('=') + 1))] as const);

export function queryOf(search: string): ApiQuery {
  const pairs = pairsOf(search);
  const texts = pairs.filter(([key]) => textual.includes(key));
  const numbers = pairs.filter(([key]) => numeric.includes(key)).map(([key, value]) => [key, numberOf(value)] as const);
  const switches = pairs
    .filter(([key]) => flags.includes(key))
    .map(([key, value]) => [key, value === '1' || value === 'true'] as const);
  const dryRun = pairs.filter(([key]) => key === 'dryRun').map(([, value]) => value);
  return Object.fromEntries([
    ...texts,
    ...numbers,
    ...switches,
    ...(dryRun.length > 0 ? [['dryRun', dryRun] as const] : []),
  ]);
}

/** Produces the server's error for an invalid number, because requests here carry already parsed values. */
function numberOf(text: string): number {
  if (!/^[+-]?\d+$/.test(text)) failWith(badRequest(`strconv.ParseInt: parsing ${quote(text)}: invalid syntax`));
  return Number(text);
}

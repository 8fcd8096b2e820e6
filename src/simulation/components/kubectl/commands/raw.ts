import { quote } from '../../../apimachinery/go-format.ts';
import { goEscaped } from '../../../apimachinery/json-escapes.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Process } from '../../../engine/index.ts';
import type { WatchEvent } from '../../../apimachinery/request.ts';
import { failure, isStatusFailure, type Status } from '../../../apimachinery/status.ts';
import { apiRequestOf, numberError, pairsOf } from '../../../apimachinery/http-request.ts';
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

const fileText = ({ stdin = '', context }: Session, file: string): string =>
  file === '-' ? stdin : (context.readFile?.(file) ?? fail(`open ${file}: no such file or directory`));

/** `--raw PATH`: requests exactly that path, with `file` as the body, and prints the response unchanged. */
export function* raw(session: Session, method: string, uri: string, file?: string): Process<void> {
  if (!uri.startsWith('/')) fail(`--raw must be a valid URL path: parse "${uri}": invalid URI for request`);
  const request = apiRequestOf({ method, path: uri, data: file && fileText(session, file) });
  if (!request) return yield* document(session, uri);
  if ('code' in request) return failWith(request);
  if (request.subresource === 'proxy') return yield* page(session, request);
  if (request.subresource === 'log') {
    const log = yield* rawLog(session, request, uri);
    return typeof log === 'string' ? session.out(log) : failWith(log);
  }
  const reply = yield* session.send(request);
  if (isStatusFailure(reply)) failWith(reply);
  if (request.verb === 'watch') yield* follow(session, reply as unknown as WatchAnswer, request.query?.timeoutSeconds);
  else session.line(textOf(reply as KubeObject));
}

/** Reads a log with the options in a URL's query. */
export function* rawLog(session: Session, request: Request, uri: string): Process<string | Status> {
  const query = Object.fromEntries(pairsOf(uri.split('?')[1] ?? ''));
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

function numberOf(text: string): number {
  const error = numberError(text);
  return error ? failWith(error) : Number(text);
}

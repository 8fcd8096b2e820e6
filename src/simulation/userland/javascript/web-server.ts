import type { HttpAnswer, HttpRequest } from '../../contracts/programs.ts';
import { Future } from '../../engine/index.ts';
import { allHeaders, bodyOfType, fieldsOf, jsonBodyOf } from '../images/request-headers.ts';
import { uriDecoded } from '../shell/escapes.ts';
import { later, type ScriptSurroundings } from './surroundings.ts';
import {
  bounded,
  Callable,
  failure,
  fromJson,
  instant,
  jsonOf,
  numberOf,
  type Run,
  textOf,
  Thing,
  type Value,
} from './values.ts';
import { bindFailure, boundTo, isInUse, isLocalOnly } from '../bind.ts';

/** A request that is being answered. */
interface Exchange {
  readonly sent: HttpRequest;
  readonly request: Thing;
  readonly response: Thing;
  readonly answered: Future<HttpAnswer>;
}

/** The objects `req` and `res` of Node.js, with what Express adds to them. */
function exchange(sent: HttpRequest): Exchange {
  const { method, path, source, host, data } = sent;
  const headers = new Thing(allHeaders(sent));
  const header = instant('get', ([name]) => headers.members.get(textOf(name).toLowerCase()));
  const answered = new Future<HttpAnswer>();
  const [plain, query = ''] = path.split('?');
  const socket = new Thing({ remoteAddress: `::ffff:${source}` });
  const request = new Thing({
    method,
    url: path,
    path: plain,
    originalUrl: path,
    hostname: host,
    ip: `::ffff:${source}`,
    headers,
    get: header,
    header,
    query: fields(query),
    setEncoding: instant('setEncoding', (_, self) => self),
    params: new Thing(),
    body: new Thing(),
    socket,
    connection: socket,
    // The request body has already arrived when the handler runs, so `data` and `end` fire immediately.
    on: new Callable('on', function* ([event, call], self): Run<Value> {
      if (event === 'data' && data && call instanceof Callable) yield* call.call([data], self);
      if (event === 'end' && call instanceof Callable) yield* call.call([], self);
      return self;
    }),
  });
  return { sent, request, response: responseOf(answered), answered };
}

const fields = (text: string): Thing => new Thing(Object.fromEntries(fieldsOf(text)));

const decoded = (text: string): string => uriDecoded(text.replaceAll('+', ' '));

function responseOf(answered: Future<HttpAnswer>): Thing {
  const response = new Thing({ statusCode: 200, headersSent: false });
  let body = '';
  let location: string | undefined;
  const headers = new Map<string, string>();
  const end = (text: string): Value => {
    body = bounded(body + text);
    response.members.set('headersSent', true);
    answered.resolve({
      status: numberOf(response.members.get('statusCode')),
      body,
      headers: Object.fromEntries(headers),
      ...(location === undefined ? {} : { location }),
    });
    return response;
  };
  const status = (code: Value): Value => (response.members.set('statusCode', numberOf(code)), response);
  const header = ([name, value]: readonly Value[]): Value => {
    if (textOf(name).toLowerCase() === 'location') location = textOf(value);
    else headers.set(textOf(name), textOf(value));
    return response;
  };
  const jsonText = (value: Value): string => JSON.stringify(jsonOf(value)) ?? '';
  const methods: Readonly<Record<string, (args: readonly Value[]) => Value>> = {
    writeHead: ([code, headers]) => {
      if (headers instanceof Thing) for (const one of headers.members) header(one);
      return status(code);
    },
    setHeader: header,
    set: header,
    header,
    type: () => response,
    status: ([code]) => status(code),
    write: ([text]) => ((body = bounded(body + textOf(text))), true),
    end: ([text]) => end(text === undefined || text instanceof Callable ? '' : textOf(text)),
    send: ([value]) => end(value instanceof Thing ? jsonText(value) : textOf(value ?? '')),
    sendStatus: ([code]) => (status(code), end(textOf(code))),
    json: ([value]) => end(jsonText(value)),
    redirect: ([first, second]) => {
      status(second === undefined ? 302 : first);
      location = textOf(second ?? first);
      return end(`Found. Redirecting to ${location}`);
    },
  };
  for (const [name, call] of Object.entries(methods)) response.members.set(name, instant(name, call));
  return response;
}

type Handle = (one: Exchange) => Run<void>;

/** Implements `listen(port, …, callback)`. The callback runs once the server is listening. */
function listening(surroundings: ScriptSurroundings, handle: Handle, server: () => Value): Callable {
  const { io, spawn, holds, fail } = surroundings;
  return instant('listen', (args) => {
    const [first] = args;
    const port = numberOf(first instanceof Thing ? first.members.get('port') : first);
    if (!(port > 0 && port < 65_536))
      throw failure(
        'RangeError',
        `options.port should be >= 0 and < 65536. Received type ${typeof first} (${textOf(first)}).`,
        { code: 'ERR_SOCKET_BAD_PORT' },
      );
    const host = first instanceof Thing ? first.members.get('host') : args[1];
    const bound = boundTo(io, [{ address: typeof host === 'string' ? host : '', port }]);
    const address = typeof host === 'string' ? bound.bindings[0].address : '::';
    const close = io.listen({
      ...bound,
      isLocal: args.some((one) => typeof one === 'string' && isLocalOnly(one)),
      http: function* (request) {
        const one = exchange(request);
        spawn(handle(one));
        return yield* one.answered.wait();
      },
    });
    if (!close) {
      const [code, text] = isInUse(bindFailure(io, bound))
        ? ['EADDRINUSE', 'already in use']
        : ['EADDRNOTAVAIL', 'not available'];
      fail(failure('Error', `listen ${code}: address ${text} ${address}:${port}`, { code }));
      return server();
    }
    holds(1);
    const heard = args.find((one) => one instanceof Callable);
    if (heard) later(surroundings, heard, []);
    return new Thing({
      address: instant('address', () => new Thing({ port, address })),
      on: instant('on', (_, self) => self),
      close: instant('close', ([call]) => {
        close();
        holds(-1);
        later(surroundings, call, []);
        return undefined;
      }),
    });
  });
}

/** `http.createServer((req, res) => …)`. */
export const createServer = (surroundings: ScriptSurroundings): Callable =>
  instant('createServer', (args) => {
    const handler = args.find((one) => one instanceof Callable);
    const server = new Thing({ on: instant('on', (_, self) => self) });
    const handle: Handle = function* ({ request, response }) {
      if (handler) yield* handler.call([request, response], undefined);
    };
    const listen = listening(surroundings, handle, () => server);
    server.members.set(
      'listen',
      new Callable('listen', function* (given): Run<Value> {
        const opened = yield* listen.call(given, server);
        if (opened instanceof Thing) for (const [name, value] of opened.members) server.members.set(name, value);
        return server;
      }),
    );
    return server;
  });

interface Route {
  readonly method: string;
  readonly path: string;
  readonly handlers: readonly Callable[];
}

/** The `express` package, with route parameters and middleware. */
export function express(surroundings: ScriptSurroundings): Callable {
  /** The name of the Express function that made each built-in middleware. */
  const parsers = new Map<Callable, string>();
  const middleware = (name: string): Callable =>
    instant('middleware', () => {
      const handler = instant('handler', () => undefined);
      parsers.set(handler, name);
      return handler;
    });
  const made = instant('express', () => {
    const routes: Route[] = [];
    const parsed = new Set<string>();
    const app = new Thing();
    for (const method of ['get', 'post', 'put', 'delete', 'patch', 'all', 'use'])
      app.members.set(
        method,
        instant(method, ([path, ...handlers], self) => {
          const all = typeof path === 'string' ? handlers : [path, ...handlers];
          for (const one of all) if (one instanceof Callable && parsers.has(one)) parsed.add(parsers.get(one)!);
          const called = all.filter((one) => one instanceof Callable && one.name !== 'handler');
          routes.push({ method, path: typeof path === 'string' ? path : '/', handlers: called as Callable[] });
          return self;
        }),
      );
    app.members.set(
      'set',
      instant('set', (_, self) => self),
    );
    app.members.set(
      'listen',
      listening(
        surroundings,
        (one) => (parseBody(one, parsed), answer(routes, one)),
        () => app,
      ),
    );
    return app;
  });
  for (const name of ['json', 'urlencoded', 'static']) made.members.set(name, middleware(name));
  return made;
}

/** Sets `req.body`, as `express.json()` and `express.urlencoded()` do if the app uses them. */
function parseBody({ sent, request }: Exchange, parsed: ReadonlySet<string>): void {
  const [json, form] = [jsonBodyOf(sent), bodyOfType(sent, 'x-www-form-urlencoded')];
  if (json !== undefined && parsed.has('json')) request.members.set('body', fromJson(json));
  if (form !== undefined && parsed.has('urlencoded')) request.members.set('body', fields(form));
}

function* answer(routes: readonly Route[], { request, response, answered }: Exchange): Run<void> {
  const method = textOf(request.members.get('method')).toLowerCase();
  const path = textOf(request.members.get('path'));
  for (const route of routes) {
    const isBefore = route.method === 'use';
    if (
      !isBefore &&
      route.method !== 'all' &&
      route.method !== method &&
      !(method === 'head' && route.method === 'get')
    )
      continue;
    const params = isBefore ? (path.startsWith(route.path) ? new Thing() : undefined) : matched(route.path, path);
    if (!params) continue;
    request.members.set('params', params);
    for (const handler of route.handlers) {
      let goesOn = false;
      const next = instant('next', () => void (goesOn = true) as undefined);
      yield* handler.call([request, response, next], undefined);
      if (!goesOn || answered.ready) return;
    }
  }
  const body = `<!DOCTYPE html>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<title>Error</title>\n</head>\n<body>\n<pre>Cannot ${method.toUpperCase()} ${path}</pre>\n</body>\n</html>\n`;
  answered.resolve({ status: 404, body });
}

/** Matches a route such as `/users/:id` against a path, and returns its parameters. */
function matched(pattern: string, path: string): Thing | undefined {
  if (pattern === '*') return new Thing();
  const [wanted, given] = [pattern, path].map((one) => one.replace(/\/$/, '').split('/'));
  if (wanted.length !== given.length) return undefined;
  const params = new Thing();
  for (const [i, part] of wanted.entries())
    if (part.startsWith(':')) params.members.set(part.slice(1), decoded(given[i]));
    else if (part !== given[i]) return undefined;
  return params;
}

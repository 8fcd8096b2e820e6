import type { HttpAnswer, HttpRequest } from '../../contracts/programs.ts';
import { say } from '../images/client.ts';
import { bodyOfType, capitalizedHeaders, fieldsOf, jsonBodyOf } from '../images/request-headers.ts';
import { clock, longDate } from '../images/serve.ts';
import type { PythonSurroundings } from './library.ts';
import { instant } from './methods.ts';
import { Callable, Dict, isTrue, List, Module, PythonError, type Run, str, type Value } from './values.ts';
import { bindFailure, boundTo, isLocalOnly } from '../bind.ts';
import { isWildcard, LOCALHOST } from '../../contracts/bindings.ts';

const DAY_US = 86_400_000_000;

interface Route {
  readonly path: string;
  readonly methods: readonly string[];
  readonly call: Callable;
}

/** The `flask` package: routes, responses and the development server. `json` serializes a value. */
export function flask(
  { io, error }: PythonSurroundings,
  json: (value: Value) => string,
): Readonly<Record<string, Value>> {
  const args = new Dict();
  const request = new Module('request', { args, method: 'GET', path: '/', remote_addr: '' });
  const facts = request.members as Map<string, Value>;
  const make = (): Module => {
    const routes: Route[] = [];
    const answer = function* (asked: HttpRequest): Generator<never, HttpAnswer, unknown> {
      const [path, query = ''] = asked.path.split('?');
      fill(args, query);
      for (const [name, value] of [
        ['method', asked.method],
        ['path', path],
        ['remote_addr', asked.source],
      ])
        facts.set(name, value);
      for (const [name, value] of Object.entries(contentOf(asked))) facts.set(name, value);
      const found = routes.map((route) => ({ route, named: matched(route.path, path) })).filter(({ named }) => named);
      const fitting = found.find(({ route }) => route.methods.includes(asked.method) || asked.method === 'HEAD');
      if (!fitting) return found.length > 0 ? page(405, 'Method Not Allowed') : page(404, 'Not Found');
      try {
        return answerOf(yield* fitting.route.call.call([], fitting.named!) as Generator<never, Value, unknown>, json);
      } catch (problem) {
        if (!(problem instanceof PythonError)) throw problem;
        error(
          `ERROR in app: Exception on ${path} [${asked.method}]\nTraceback (most recent call last):\n${problem.type}: ${problem.message}\n`,
        );
        return page(500, 'Internal Server Error');
      }
    };
    const route = (usual: readonly string[]): Callable => decorator(usual, routes);
    return new Module('Flask', {
      route: route(['GET']),
      get: route(['GET']),
      post: route(['POST']),
      run: serving(io, error, answer),
    });
  };
  return {
    Flask: instant('Flask', make),
    request,
    jsonify: instant('jsonify', ([value], named) => {
      if (value !== undefined) return value;
      const dict = new Dict();
      for (const [key, one] of named) dict.set(key, one);
      return dict;
    }),
  };
}

/** `@app.route('/path')` registers the decorated function as the path's handler. */
const decorator = (usual: readonly string[], routes: Route[]): Callable =>
  instant('route', ([path], named) => {
    const methods = named.get('methods');
    return instant('decorator', ([call]) => {
      routes.push({
        path: str(path),
        methods: methods instanceof List ? methods.items.map(str) : usual,
        call: call as Callable,
      });
      return call;
    });
  });

/** `app.run(host='0.0.0.0', port=5000)`. Without a host, it listens only on loopback. */
function serving(
  io: PythonSurroundings['io'],
  error: PythonSurroundings['error'],
  answer: (asked: HttpRequest) => Generator<never, HttpAnswer, unknown>,
): Callable {
  return new Callable('run', function* ([first, second], named): Run<Value> {
    const port = Number(named.get('port') ?? second ?? 5000);
    const host = str(named.get('host') ?? first ?? '127.0.0.1');
    const bound = boundTo(io, [{ address: host, port }]);
    const close = io.listen({
      ...bound,
      isLocal: isLocalOnly(host),
      http: function* (asked) {
        const made = yield* answer(asked);
        const { date, time } = clock(io);
        error(
          `${asked.source} - - [${longDate(date, '/')} ${time}] "${asked.method} ${asked.path} HTTP/1.1" ${made.status} -\n`,
        );
        return made;
      },
    });
    if (!close) {
      const { errno, reason } = bindFailure(io, bound);
      throw new PythonError('OSError', `[Errno ${errno}] ${reason}`);
    }
    error(
      started(isWildcard(bound.bindings[0]) ? [LOCALHOST, io.ip] : [host], port, isTrue(named.get('debug') ?? false)),
    );
    for (;;) yield DAY_US;
  });
}

const started = (hosts: readonly string[], port: number, debugs: boolean): string =>
  [
    " * Serving Flask app 'app'",
    ` * Debug mode: ${debugs ? 'on' : 'off'}`,
    'WARNING: This is a development server. Do not use it in a production deployment. Use a production WSGI server instead.',
    ...(hosts.length > 1 ? [' * Running on all addresses (0.0.0.0)'] : []),
    ...hosts.map((ip) => ` * Running on http://${ip}:${port}`),
    'Press CTRL+C to quit\n',
  ].join('\n');

/** A header is found under its name in any case. */
class Headers extends Dict {
  override get(key: Value): Value | undefined {
    return [...this.entries.values()].find(([name]) => str(name).toLowerCase() === str(key).toLowerCase())?.[1];
  }
}

function dictOf(pairs: readonly (readonly [string, unknown])[], dict = new Dict()): Dict {
  for (const [key, value] of pairs) dict.set(key, fromJson(value));
  return dict;
}

function fromJson(value: unknown): Value {
  if (Array.isArray(value)) return new List(value.map(fromJson));
  if (typeof value === 'object' && value !== null) return dictOf(Object.entries(value));
  return Number.isInteger(value) ? BigInt(value as number) : ((value ?? null) as Value);
}

/** The members of `request` that hold its headers and body. */
function contentOf(asked: HttpRequest): Readonly<Record<string, Value>> {
  const json = fromJson(jsonBodyOf(asked));
  return {
    headers: dictOf(capitalizedHeaders(asked), new Headers()),
    form: dictOf(fieldsOf(bodyOfType(asked, 'x-www-form-urlencoded') ?? '')),
    json,
    get_json: instant('get_json', () => json),
    get_data: instant('get_data', () => asked.data ?? ''),
  };
}

/** Parses a query string into `args`. */
function fill(args: Dict, query: string): void {
  args.entries.clear();
  for (const part of query.split('&').filter(Boolean)) {
    const [key, value = ''] = part.split('=');
    args.set(key, value.replaceAll('+', ' '));
  }
}

const page = (status: number, title: string): HttpAnswer => ({
  status,
  body: `<!doctype html>\n<html lang=en>\n<title>${status} ${title}</title>\n<h1>${title}</h1>\n`,
});

function answerOf(value: Value, json: (value: Value) => string): HttpAnswer {
  if (value instanceof List && value.isTuple && value.items.length > 1)
    return { ...answerOf(value.items[0], json), status: Number(value.items[1]) };
  return { status: 200, body: value instanceof Dict || value instanceof List ? `${json(value)}\n` : str(value) };
}

/** Matches a route such as `/users/<int:id>` against a path, and returns its parameters. */
function matched(pattern: string, path: string): Map<string, Value> | undefined {
  const [wanted, given] = [pattern, path].map((one) => one.split('/'));
  if (wanted.length !== given.length) return undefined;
  const named = new Map<string, Value>();
  for (const [i, part] of wanted.entries()) {
    const [, type, name] = /^<(?:(\w+):)?(\w+)>$/.exec(part) ?? [];
    if (name === undefined ? part !== given[i] : type === 'int' && !/^\d+$/.test(given[i])) return undefined;
    if (name !== undefined) named.set(name, type === 'int' ? BigInt(given[i]) : given[i]);
  }
  return named;
}

/** The package `redis`: a few of its commands. */
export const redisPackage = ({ io }: PythonSurroundings): Readonly<Record<string, Value>> => {
  const make = instant('Redis', ([first], named) => {
    const host = str(named.get('host') ?? first ?? 'localhost');
    const port = Number(named.get('port') ?? 6379);
    const command = (name: string): Callable =>
      new Callable(name, function* (args): Run<Value> {
        const heard = yield* say(
          io,
          host,
          port,
          [name, ...args.map((one) => JSON.stringify(str(one)))].join(' '),
          5_000_000,
        );
        if (heard === 'unresolved' || 'failed' in heard)
          throw new PythonError(
            'redis.exceptions.ConnectionError',
            `Error ${heard === 'unresolved' ? '-2' : '111'} connecting to ${host}:${port}. ${heard === 'unresolved' ? 'Name or service not known' : 'Connection refused'}.`,
          );
        const [head, text = ''] = (heard.answer.text ?? '').split('\r\n');
        if (head.startsWith('-')) throw new PythonError('redis.exceptions.ResponseError', head.slice(1));
        return head.startsWith(':')
          ? BigInt(head.slice(1))
          : head === '$-1'
            ? null
            : head.startsWith('$')
              ? text
              : true;
      });
    return new Module(
      'Redis',
      Object.fromEntries(
        ['incr', 'decr', 'get', 'set', 'ping', 'lpush', 'rpush', 'llen', 'delete'].map((name) => [
          name,
          command(name === 'delete' ? 'del' : name),
        ]),
      ),
    );
  });
  return { Redis: make, StrictRedis: make };
};

import { uriDecoded } from '../shell/escapes.ts';
import type { HttpAnswer } from '../../contracts/programs.ts';
import { ownPage } from './pages.ts';
import { patternOf } from './patterns.ts';
import { pass } from './proxy.ts';
import { locationFor, type Scope, serverFor, setting, type Site } from './site.ts';
import { type Outcome, serveFile } from './static.ts';
import type { Directive } from './syntax.ts';
import { filled, type VisitSurroundings, valueOf, type Visit, type Waiting, type WebRequest } from './visit.ts';

/** nginx returns 500 after this many internal redirects. */
const MOST_TURNS = 10;

/** Answers a request as the configuration says. */
export function* respond(site: Site, request: WebRequest, around: VisitSurroundings): Waiting<HttpAnswer> {
  const server = serverFor(site, request.port, request.host.replace(/:\d+$/, ''), request.ip);
  if (!server) return ownPage(404, around.version);
  const [uri, args = ''] = request.path.split(/\?(.*)/s);
  const visit: Visit = {
    site,
    request,
    around: { ...around, complain: (text) => around.complain(complaint(text, request, server.names[0] ?? '')) },
    server: server.scope,
    uri: uriDecoded(uri),
    args,
    variables: new Map(),
    turns: 0,
  };
  return withHeaders(finished(yield* travel(visit), visit), visit);
}

const TYPES: Readonly<Record<string, string>> = {
  css: 'text/css',
  js: 'application/javascript',
  json: 'application/json',
  txt: 'text/plain',
};

/** Adds nginx's own headers, and those of the innermost block that has `add_header`. */
function withHeaders(answer: HttpAnswer, visit: Visit): HttpAnswer {
  const scope = locationFor(visit.server, visit.uri);
  const isOk = answer.status < 400;
  const returns = answer.status < 300 && scope[0].some(({ name }) => name === 'return');
  const type = TYPES[/\.(\w+)$/.exec(visit.uri)?.[1] ?? ''] ?? (returns && setting(scope, 'default_type')?.[0]);
  const headers: Record<string, string> = {
    ...(scope[0].some(({ name }) => name === 'proxy_pass')
      ? answer.headers
      : { 'Content-Type': (isOk && type) || 'text/html' }),
    Server: setting(scope, 'server_tokens')?.[0] === 'off' ? 'nginx' : `nginx/${visit.around.version}`,
  };
  for (const { name, args } of scope.find((block) => block.some((one) => one.name === 'add_header')) ?? [])
    if (name === 'add_header' && (isOk || args[2] === 'always')) headers[args[0]] = filled(args[1] ?? '', visit);
  return { ...answer, headers };
}

const complaint = (text: string, { source, method, path, host }: WebRequest, server: string): string => {
  const [what, upstream] = text.split(/, (?=upstream: )/);
  return `${what}, client: ${source}, server: ${server}, request: "${method} ${path} HTTP/1.1", ${upstream ? `${upstream}, ` : ''}host: "${host}"`;
};

const finished = (outcome: HttpAnswer | number, { around }: Visit): HttpAnswer => {
  if (typeof outcome === 'number') return ownPage(outcome, around.version);
  return outcome.body === '' && outcome.location !== undefined
    ? ownPage(outcome.status, around.version, outcome.location)
    : outcome;
};

function* travel(visit: Visit): Waiting<HttpAnswer | number> {
  let outcome: Outcome = yield* once(visit);
  let status: number | undefined;
  for (;;) {
    if (typeof outcome === 'object' && 'again' in outcome) {
      if (++visit.turns > MOST_TURNS) {
        visit.around.complain(
          `rewrite or internal redirection cycle while internally redirecting to "${outcome.again}"`,
        );
        return 500;
      }
      if (outcome.again.startsWith('@')) outcome = yield* content(visit, namedLocation(visit, outcome.again));
      else {
        const [uri, args = visit.args] = outcome.again.split(/\?(.*)/s);
        Object.assign(visit, { uri, args });
        outcome = yield* once(visit);
      }
      continue;
    }
    // error_page is applied only once per request.
    const code = typeof outcome === 'number' ? outcome : undefined;
    const page = code === undefined || status !== undefined ? undefined : errorPage(visit, code);
    if (page === undefined)
      return status !== undefined && typeof outcome === 'object' ? { ...outcome, status } : (status ?? outcome);
    status = page.status;
    outcome = { again: page.uri };
  }
}

function namedLocation({ server }: Visit, name: string): Scope {
  const found = server[0].find((one) => one.name === 'location' && one.args[0] === name);
  return [found?.block ?? [], ...server];
}

/** `error_page 500 502 /50x.html;`, `error_page 404 =200 /empty.html;`. */
function errorPage(visit: Visit, code: number): { readonly uri: string; readonly status: number } | undefined {
  for (const block of locationFor(visit.server, visit.uri)) {
    const pages = block.filter(({ name }) => name === 'error_page');
    const found = pages.find(({ args }) => args.slice(0, -1).includes(String(code)));
    if (found) {
      const [other] = found.args.filter((word) => word.startsWith('='));
      return {
        uri: filled(found.args.at(-1)!, visit),
        status: other === undefined || other === '=' ? code : Number(other.slice(1)),
      };
    }
    if (pages.length > 0) return undefined;
  }
  return undefined;
}

/** Runs the server's rewrite rules, then the location's. */
function* once(visit: Visit): Waiting<Outcome> {
  const early = rewritten(visit, visit.server[0]);
  if (early !== undefined)
    return typeof early === 'object' && 'again' in early && ++visit.turns > MOST_TURNS ? 500 : early;
  const scope = locationFor(visit.server, visit.uri);
  const own = visit.server[0].find(({ name, block }) => name === 'location' && block === scope[0]);
  if (own?.args[0].startsWith('~')) fits(visit, own.args[1], own.args[0] === '~*', visit.uri);
  return yield* content(visit, scope);
}

function* content(visit: Visit, scope: Scope): Waiting<Outcome> {
  const rule = scope === visit.server ? undefined : rewritten(visit, scope[0]);
  if (rule !== undefined) return rule;
  const find = (name: string): Directive | undefined => scope[0].find((one) => one.name === name);
  if (find('internal') && visit.turns === 0) return 404;
  if (isDenied(visit, scope)) return 403;
  const password = scope.flat().find(({ name }) => name === 'auth_basic');
  if (password && password.args[0] !== 'off') return 401;
  const proxy = find('proxy_pass');
  if (proxy) return yield* pass(visit, scope, proxy.args[0]);
  if (find('stub_status'))
    return {
      status: 200,
      body: 'Active connections: 1 \nserver accepts handled requests\n 1 1 1 \nReading: 0 Writing: 1 Waiting: 0 \n',
    };
  if (find('fastcgi_pass') ?? find('uwsgi_pass') ?? find('grpc_pass')) return 502;
  return serveFile(visit, scope);
}

/** Applies the first matching `allow` or `deny`. CIDR ranges are compared by whole bytes only. */
function isDenied({ request }: Visit, scope: Scope): boolean {
  const block = scope.find((one) => one.some(({ name }) => name === 'deny' || name === 'allow')) ?? [];
  for (const { name, args } of block) {
    if (name !== 'deny' && name !== 'allow') continue;
    const [address, bits = '32'] = args[0].split('/');
    const bytes = Math.floor(Number(bits) / 8);
    const fits =
      address === 'all' ||
      address
        .split('.')
        .slice(0, bytes)
        .every((byte, i) => byte === request.source.split('.')[i]);
    if (fits) return name === 'deny';
  }
  return false;
}

/**
 * Runs `set`, `return`, `rewrite` and `if` in order. Returns undefined if the request continues, possibly with a new
 * path.
 */
function rewritten(visit: Visit, rules: readonly Directive[]): Outcome | undefined {
  for (const { name, args, block = [] } of rules) {
    if (name === 'set') visit.variables.set(args[0].slice(1), filled(args[1] ?? '', visit));
    else if (name === 'return') return returned(visit, args);
    else if (name === 'break') return undefined;
    else if (name === 'if' && holds(visit, args)) {
      const inner = rewritten(visit, block);
      if (inner !== undefined) return inner;
    } else if (name === 'rewrite') {
      const match = patternOf(args[0]).exec(visit.uri);
      if (!match) continue;
      const to = filled(
        args[1].replace(/\$(\d)/g, (_, digit: string) => match.groups[Number(digit)] ?? ''),
        visit,
      );
      const flag = args[2] ?? (/^https?:/.test(to) ? 'redirect' : '');
      if (flag === 'redirect' || flag === 'permanent')
        return {
          status: flag === 'permanent' ? 301 : 302,
          body: '',
          location: to.startsWith('/') ? `http://${visit.request.host}${to}` : to,
        };
      if (flag === 'last' && !visit.server.includes(rules)) return { again: to };
      [visit.uri, visit.args] = [to.split('?')[0], to.split('?')[1] ?? visit.args];
      if (flag !== '') return undefined;
    }
  }
  return undefined;
}

/** `return 200 "text"`, `return 301 https://…`, `return https://…`. */
function returned(visit: Visit, [first, text]: readonly string[]): Outcome {
  const code = /^\d{3}$/.test(first) ? Number(first) : 302;
  const said = code === 302 && first !== '302' ? first : text;
  if (said === undefined) return code;
  const value = filled(said, visit);
  if (![301, 302, 303, 307, 308].includes(code)) return { status: code, body: value };
  return { status: code, body: '', location: value.startsWith('/') ? `http://${visit.request.host}${value}` : value };
}

/** `if ($request_method = POST)`, `if ($uri ~* \.php$)`, `if (-f $request_filename)`. */
function holds(visit: Visit, args: readonly string[]): boolean {
  const [a, sign, b = ''] = args
    .join(' ')
    .replace(/^\(\s*|\s*\)$/g, '')
    .split(/\s+/);
  if (/^!?-[defx]$/.test(a)) {
    const path = filled(sign ?? '', visit);
    const { files } = visit.around;
    return (files.read(path) !== undefined || files.list(path) !== undefined) !== a.startsWith('!');
  }
  const value = valueOf(a.slice(1), visit);
  if (sign === undefined) return value !== '' && value !== '0';
  if (sign === '=' || sign === '!=') return (value === b.replace(/^["']|["']$/g, '')) === (sign === '=');
  return fits(visit, b, sign.endsWith('*'), value) !== sign.startsWith('!');
}

/** Whether a regex matches. Its capture groups become variables: `$1`, `$name`. */
function fits({ variables }: Visit, pattern: string, ignoresCase: boolean, value: string): boolean {
  const expression = patternOf(pattern, ignoresCase);
  const match = expression.exec(value);
  if (!match) return false;
  const named = [...expression.names].map(([name, index]) => [name, match.groups[index]] as const);
  for (const [name, part] of [...match.groups.entries(), ...named])
    if (part !== undefined) variables.set(String(name), part);
  return true;
}

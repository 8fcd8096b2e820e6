import { formatTime } from '../../apimachinery/time.ts';
import type { HttpAnswer, ProgramFiles, ProgramWait } from '../../contracts/programs.ts';
import { patternOf } from './patterns.ts';
import type { Scope, Site } from './site.ts';
import type { Directive } from './syntax.ts';

export type Waiting<T> = Generator<ProgramWait, T, unknown>;

/** A request as nginx sees it. */
export interface WebRequest {
  /** The number of simultaneous requests that this one represents. */
  readonly requests?: number;
  /** Includes the query string. */
  readonly path: string;
  readonly method: string;
  /** The `Host` header, including the port if one was given. */
  readonly host: string;
  readonly agent: string;
  readonly source: string;
  /** The local address that the client connected to. */
  readonly ip?: string;
  readonly port: number;
  readonly data?: string;
  /** Any other headers, by lowercase name. */
  readonly headers?: Readonly<Record<string, string>>;
}

/** What nginx needs of its container. */
export interface VisitSurroundings {
  readonly version: string;
  readonly hostname: string;
  readonly ip: string;
  readonly files: Pick<ProgramFiles, 'read' | 'list'>;
  /** Whether a file's mode keeps the workers from reading it. */
  readonly isForbidden?: (path: string) => boolean;
  readonly nowUs: () => number;
  /** Sends a request to an upstream server. Returns its response or the reason for the failure. */
  readonly fetch: (
    host: string,
    port: number,
    request: WebRequest,
  ) => Waiting<
    { readonly ip: string; readonly answer: HttpAnswer | 'refused' | 'timeout' | 'no-route' | 'malformed' } | undefined
  >;
  /** Writes into the error log. */
  readonly complain: (text: string) => void;
}

/** The request state that nginx variables are read from. */
export interface VisitVariables {
  readonly request: WebRequest;
  readonly around: Pick<VisitSurroundings, 'version' | 'hostname' | 'ip' | 'nowUs'>;
  /** The scope of the selected server block. */
  readonly server: Scope;
  /** The path without its query; a rewrite changes it. */
  uri: string;
  args: string;
  /** Variables that take precedence over the built-in ones. */
  readonly variables: Pick<ReadonlyMap<string, string>, 'get'>;
}

/** A request on its way through a configuration. */
export interface Visit extends VisitVariables {
  readonly site: Site;
  readonly around: VisitSurroundings;
  /** The variables defined by `set` and by regex captures. */
  readonly variables: Map<string, string>;
  /** The number of internal redirects so far. */
  turns: number;
}

/** Substitutes `$variables`. Source: nginx's documentation, "Embedded Variables". */
export const filled = (text: string, visit: VisitVariables): string =>
  text.replace(/\$(?:\{(\w+)\}|(\w+))/g, (_, braced: string | undefined, bare: string | undefined) =>
    valueOf((braced ?? bare)!, visit),
  );

type Variable = (visit: VisitVariables) => string;

const BUILT_IN: ReadonlyMap<string, Variable> = new Map(
  Object.entries<Variable>({
    args: ({ args }) => args,
    document_uri: ({ uri }) => uri,
    host: ({ request }) => request.host.replace(/:\d+$/, ''),
    hostname: ({ around }) => around.hostname,
    http_host: ({ request }) => request.host,
    http_user_agent: ({ request }) => request.agent,
    is_args: ({ args }) => (args === '' ? '' : '?'),
    nginx_version: ({ around }) => around.version,
    query_string: ({ args }) => args,
    remote_addr: ({ request }) => request.source,
    proxy_add_x_forwarded_for: ({ request }) => request.source,
    request: ({ request }) => `${request.method} ${request.path} HTTP/1.1`,
    request_method: ({ request }) => request.method,
    request_uri: ({ request }) => request.path,
    scheme: () => 'http',
    server_addr: ({ around }) => around.ip,
    server_port: ({ request }) => String(request.port),
    server_protocol: () => 'HTTP/1.1',
    time_iso8601: ({ around }) => formatTime(around.nowUs()).replace('Z', '+00:00'),
    uri: ({ uri }) => uri,
  }),
);

export const isBuiltInVariable = (name: string): boolean => BUILT_IN.has(name) || /^(arg|http)_/.test(name);

export function valueOf(name: string, visit: VisitVariables): string {
  return visit.variables.get(name) ?? variableFor(name, visit.server)(visit);
}

/** Returns the function that computes a variable in a server block. It ignores `set` and regex captures. */
export function variableFor(name: string, server: Scope): Variable {
  if (name.startsWith('arg_')) {
    const prefix = `${name.slice(4)}=`;
    return ({ args }) =>
      args
        .split('&')
        .find((pair) => pair.startsWith(prefix))
        ?.slice(prefix.length) ?? '';
  }
  const variable = BUILT_IN.get(name) ?? mapVariable(name, server);
  if (!name.startsWith('http_')) return variable;
  const header = name.slice(5).replaceAll('_', '-');
  return (visit) => visit.request.headers?.[header] ?? variable(visit);
}

function mapVariable(name: string, server: Scope): Variable {
  const map = server.flat().find((one) => one.name === 'map' && one.args[1] === `$${name}`);
  return map ? (visit) => mapped(map, visit) : () => '';
}

/** Returns the value of a variable defined by a `map` block. Source: nginx's documentation, ngx_http_map_module. */
function mapped(map: Directive, visit: VisitVariables): string {
  const value = filled(map.args[0], visit);
  const rows = (map.block ?? []).filter((row) => row.name !== 'default');
  const fits = (key: string): boolean =>
    key.startsWith('~')
      ? patternOf(key.replace(/^~\*?/, ''), key[1] === '*').test(value)
      : key.toLowerCase() === value.toLowerCase();
  const found = rows.find((row) => fits(row.name)) ?? map.block?.find((row) => row.name === 'default');
  return filled(found?.args[0] ?? '', visit);
}

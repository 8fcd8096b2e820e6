/** Where a call goes. It never holds a user name or a password. */
export interface CallAddress {
  readonly host: string;
  readonly port: number;
  /** Set for an HTTP request. Any other call only opens a connection. */
  readonly path?: string;
  readonly isSecure?: boolean;
}

const DEFAULT_PORTS: ReadonlyMap<string, number> = new Map(
  Object.entries({
    http: 80,
    https: 443,
    ws: 80,
    wss: 443,
    amqp: 5672,
    mariadb: 3306,
    memcached: 11_211,
    mongodb: 27_017,
    mysql: 3306,
    nats: 4222,
    postgres: 5432,
    postgresql: 5432,
    redis: 6379,
  }),
);

const ADDRESS = /^(?:(?:jdbc:)?([a-z]+)(?:\+\w+)?:\/\/)?(?:[^/\s]*@)?([a-z0-9][\w.-]*)(?::(\d+))?([/?,;]\S*)?$/i;

/** Parses `HOST:PORT` or a URL, such as `postgres://user:password@db/notes`. Undefined if the port isn't known. */
export function parseCallAddress(text: string): CallAddress | undefined {
  const [, written = '', name, given, rest = ''] = ADDRESS.exec(text.trim()) ?? [];
  const scheme = written.toLowerCase();
  const port = given === undefined ? DEFAULT_PORTS.get(scheme) : Number(given);
  if (name === undefined || !port || port > 65_535) return undefined;
  const host = name.toLowerCase();
  if (scheme !== 'http' && scheme !== 'https') return { host, port };
  return { host, port, path: rest.startsWith('/') ? rest : `/${rest}`, isSecure: scheme === 'https' };
}

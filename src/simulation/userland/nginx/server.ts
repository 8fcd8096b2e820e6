import { getOrInsert } from '../../../protocol/collections.ts';
import { ownPage } from './pages.ts';
import { failOnLimit } from './patterns.ts';
import type { HttpAnswer, HttpRequest, ProgramIo, ProgramWait } from '../../contracts/programs.ts';
import { notSimulatedNote } from '../../contracts/support.ts';
import { isAddress } from '../tools/lookup.ts';
import { resolve } from '../tools/resolver.ts';
import { CONFIGURATION, readConfiguration } from './configuration.ts';
import { nginxFiles } from './image-files.ts';
import { targetOf } from './proxy.ts';
import { withResponseCache } from './request-cache.ts';
import { respond } from './respond.ts';
import { bindingsOf, type Site, siteOf } from './site.ts';
import type { Directive } from './syntax.ts';
import type { VisitSurroundings, Waiting } from './visit.ts';
import { regexpModule } from '../../apimachinery/regexp/lazy.ts';
import { refuses } from '../../contracts/leniency.ts';
import { addressOf, joinAddress } from '../bind.ts';
import { nginxNotesModule } from '../lazy.ts';

/** `proxy_connect_timeout`. */
const PATIENCE_US = 60_000_000;

/** A configuration that loaded successfully. */
export interface Loaded {
  readonly site: Site;
  /** Whether it has `daemon off`. */
  readonly isInFront: boolean;
  /** The addresses of its upstream hosts, resolved when it was loaded. */
  readonly known: ReadonlyMap<string, string>;
  readonly notes?: readonly string[];
}

const packaged = new Map<number, Loaded>();

/** Returns the image's default configuration. Most containers use it, so it's parsed once and shared. */
function packagedFor(port: number): Loaded {
  return getOrInsert(packaged, port, () => {
    const files = new Map(Object.entries(nginxFiles(port)));
    const list = (folder: string): string[] =>
      [...files.keys()].filter((path) => path.startsWith(`${folder}/`)).map((path) => path.slice(folder.length + 1));
    const read = readConfiguration({ read: (path) => files.get(path), list });
    return { site: siteOf(read as readonly Directive[]), isInFront: false, known: new Map() };
  });
}

function isPackaged({ files }: ProgramIo, port: number): boolean {
  const own = nginxFiles(port);
  const names = files.list('/etc/nginx/conf.d');
  return (
    names?.length === 1 &&
    [CONFIGURATION, '/etc/nginx/conf.d/default.conf'].every((path) => files.read(path) === own[path])
  );
}

/**
 * Loads the current configuration, or returns the error that nginx would fail to start with. All upstream hosts must
 * resolve.
 */
export function* load(io: ProgramIo, port: number, path = CONFIGURATION): Waiting<Loaded | string> {
  if (path === CONFIGURATION && isPackaged(io, port)) return packagedFor(port);
  yield* regexpModule.load();
  const read = readConfiguration(io.files, path);
  if (typeof read === 'string') return read;
  const missing = refuses(io.spec.leniency, 4) ? missingCertificate(read, io) : undefined;
  if (missing !== undefined) return missing;
  const site = siteOf(read, io.spec.leniency?.ignoresBindAddresses ? undefined : (host) => addressOf(io, host));
  const unknown = bindingsOf(site).find(({ address }) => !isAddress(address) && !address.includes(':'));
  if (unknown) return `host not found in "${joinAddress(unknown)}" of the "listen" directive`;
  if (site.tlsPorts.length > 0) io.print(notSimulatedNote('TLS in nginx', 'its ssl ports serve plain HTTP'));
  const notes = (yield* nginxNotesModule.load()).configurationNotes(read);
  notes.forEach((note) => io.note(note));
  const known = new Map<string, string>();
  for (const { host, place } of hostsIn(read, site)) {
    const ip = isAddress(host) ? host : (known.get(host) ?? (yield* resolve(io, host)));
    if (ip === undefined) return `host not found in upstream "${host}" in ${place}`;
    known.set(host, ip);
  }
  return { site, isInFront: read.some(({ name, args }) => name === 'daemon' && args[0] === 'off'), known, notes };
}

function missingCertificate(directives: readonly Directive[], io: ProgramIo): string | undefined {
  for (const { name, args, block } of directives) {
    const inner = block && missingCertificate(block, io);
    if (inner !== undefined) return inner;
    if (!/^ssl_certificate(_key)?$/.test(name) || args[0]?.includes('$') !== false) continue;
    const path = args[0].startsWith('/') ? args[0] : `/etc/nginx/${args[0]}`;
    if (io.files.read(path) === undefined)
      return `cannot load ${name.slice(4).replace('_', ' ')} "${path}": BIO_new_file() failed (SSL: error:80000002:system library::No such file or directory:calling fopen(${path}, r) error:10000080:BIO routines::no such file)`;
  }
  return undefined;
}

/** Returns the upstream hostnames that are written literally, not through variables. */
function hostsIn(directives: readonly Directive[], site: Site, within = ''): { host: string; place: string }[] {
  return directives.flatMap(({ name, args, block, place }) => {
    if (block) return hostsIn(block, site, name);
    const host =
      name === 'proxy_pass'
        ? targetOf(args[0]).host
        : name === 'server' && within === 'upstream'
          ? args[0].split(':')[0]
          : '';
    return host === '' || args[0].includes('$') || site.upstreams.has(host) ? [] : [{ host, place }];
  });
}

/** Returns a request handler for a configuration. `complain` writes to the error log. */
export function answering(
  io: ProgramIo,
  version: string,
  { site, known }: Loaded,
  complain: (text: string) => void,
): (request: HttpRequest) => HttpAnswer | Waiting<HttpAnswer> {
  let turn = 0;
  const fetch: VisitSurroundings['fetch'] = function* (
    host,
    port,
    { path, method, agent, host: named, data, headers, requests = 1 },
  ) {
    const ip = isAddress(host) ? host : (known.get(host) ?? (yield* resolve(io, host)));
    if (ip === undefined) return undefined;
    const sent = { method, agent, host: named, ...(data === undefined ? {} : { data }), ...(headers && { headers }) };
    const batch = requests > 1 && !io.spec.leniency?.ignoresCgroups && { requests, turn: turn++ };
    const reply = yield* io.request(ip, port, 'HTTP', path, PATIENCE_US, false, { ...sent, ...batch });
    return { ip, answer: reply.outcome === 'open' ? (reply.http ?? 'malformed') : reply.outcome };
  };
  const around = {
    version,
    hostname: io.spec.podName,
    ip: io.ip,
    files: io.files,
    nowUs: io.nowUs,
    fetch,
    complain,
    isForbidden: (path: string) => isForbidden(io, path),
  };
  return withResponseCache(
    (request, tracked) =>
      atOnce(failOnLimit(respond(site, request, tracked), tracked.complain, () => ownPage(500, version))),
    around,
  );
}

/** Returns the result directly if the generator doesn't need to wait. */
function atOnce<T>(asking: Waiting<T>): T | Waiting<T> {
  const first = asking.next();
  return first.done ? first.value : goOn(asking, first.value);
}

function* goOn<T>(asking: Waiting<T>, first: ProgramWait): Waiting<T> {
  let input: unknown = yield first;
  for (;;) {
    const step = asking.next(input);
    if (step.done) return step.value;
    input = yield step.value;
  }
}

const WORKER_ID = 101;

/** If nginx starts as root, its workers run as the user `nginx`. */
function isForbidden({ files, identity, spec }: ProgramIo, path: string): boolean {
  if (spec.leniency?.ignoresPermissions || !files.isVolume(path)) return false;
  if (identity().uid !== 0) return files.denial(path, 'r') !== undefined;
  const { uid, gid, mode } = files.ownerOf(path);
  return (mode & (uid === WORKER_ID ? 0o400 : gid === WORKER_ID ? 0o040 : 0o004)) === 0;
}

import type { HttpAnswer, HttpRequest, PacketRequest, ProgramMain, ProgramWait } from '../../contracts/programs.ts';
import { isAddress } from '../tools/lookup.ts';
import { resolve } from '../tools/resolver.ts';
import type { Image, ProgramCall } from './image.ts';
import { mebibytes, serve, versionOf } from './serve.ts';
import { boundTo, splitAddress } from '../bind.ts';
import type { Binding } from '../../contracts/bindings.ts';
import { serverProgram, type ServerCommand } from './server-program.ts';
import { haproxySettings } from './server-support.ts';

type Waiting<T> = Generator<ProgramWait, T, unknown>;

const CONFIGURATION = '/usr/local/etc/haproxy/haproxy.cfg';
const PATIENCE_US = 10_000_000;
const unavailable: HttpAnswer = {
  status: 503,
  body: '<html><body><h1>503 Service Unavailable</h1>\nNo server is available to handle this request.\n</body></html>\n',
};

interface Server {
  readonly name: string;
  readonly ip: string;
  readonly port: number;
}

/** A `frontend`, `backend` or `listen`. */
interface Section {
  readonly bindings: Binding[];
  readonly servers: Server[];
  next?: string;
  turn: number;
}

/**
 * HAProxy, which forwards requests round-robin to its configured servers. It exits if it has no configuration. Differs:
 * HAProxy supports no routing rules other than `default_backend`.
 */
export function haproxy(tag: string): Image {
  const version = versionOf(tag, ['3.3.0', '3.2.9', '3.0.12', '2.9.15', '2.8.16', '2.6.23', '2.4.30']);
  return {
    prepare: function* ({ words }) {
      return words[0].startsWith('-') ? ['haproxy', ...words] : words;
    },
    cmd: ['haproxy', '-f', CONFIGURATION],
    programs: { haproxy: serverProgram(commandOf(version), (call) => run(call, version)) },
    needs: { memoryBytes: mebibytes(12), cpuMillicores: 1, requestCpuUs: 60 },
    env: { HAPROXY_VERSION: version },
  };
}

const pathOf = ({ words }: ProgramCall): string => words[words.indexOf('-f') + 1] ?? CONFIGURATION;

const commandOf = (version: string): ServerCommand => ({
  support: haproxySettings,
  version: { line: `HAProxy version ${version} - https://haproxy.org/`, flags: '-v -vv' },
  // The options of a `server` or a `bind` count as settings of their own.
  configuration: (call) => [
    call.io.files
      .read(pathOf(call))
      ?.replace(/#.*/g, '')
      .replace(/ (?=(weight|backup|disabled|ssl|\w+-proxy)(\s|$))/g, '\n'),
  ],
});

function* run(call: ProgramCall, version: string): ProgramMain {
  const { io, out, err, words } = call;
  const path = pathOf(call);
  const fail = (text: string): number => {
    err(`[NOTICE]   (1) : haproxy version is ${version}\n[ALERT]    (1) : ${text}\n`);
    return 1;
  };
  const text = io.files.read(path);
  if (text === undefined) return fail(`Cannot open configuration file/directory ${path} : No such file or directory`);
  const sections = yield* read(call, text, path);
  if (typeof sections === 'string') return fail(`config : ${sections}`);
  if (words.includes('-c')) return (out('Configuration file is valid\n'), 0);
  const { ports, bindings } = boundTo(
    io,
    [...sections.values()].flatMap((section) => section.bindings),
  );
  if (ports.length === 0) return fail('config : no <listen> line. Nothing to do !');
  return yield* serve(call, {
    startUpUs: 60_000,
    listener: {
      ports,
      bindings,
      http: function* (request: HttpRequest): Waiting<HttpAnswer> {
        return (yield* handedOn(call, sections, request.port, 'HTTP', request.path, request))?.http ?? unavailable;
      },
      talk: function* (line: string): Waiting<string> {
        return (yield* handedOn(call, sections, ports[0], 'TCP', line))?.text ?? '';
      },
    },
    ready: () => ['[NOTICE]   (1) : New worker (8) forked', '[NOTICE]   (1) : Loading success.'],
    bindError: ({ reason, address, port }) => [
      `[ALERT]    (1) : Binding [${path}] for frontend: cannot bind socket (${reason}) for [${address}:${port}]`,
    ],
    end: { exitCode: 0, afterUs: 50_000, lines: () => ['[WARNING]  (1) : Exiting Master process...'] },
  });
}

/**
 * Parses the configuration into sections by name, or returns an error message. Server names are resolved once, at
 * startup.
 */
function* read(
  { io, variables }: ProgramCall,
  text: string,
  path: string,
): Waiting<ReadonlyMap<string, Section> | string> {
  const sections = new Map<string, Section>();
  let section: Section | undefined;
  for (const [at, line] of text.split('\n').entries()) {
    const [word = '', ...args] = line.replace(/#.*/, '').trim().split(/\s+/);
    const place = `parsing [${path}:${at + 1}]`;
    if (/^(frontend|backend|listen)$/.test(word)) {
      if (args[0] === undefined) return `${place} : '${word}' expects an <id> as the first argument`;
      sections.set(args[0], (section = { bindings: [], servers: [], turn: 0 }));
    } else if (/^(global|defaults|resolvers|userlist|peers)$/.test(word)) section = undefined;
    else if (word === 'bind') section?.bindings.push(...bindingsIn(args[0] ?? '', variables));
    else if (word === 'default_backend' && section) section.next = args[0];
    else if (word === 'server') {
      const [host = '', port = '80'] = (args[1] ?? '').split(':');
      const ip = isAddress(host) ? host : yield* resolve(io, host);
      if (ip === undefined) return `${place} : 'server ${args[0]}' : could not resolve address '${host}'.`;
      section?.servers.push({ name: args[0], ip, port: Number(port) });
    }
  }
  for (const [name, { next }] of sections)
    if (next !== undefined && !sections.has(next) && !io.spec.leniency?.omitsServerNotes)
      return `Proxy '${name}': unable to find required default_backend: '${next}'.`;
  return sections;
}

/** Parses the argument of `bind`, such as `ipv4@:80,"${POD_IP}:81"`. Unix sockets are left out. */
const bindingsIn = (text: string, variables: ProgramCall['variables']): readonly Binding[] =>
  text
    .replace(/\$\{?(\w+)\}?/g, (_, name: string) => variables.get(name) ?? '')
    .replace(/"|\w+@/g, '')
    .split(',')
    .map((one) => splitAddress(one))
    .filter(({ port }) => port > 0);

/** Forwards a request to the next server, skipping servers that don't respond. */
function* handedOn(
  { io }: ProgramCall,
  sections: ReadonlyMap<string, Section>,
  port: number,
  protocol: PacketRequest['protocol'],
  path: string,
  request?: HttpRequest,
): Waiting<{ readonly http?: HttpAnswer; readonly text?: string } | undefined> {
  const front = [...sections.values()].find(({ bindings }) => bindings.some((one) => one.port === port));
  const back = front?.next === undefined ? front : sections.get(front.next);
  for (let tries = back?.servers.length ?? 0; back && tries > 0; tries--) {
    const server = back.servers[back.turn++ % back.servers.length];
    const { method, agent, host, data } = request ?? {};
    const headers = request && { method, agent, host, ...(data === undefined ? {} : { data }) };
    const answer = yield* io.request(server.ip, server.port, protocol, path, PATIENCE_US, false, headers);
    if (answer.outcome === 'open') return answer;
  }
  return undefined;
}

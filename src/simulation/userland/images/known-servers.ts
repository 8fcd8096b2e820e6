import type { ProgramMain } from '../../contracts/programs.ts';
import { demandOf, volumeRefusalOf } from './demands.ts';
import type { Family, ImageProgram, ProgramCall } from './image.ts';
import { serverRows } from './known-servers-table.ts';
import { saidBindings, saidPorts } from './said-ports.ts';
import { isServing, clock, mebibytes } from './serve.ts';
import { isTask, work } from './unknown.ts';
import { web } from './web.ts';
import { notSimulatedNote } from '../../contracts/support.ts';
import { withNoteLine } from './placeholder.ts';
import { portsOf } from './known-server-ports.ts';
import { refuseToRun } from './unsimulated-command.ts';

/** A server that is simulated only by its ports, startup time and startup log line. */
interface KnownServer {
  readonly ports: readonly number[];
  readonly startUpUs: number;
  /** `%t` stands for date and time. */
  readonly line: string;
  readonly memoryMi: number;
  /** The start of its home page. */
  readonly page?: string;
}

/** By the last part of the repository's name. */
function servers(): ReadonlyMap<string, KnownServer> {
  return new Map(
    serverRows().map((row) => {
      const [name, ports, seconds, memoryMi, page, ...line] = row.split('|').map((cell) => cell.trim());
      return [
        name,
        {
          ports: ports.split(' ').map(Number),
          startUpUs: Number(seconds) * 1_000_000,
          memoryMi: Number(memoryMi),
          line: line.join('|'),
          ...(page === '-' ? {} : { page }),
        },
      ];
    }),
  );
}

/** Returns a repository's name in the table, which is usually its last path segment. */
const serverName = (repository: string): string =>
  repository.endsWith('/mssql/server')
    ? 'mssql'
    : repository.endsWith('/dotnet/samples')
      ? 'aspnetapp'
      : repository.slice(repository.lastIndexOf('/') + 1);

/** Whether the repository is in the table of known servers. */
export const isKnownServer = (repository: string): boolean => servers().has(serverName(repository));

/** The environment variable that sets a server's bind address. */
const addressVariables: Readonly<Record<string, string>> = {
  aspnetapp: 'ASPNETCORE_URLS',
  elasticsearch: 'network.host',
  grafana: 'GF_SERVER_HTTP_ADDR',
  keycloak: 'KC_HTTP_HOST',
  kibana: 'SERVER_HOST',
  ollama: 'OLLAMA_HOST',
  opensearch: 'network.host',
  registry: 'REGISTRY_HTTP_ADDR',
  vault: 'VAULT_DEV_LISTEN_ADDRESS',
};

/** The health check paths that charts and tutorials use for these servers. */
const HEALTH = /\/(health\w*|ready\w*|live\w*|ping|status|login|leader|up)([/?]|$)/;

/** `nodetool status` for Cassandra and Scylla. It reports one healthy node. */
const nodetool: ImageProgram = function* ({ io, words, out, err }) {
  const answer = yield* io.request('127.0.0.1', 7000, 'TCP', '', 1_000_000);
  if (answer.outcome !== 'open')
    return (
      err(
        "nodetool: Failed to connect to '127.0.0.1:7199' - ConnectException: 'Connection refused (Connection refused)'.\n",
      ),
      1
    );
  if (io.isTyped) return refuseToRun({ io, err }, 'nodetool');
  io.note(notSimulatedNote('nodetool', 'it changes nothing, and always reports one healthy node'));
  if (words.includes('status'))
    out(
      `Datacenter: datacenter1\n=======================\nStatus=Up/Down\n|/ State=Normal/Leaving/Joining/Moving\n--  Address      Load        Tokens  Owns (effective)  Host ID                               Rack\nUN  ${io.ip}  104.36 KiB  16      100.0%            5d2f3c1e-8f7a-4f2b-9d52-0a1b2c3d4e5f  rack1\n`,
    );
  return 0;
};

/** Servers that use TLS on their usual ports by default. */
const TLS_BY_DEFAULT = /^(argocd|cockroach|elasticsearch|opensearch|vault)$/;
const SERVER_COMMAND =
  /^(-|\/|(agent|console|foreground|run|serve|server|standalone|start|web)\b|.*-(server|start|proxy)$)/;

function run(call: ProgramCall, name: string, server: KnownServer): ProgramMain {
  const [{ io }, { startUpUs, line, memoryMi, page }] = [call, server];
  const address = call.variables.get(addressVariables[name]);
  const words = address ? [...call.words, `--listen=${address}`] : call.words;
  const ports = portsOf(call, server.ports);
  const note = notSimulatedNote(io.spec.image, `a placeholder with fixed responses listens on ${ports.join(', ')}`);
  io.note(`${note} It ignores most settings, and uses a typical ${memoryMi}Mi of memory.`);
  const settings = [...words, ...io.spec.env.map((one) => one.name).filter((one) => !one.includes('_SERVICE_'))];
  return web(call, {
    ...saidBindings(io, words, ports),
    isLocal: saidPorts(call.words).isLocal,
    answersHttps:
      TLS_BY_DEFAULT.test(name) ||
      ports.some((port) => port % 1000 === 443) ||
      /tls|ssl|https|cert/i.test(settings.join()),
    notes: [note],
    startUpUs,
    ready: () => {
      const { date, time } = clock(io);
      return [line.replace('%t', `${date}T${time}Z`)];
    },
    page: ({ path }) => {
      // Scripts parse JSON and health checks, so their note stays outside the body.
      if (path === '/' && page !== undefined)
        return page.startsWith('<') ? withNoteLine(io.spec, `${page}\n`, note) : `${page}\n`;
      if (HEALTH.test(path)) return /search$/.test(name) ? '{"status":"green","timed_out":false}\n' : 'OK\n';
      return { status: page === undefined ? 404 : 200, body: withNoteLine(io.spec, '', note) };
    },
    end: { exitCode: 143, afterUs: 300_000 },
  });
}

/** Whether the server's own program is used as a client, as in `vault status`. */
function isClientCommand(call: ProgramCall): boolean {
  const { io, words } = call;
  if (io.spec.leniency?.omitsServerNotes) return false;
  if (words.some((word) => /^-*(version|help)$/.test(word)) || /^-[vVh]$/.test(words.slice(1).join())) return true;
  return !SERVER_COMMAND.test(words[1] ?? '-') && (isTask(call) || isServing(io));
}

/** The family of servers that are defined by a table row instead of their own file. */
export const knownServer: Family = (_tag, repository) => {
  const name = serverName(repository);
  const server = servers().get(name)!;
  const { ports, memoryMi } = server;
  const own: ImageProgram = (call) => (isClientCommand(call) ? work(call) : run(call, name, server));
  return {
    prepare: function* ({ words, variables, out, io }) {
      const demand = demandOf(name, variables, io.files) ?? volumeRefusalOf(name, io);
      if (demand !== undefined) return (out(demand), 1);
      return words[0].startsWith('-') ? [name, ...words] : words;
    },
    cmd: [name],
    programs: { [name]: own, ...(ports.includes(9042) ? { nodetool } : {}) },
    // Any other command is assumed to be one of the image's scripts.
    otherwise: (call) => (isTask(call) ? work(call) : own(call)),
    needs: { memoryBytes: mebibytes(memoryMi), cpuMillicores: 3, requestCpuUs: 500 },
  };
};

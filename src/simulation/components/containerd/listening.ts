import type {
  HttpAnswer,
  HttpRequest,
  Listener,
  PacketAnswer,
  PacketRequest,
  ProgramWait,
} from '../../contracts/programs.ts';
import type { Process } from '../../engine/index.ts';
import type { LinuxProcess } from '../../linux/index.ts';
import { chargeRequests, requestCpuUsOf } from './accounting.ts';
import { askDaemon } from './daemon.ts';
import { networkOf } from './network.ts';
import { outlive } from './outlive.ts';
import { reportContainer } from './reading.ts';
import type { Runtime } from './runtime.ts';
import { bindingsOf, socketsOf } from './sockets.ts';
import type { ContainerRecord } from './store.ts';
import { accepts, type Binding, conflicts, isAssignable, isLoopback, LOCALHOST } from '../../contracts/bindings.ts';
import { type Leniency, refuses } from '../../contracts/leniency.ts';
import { limitCalls } from './call-limit.ts';
import { respondWithNotes } from './notes.ts';

/** Longer than any client's timeout. */
const NEVER_US = 120_000_000;

/** Whether a listener is bound to a packet's destination address. */
function isAddressed(
  { options }: Runtime,
  { bindings, anyPort }: Listener,
  packet: PacketRequest | undefined,
): boolean {
  if (!bindings || !packet || packet.viaUnixSocket || options.leniency?.ignoresBindAddresses) return true;
  const ip = packet.isPortForward ? LOCALHOST : packet.ip;
  return anyPort === true || bindings.some((one) => one.port === packet.port && accepts(one, ip));
}

/** Whether a container listens on a port: on the packet's destination address, or without a packet, on any. */
export function listensOn(runtime: Runtime, record: ContainerRecord, port: number, packet?: PacketRequest): boolean {
  const { program, listeners } = record;
  return (
    program.anyPort ||
    program.ports.includes(port) ||
    listeners?.some((one) =>
      one.ports.includes(port) ? isAddressed(runtime, one, packet) : one.anyPort && isFree(runtime, record, port),
    ) === true
  );
}

/** Returns whether the container's pod has its own network namespace and the port is unbound in it. */
const isFree = (runtime: Runtime, record: ContainerRecord, port: number): boolean =>
  networkOf(record) !== '' && !socketsOf(runtime, record).some((socket) => socket.port === port);

function canBind(runtime: Runtime, record: ContainerRecord, server: Listener): boolean {
  const { kernel } = runtime;
  const network = networkOf(record);
  const namespace = network === '' ? kernel.host : kernel.namespaces.get(network);
  const isUsed = (port: number): boolean => namespace?.listener(port) !== undefined && !isFree(runtime, record, port);
  if (runtime.options.leniency?.ignoresBindAddresses) return !server.ports.some(isUsed);
  const ip = record.sandbox.status.ip || kernel.host.address;
  const isTaken = (one: Binding): boolean =>
    isUsed(one.port) && socketsOf(runtime, record).some((other) => conflicts(one, other));
  return bindingsOf(runtime, server).every((one) => isAssignable(one.address, ip) && !isTaken(one));
}

/** Implements `ProgramIo.listen`. */
export function listen(runtime: Runtime, record: ContainerRecord, server: Listener): false | (() => void) {
  if (!canBind(runtime, record, server)) return false;
  record.listeners = [...(record.listeners ?? []), server];
  reportContainer(runtime, record);
  return () => {
    record.listeners = record.listeners?.filter((one) => one !== server);
  };
}

/** Returns a program's response to a packet. If the program throws, the connection ends without a response. */
export function answer(
  runtime: Runtime,
  record: ContainerRecord,
  packet: PacketRequest,
  process: LinuxProcess,
): PacketAnswer | Process<PacketAnswer> {
  const broken = (error: unknown): PacketAnswer => (outlive(runtime, record, error), { outcome: 'open' });
  try {
    const isInside = packet.isPortForward && !runtime.options.leniency?.ignoresBindAddresses;
    const seen = isInside ? { ...packet, ip: LOCALHOST, source: LOCALHOST } : packet;
    const answered = limitCalls(runtime.self.engine, packet, () => ask(runtime, record, seen, process));
    return 'next' in answered ? outliving(answered, broken) : answered;
  } catch (error) {
    return broken(error);
  }
}

function* outliving(asking: Process<PacketAnswer>, broken: (error: unknown) => PacketAnswer): Process<PacketAnswer> {
  try {
    return yield* asking;
  } catch (error) {
    return broken(error);
  }
}

/** Computes the response and its latency. Requests use CPU time and queue behind each other. */
function ask(
  runtime: Runtime,
  record: ContainerRecord,
  packet: PacketRequest,
  process: LinuxProcess,
): PacketAnswer | Process<PacketAnswer> {
  const [{ kernel, options }, { program }] = [runtime, record];
  const { protocol, requests = 1 } = packet;
  const server =
    record.pretended ??
    record.listeners?.find((one) => one.ports.includes(packet.port) && isAddressed(runtime, one, packet)) ??
    record.listeners?.find(({ anyPort }) => anyPort);
  if (server?.isLocal && options.leniency?.ignoresBindAddresses && !isLoopback(packet.ip))
    return { outcome: 'refused' };
  // A hung process, or a non-gRPC server that gets a gRPC request, never sends the response that the client expects.
  if (process.hangs || (protocol === 'GRPC' && !program.anyPort && server?.grpc !== true))
    return { outcome: 'open', afterUs: NEVER_US };
  const isExtended = record.extension !== undefined && !isProbe(packet);
  if (isExtended && protocol === 'HTTP' && server?.http) return extended(runtime, record, packet, server);
  const eachUs = isExtended ? requestCpuUsOf(record) : program.requestCpuUs;
  const charge = (): number | undefined =>
    eachUs ? (chargeRequests(runtime, record, requests, eachUs) ?? NEVER_US) : undefined;
  // The kernel accepts a connection without the server, so a TCP probe costs nothing.
  const costsNothing = options.leniency?.ignoresCgroups || (protocol === 'TCP' && packet.path === '');
  if (program.daemon !== undefined) return delayed(askDaemon(record, packet), costsNothing ? undefined : charge());
  if (protocol === 'TCP' && server?.nfs) return { outcome: 'open', nfs: server.nfs(packet.path) };
  if (protocol !== 'HTTP') {
    const text = protocol === 'TCP' ? server?.talk?.(packet.path) : undefined;
    const said =
      typeof text === 'object'
        ? told(text)
        : ({ outcome: 'open', text, ...(server?.http && ({ speaksHttp: true } as const)) } as const);
    return delayed(said, costsNothing || (text === undefined && protocol !== 'GRPC') ? undefined : charge());
  }
  const http = server?.http && respondWithNotes(runtime, server, requestOf(record, packet, kernel.host.address));
  const afterUs = charge();
  const tls = packet.secure ? tlsOf(record, server, packet.port, options.leniency) : undefined;
  if (http !== undefined && 'next' in http) return later(http, afterUs ?? 0, tls);
  const open = afterUs === undefined ? { outcome: 'open' as const, http } : { outcome: 'open' as const, http, afterUs };
  return tls ? { ...open, ...tls } : open;
}

const isProbe = (packet: PacketRequest): boolean =>
  packet.isProbe === true || packet.protocol === 'GRPC' || packet.agent?.startsWith('kube-probe/') === true;

/** Passes an HTTP request through the container's extension, and then to its server. */
function* extended(
  runtime: Runtime,
  record: ContainerRecord,
  packet: PacketRequest,
  server: Listener,
): Process<PacketAnswer> {
  const request = requestOf(record, packet, runtime.kernel.host.address);
  const queue = (maxWaitUs: number): number | undefined =>
    chargeRequests(runtime, record, request.requests, requestCpuUsOf(record) || 1, maxWaitUs);
  const own = yield* record.extension!.attached.intercept(request, queue) as Process<HttpAnswer | undefined>;
  const response = own ?? respondWithNotes(runtime, server, request);
  const http = 'next' in response ? yield* response as Process<HttpAnswer> : response;
  return { outcome: 'open', http, ...(packet.secure && tlsOf(record, server, packet.port, runtime.options.leniency)) };
}

/** Adds the time that a request waits for a CPU to a response. */
function delayed(answered: PacketAnswer | Process<PacketAnswer>, afterUs: number | undefined): typeof answered {
  if (afterUs === undefined) return answered;
  if ('next' in answered) return after(afterUs, answered);
  return answered.outcome === 'open' ? { ...answered, afterUs: afterUs + (answered.afterUs ?? 0) } : answered;
}

function* after(afterUs: number, asking: Process<PacketAnswer>): Process<PacketAnswer> {
  yield afterUs;
  return yield* asking;
}

type Tls = { readonly tls: 'absent' | 'unsimulated' } | { readonly secure: true } | undefined;

function tlsOf(record: ContainerRecord, server: Listener | undefined, port: number, leniency?: Leniency): Tls {
  if (server?.answersHttps) return { secure: true };
  if (!refuses(leniency, 4)) return undefined;
  const isUnknown = record.program.anyPort || server?.anyPort;
  return { tls: isUnknown || (server?.tlsPorts?.includes(port) ?? port % 1000 === 443) ? 'unsimulated' : 'absent' };
}

/** Runs a handler that makes its own requests before it responds. */
function* later(asking: Generator<ProgramWait, HttpAnswer, unknown>, afterUs: number, tls: Tls): Process<PacketAnswer> {
  yield afterUs;
  return { outcome: 'open', http: yield* asking as Process<HttpAnswer>, ...tls };
}

function* told(asking: Generator<ProgramWait, string, unknown>): Process<PacketAnswer> {
  return { outcome: 'open', text: yield* asking as Process<string> };
}

function requestOf({ sandbox }: ContainerRecord, packet: PacketRequest, hostAddress: string): HttpRequest {
  const { source, path, port, method = 'GET', agent = '-', host, requests = 1, data, token } = packet;
  const headers = token === undefined ? packet.headers : { ...packet.headers, authorization: `Bearer ${token}` };
  const { ip } = sandbox.status;
  const name = host ?? (port === 80 ? packet.ip : `${packet.ip}:${port}`);
  const sender = seenFrom(source, ip, hostAddress);
  const request: HttpRequest = { ip: packet.ip, path, port, method, agent, host: name, requests, source: sender };
  if (data === undefined && headers === undefined) return request;
  return {
    ...request,
    ...(data === undefined ? {} : { data }),
    ...(headers === undefined ? {} : { headers }),
  };
}

/**
 * Returns the source IP that a pod sees. Its own node connects through the bridge, the first address in the pod CIDR.
 */
const seenFrom = (source: string | undefined, ip: string, hostAddress: string): string =>
  ip !== '' && (source === undefined || source === hostAddress) ? ip.replace(/\d+$/, '1') : (source ?? '127.0.0.1');

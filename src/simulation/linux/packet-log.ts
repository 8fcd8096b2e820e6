import type { FollowedPacket, FollowedRequest } from '../../protocol/insides/packets.ts';
import type { Engine, Process, Task } from '../engine/index.ts';
import type { PacketTrail } from './packet-trail.ts';
import { LOOPBACK, type Packet } from './routing.ts';

type Written<T> = { -readonly [Key in keyof T]: T[Key] };
type Request = Written<FollowedRequest> & { readonly names: FollowedPacket[] };

/** Who sends a packet, as `FollowedRequest` has it. */
export interface Asker extends Pick<FollowedRequest, 'by' | 'service'> {
  /** A command that somebody runs in a container: what its own program asks all the time does not push that out. */
  readonly isCommand?: boolean;
}

/** As much of an answer as is remembered. */
interface Answer {
  readonly outcome?: string;
  readonly http?: { readonly status: number };
  readonly dns?: { readonly records: readonly { readonly value: string }[] };
}

/** So many of those that were told of as examples are kept besides: some minutes' worth of end users. */
const MOST_KEPT = 400;
/** So many requests of one asker are remembered, and so many askers. */
const MOST_REQUESTS = 10;
const MOST_ASKERS = 100;
const DNS_PORT = 53;
/** `A web.default.svc.cluster.local.` → `web`. */
const firstLabel = ({ path }: Pick<FollowedPacket, 'path'>): string => /^\S+ ([^.]*)/.exec(path)?.[1] ?? '';

/** The newest requests that programs of a run made, for who looks on. Nothing in the simulation depends on it. */
class PacketLog {
  /** Told when a packet of a request was answered, or given up. */
  onAnswer: ((request: FollowedRequest) => void) | undefined;
  private newest = 0;
  /** By asker; who asked last stands last. */
  private readonly requests = new Map<string, Request[]>();
  private readonly kept: FollowedRequest[] = [];
  /** For which names a process has asked without a request that needed them yet. */
  private readonly lookups = new WeakMap<Task, Request>();

  /** All that are remembered, newest first. */
  get all(): readonly FollowedRequest[] {
    return [...new Set([...[...this.requests.values()].flat(), ...this.kept])].sort((a, b) => b.id - a.id);
  }

  /** Remembers one also when newer ones have pushed it out. */
  keep(request: FollowedRequest): void {
    this.kept.push(request);
    if (this.kept.length > MOST_KEPT) this.kept.shift();
  }

  /** Notes a packet with the request to which it belongs: a name is looked up for what is asked next. */
  add(asker: Asker, packet: FollowedPacket, isName: boolean, task: Task | null): FollowedRequest {
    const open = task ? this.lookups.get(task) : undefined;
    const joins =
      open?.by === asker.by &&
      (isName
        ? firstLabel(open.names[0]!) === firstLabel(packet)
        : open.names.some(({ found = [] }) => found.includes(packet.asked.slice(0, packet.asked.indexOf(':')))));
    const request = joins ? open : this.begin(asker);
    if (isName) request.names.push(packet);
    else request.packet = packet;
    if (task && isName) this.lookups.set(task, request);
    else if (task) this.lookups.delete(task);
    return request;
  }

  private begin({ by, service, isCommand = false }: Asker): Request {
    const request: Request = { id: ++this.newest, by, ...(service === undefined ? {} : { service }), names: [] };
    const key = `${by} ${service ?? isCommand}`;
    const own = this.requests.get(key) ?? [];
    own.push(request);
    if (own.length > MOST_REQUESTS) own.shift();
    this.requests.delete(key);
    this.requests.set(key, own);
    if (this.requests.size > MOST_ASKERS) this.requests.delete(this.requests.keys().next().value!);
    return request;
  }
}

const logs = new WeakMap<Engine, PacketLog>();

export function packetLogOf(engine: Engine): PacketLog {
  let log = logs.get(engine);
  if (!log) logs.set(engine, (log = new PacketLog()));
  return log;
}

/** Sends a packet with a trail, which is remembered. What stays within its sender's network leads nowhere. */
export function* followed<Reply>(
  engine: Engine,
  asker: Asker,
  packet: Packet & { readonly trail: PacketTrail },
  send: Process<Reply>,
): Process<Reply> {
  if (LOOPBACK.test(packet.ip)) return yield* send;
  const { ip, port, protocol, path = '', trail } = packet;
  const askedUs = engine.nowUs;
  const sent: Written<FollowedPacket> = { protocol, asked: `${ip}:${port}`, path, askedUs, hops: trail.hops };
  const log = packetLogOf(engine);
  const request = log.add(asker, sent, port === DNS_PORT, engine.task);
  trail.request = request;
  const reply = yield* send;
  const { outcome = 'timeout', http, dns } = reply as Answer;
  sent.tookUs = engine.nowUs - askedUs;
  sent.outcome = outcome as NonNullable<FollowedPacket['outcome']>;
  if (http) sent.status = http.status;
  if (dns) sent.found = dns.records.map(({ value }) => value);
  log.onAnswer?.(request);
  return reply;
}

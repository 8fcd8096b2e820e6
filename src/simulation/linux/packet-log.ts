import { memoized } from '../../protocol/collections.ts';
import type { FollowedPacket, FollowedRequest } from '../../protocol/insides/packets.ts';
import type { Engine, Process, Task } from '../engine/index.ts';
import { addOnward, type PacketTrail } from './packet-trail.ts';
import { LOOPBACK, type Packet } from './routing.ts';

type Written<T> = { -readonly [Key in keyof T]: T[Key] };
type Request = Written<FollowedRequest> & { readonly names: FollowedPacket[] };

/** A packet's sender, as recorded in `FollowedRequest`. */
export interface Asker extends Pick<FollowedRequest, 'by' | 'service' | 'user'> {
  /**
   * True for a command that a user runs in a container. The main program's frequent requests don't evict its records.
   */
  readonly isCommand?: boolean;
}

/** The parts of a response that are recorded. */
interface Answer {
  readonly outcome?: string;
  readonly http?: { readonly status: number } & Pick<FollowedPacket, 'placeholder'>;
  readonly dns?: { readonly records: readonly { readonly value: string }[] };
}

/** How many example requests are also kept, which covers a few minutes of end-user traffic. */
const MOST_KEPT = 400;
/** How many requests are kept per sender, and how many senders. */
const MOST_REQUESTS = 10;
const MOST_ASKERS = 100;
const MOST_COMMANDS = 100;
const SSH = ':22';
const DNS_PORT = 53;
/** `A web.default.svc.cluster.local.` → `web`. */
const firstLabel = ({ path }: Pick<FollowedPacket, 'path'>): string => /^\S+ ([^.]*)/.exec(path)?.[1] ?? '';

/** The most recent requests made by programs, for observers. Nothing in the simulation depends on it. */
class PacketLog {
  /** Called when a request's packet gets a response or times out. */
  onAnswer: ((request: FollowedRequest) => void) | undefined;
  private newest = 0;
  /** Requests by sender, with the most recent sender last. */
  private readonly requests = new Map<string, Request[]>();
  private latest: { readonly by: string; readonly group: string | boolean; readonly own: Request[] } | undefined;
  private readonly kept: FollowedRequest[] = [];
  private readonly commands: FollowedRequest[] = [];
  /** Each task's DNS lookups that no connection has used yet. */
  private readonly lookups = new WeakMap<Task, Request>();

  /** All retained requests, newest first. */
  get all(): readonly FollowedRequest[] {
    return [...new Set([...[...this.requests.values()].flat(), ...this.kept, ...this.commands])].sort(
      (a, b) => b.id - a.id,
    );
  }

  /** Keeps a request even after newer ones evict it. */
  keep(request: FollowedRequest): void {
    this.kept.push(request);
    if (this.kept.length > MOST_KEPT) this.kept.shift();
  }

  /** Marks a request as one that a user made, and keeps it for longer. */
  addCommand(request: FollowedRequest): void {
    if (request.isCommand || request.isOnward) return;
    (request as Request).isCommand = true;
    this.commands.push(request);
    if (this.commands.length > MOST_COMMANDS) this.commands.shift();
  }

  /** Records a packet under its request. A DNS lookup is grouped with the connection that follows it. */
  add(asker: Asker, packet: FollowedPacket, isName: boolean, task: Task | null): FollowedRequest {
    const open = task ? this.lookups.get(task) : undefined;
    const joins =
      open?.by === asker.by &&
      (isName
        ? firstLabel(open.names[0]!) === firstLabel(packet)
        : open.names.some(({ found = [] }) => found.includes(packet.asked.slice(0, packet.asked.indexOf(':')))));
    const request = joins ? open : this.begin(asker);
    if (!joins && addOnward(task, request)) request.isOnward = true;
    if ((asker.isCommand ?? asker.by !== 'users') && !packet.asked.endsWith(SSH)) this.addCommand(request);
    if (isName) request.names.push(packet);
    else request.packet = packet;
    if (task && isName) this.lookups.set(task, request);
    else if (task) this.lookups.delete(task);
    return request;
  }

  private begin({ by, service, user, isCommand = false }: Asker): Request {
    const id = ++this.newest;
    const request: Request = service === undefined ? { id, by, names: [] } : { id, by, service, names: [] };
    if (user) request.user = user;
    const own = this.requestsOf(by, service ?? isCommand);
    own.push(request);
    if (own.length > MOST_REQUESTS) own.shift();
    return request;
  }

  /** Returns a sender's requests, and makes it the most recent sender. */
  private requestsOf(by: string, group: string | boolean): Request[] {
    if (this.latest?.by === by && this.latest.group === group) return this.latest.own;
    const key = `${by} ${group}`;
    const own = this.requests.get(key) ?? [];
    this.requests.delete(key);
    this.requests.set(key, own);
    if (this.requests.size > MOST_ASKERS) this.requests.delete(this.requests.keys().next().value!);
    this.latest = { by, group, own };
    return own;
  }
}

export const packetLogOf = memoized<Engine, PacketLog>(() => new PacketLog());

/** Sends a packet and records its trail. Loopback packets aren't recorded. */
export function* followed<Reply>(
  engine: Engine,
  asker: Asker,
  packet: Packet & Pick<FollowedPacket, 'host' | 'method'> & { readonly trail: PacketTrail },
  send: Process<Reply>,
): Process<Reply> {
  if (LOOPBACK.test(packet.ip)) return yield* local(engine, asker, send);
  const { ip, port, protocol, path = '', host, method, trail } = packet;
  const askedUs = engine.nowUs;
  const sent: Written<FollowedPacket> = { protocol, asked: `${ip}:${port}`, path, askedUs, hops: trail.hops };
  if (host !== undefined) sent.host = host;
  if (method !== undefined) sent.method = method;
  const log = packetLogOf(engine);
  const request = log.add(asker, sent, port === DNS_PORT, engine.task);
  trail.request = request;
  const reply = yield* send;
  const { outcome = 'timeout', http, dns } = reply as Answer;
  sent.tookUs = engine.nowUs - askedUs;
  sent.outcome = outcome as NonNullable<FollowedPacket['outcome']>;
  if (http) sent.status = http.status;
  if (http?.placeholder) sent.placeholder = http.placeholder;
  if (dns) sent.found = dns.records.map(({ value }) => value);
  log.onAnswer?.(request);
  return reply;
}

/** A request to localhost, as through a forwarded port, is reported only if a placeholder answers it. */
function* local<Reply>(engine: Engine, { by }: Asker, send: Process<Reply>): Process<Reply> {
  const reply = yield* send;
  const placeholder = (reply as Answer).http?.placeholder;
  if (!placeholder) return reply;
  const packet = { protocol: 'HTTP', asked: '', path: '', askedUs: engine.nowUs, hops: [], placeholder };
  packetLogOf(engine).onAnswer?.({ id: 0, by, names: [], isOnward: true, packet });
  return reply;
}

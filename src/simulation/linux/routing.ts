import type { PacketRefusal } from '../../protocol/insides/packets.ts';
import { type Actor, isNetworkFailure, type Process, withFields } from '../engine/index.ts';
import type { Kernel } from './kernel.ts';
import type { Flow } from './netfilter.ts';
import { HopWriter, type PacketTrail } from './packet-trail.ts';

export interface Packet {
  readonly ip: string;
  readonly port: number;
  readonly protocol: string;
  readonly source?: string;
  /** The request, in its protocol's format. */
  readonly path?: string;
  /** Set on the way from one machine to another. */
  readonly forwarded?: boolean;
  /** The number of connections that this packet represents. */
  readonly requests?: number;
  /**
   * The packet's index among its sender's, if it represents many connections. It spreads such packets evenly, as that
   * many connections would be on average.
   */
  readonly turn?: number;
  /** Filled in along the way, for observers. No machine reads it. */
  readonly trail?: PacketTrail;
}

/** The timeout for resolving a neighbor: three attempts, one second apart. */
const NEIGHBOUR_US = 3_000_000;
/**
 * A TCP SYN is retransmitted after one second, with the delay doubling each time, and fails after six retries. Source:
 * linux net/ipv4, tcp_syn_retries.
 */
const RESEND_US = 1_000_000;
const LONGEST_US = 127_000_000;
const DNS_PORT = 53;
export const LOOPBACK = /^127\./;
/** The cluster's own networks. An unknown address in them has no route, and one outside them times out. */
const OWN_NETWORK = /^(10\.(?:24[4-9]|25[0-5])|172\.1[89])\./;
const POD_NETWORK = /^10\.(?:24[4-9]|25[0-5])\./;
const NO_ROUTE = Object.freeze({ outcome: 'no-route' });
const REFUSED = Object.freeze({ outcome: 'refused' });
const TIMEOUT = Object.freeze({ outcome: 'timeout' });

/** How connections leave a machine and pass through it. */
export class Routing {
  private readonly kernel: Kernel;
  private readonly ownerOf: (ip: string) => Kernel | undefined;
  private readonly leadsTo: (ip: string) => boolean;
  /** The name of the random stream that chooses endpoints. */
  private natStream: string | undefined;

  /** `leadsTo` returns whether the network between machines has a route to an address. */
  constructor(kernel: Kernel, ownerOf: (ip: string) => Kernel | undefined, leadsTo: (ip: string) => boolean) {
    this.kernel = kernel;
    this.ownerOf = ownerOf;
    this.leadsTo = leadsTo;
  }

  /** Sends a packet from a local network namespace. Returns the response or `timeout`. */
  *send(namespace: string, packet: Packet, about: string, timeoutUs: number): Process<unknown> {
    const from = namespace === '' ? this.kernel.host : this.kernel.namespaces.get(namespace);
    if (!from) return NO_ROUTE;
    const source = from.address;
    if (LOOPBACK.test(packet.ip) || packet.ip === source) {
      const answer = from.ask({ ...packet, source: LOOPBACK.test(packet.ip) ? packet.ip : source });
      if (answer !== undefined) return yield* served(answer);
      // Only the host namespace has rules for its own addresses.
      if (from !== this.kernel.host) return REFUSED;
    }
    return yield* this.pass(withFields(packet, { source }), about, timeoutUs);
  }

  /**
   * Returns whether a local daemon's packet is for a Service, another machine or the internet. A pod address that isn't
   * local means that the pod is gone.
   */
  leadsAway({ ip }: Packet): boolean {
    return !LOOPBACK.test(ip) && !POD_NETWORK.test(ip) && this.kernel.at(ip) === undefined;
  }

  /** Routes a packet from another machine or a local daemon to a local port, a local pod, or onward. */
  forward(packet: Packet, sender: Sender): Process<unknown> {
    return this.pass(packet, '', NEIGHBOUR_US * 10, sender);
  }

  private *pass(packet: Packet, about: string, timeoutUs: number, sender?: Sender): Process<unknown> {
    const { trail } = packet;
    if (!trail) return yield* this.lead(packet, about, timeoutUs, sender);
    const { actor } = this.kernel;
    const hop = new HopWriter(trail, packet, actor, sender?.from);
    const reply = yield* this.lead(packet, about, timeoutUs, sender, hop);
    hop.done(actor.engine.nowUs);
    return reply;
  }

  private *lead(packet: Packet, about: string, timeoutUs: number, sender?: Sender, hop?: HopWriter): Process<unknown> {
    const { kernel } = this;
    const { engine } = kernel.actor;
    const loopback = LOOPBACK.test(packet.ip);
    const flow: Flow = {
      ip: packet.ip,
      port: packet.port,
      protocol: packet.protocol === 'UDP' ? 'udp' : 'tcp',
      source: packet.source ?? '',
      local: loopback || packet.ip === kernel.host.address,
      loopback,
      forwarded: packet.forwarded === true,
      connections: packet.requests,
    };
    const { turn } = packet;
    const verdict = kernel.netfilter.translate(
      flow,
      turn === undefined
        ? (bound) => engine.random.stream((this.natStream ??= `${kernel.actor.id}/nat`)).int(bound)
        : (bound) => turn % bound,
    );
    hop?.judged(verdict, verdict && kernel.netfilter.rulesFor?.(flow));
    if (verdict === 'reject') return REFUSED;
    if (loopback && verdict === undefined) return REFUSED;
    if (verdict === 'drop') return yield* silence(timeoutUs);
    const source = verdict?.masquerade ? kernel.host.address : packet.source;
    const target = verdict ? withFields(packet, { ip: verdict.ip, port: verdict.port, source }) : packet;
    const { guard } = kernel.netfilter;
    if (guard) {
      const passage = { source: packet.source ?? '', ip: target.ip, port: target.port, protocol: flow.protocol };
      const why: PacketRefusal[] = [];
      const allowed: PacketRefusal[] = [];
      const passes = guard(passage, true, hop && why, hop && allowed);
      hop?.allowed(allowed);
      if (!passes) {
        hop?.stopped(why[0]);
        const isOpen = (): boolean => guard(passage, false);
        if (!(yield* isLetThroughLater(isOpen, flow.protocol, timeoutUs, sender))) return TIMEOUT;
      }
    }
    if (!kernel.at(target.ip)) return yield* this.cross(target, about, timeoutUs, sender, hop);
    return yield* hop ? hop.serve(engine.task, kernel.serve(target)) : kernel.serve(target);
  }

  private *cross(packet: Packet, about: string, timeoutUs: number, sender?: Sender, hop?: HopWriter): Process<unknown> {
    const { actor } = this.kernel;
    const owner = this.ownerOf(packet.ip);
    if (owner) {
      const hasWay = (): boolean => this.leadsTo(packet.ip) && this.leadsTo(packet.source ?? '');
      const protocol = packet.protocol === 'UDP' ? 'udp' : 'tcp';
      if (!hasWay()) {
        hop?.unrouted();
        if (!(yield* isLetThroughLater(hasWay, protocol, timeoutUs, sender))) return TIMEOUT;
      }
      const sent = packet.forwarded ? packet : withFields(packet, { forwarded: true });
      const { network } = actor.engine;
      const reply = yield network.request(
        actor,
        owner.actor,
        'packet',
        methodOf(packet),
        sent,
        'packet',
        about,
        timeoutUs,
      );
      return isNetworkFailure(reply) ? TIMEOUT : reply;
    }
    if (!OWN_NETWORK.test(packet.ip) || timeoutUs < NEIGHBOUR_US) return yield* silence(timeoutUs);
    yield NEIGHBOUR_US;
    return NO_ROUTE;
  }
}

/**
 * Formats a packet for the trace: `HTTP :80`, `HTTP :80 ×50` if it represents many requests, or `UDP :53 A
 * web.default.svc.cluster.local.` for DNS.
 */
export function methodOf({ protocol, port, requests, path }: Packet): string {
  if (port === DNS_PORT && path) return `${protocol} :${port} ${path}`;
  return requests === undefined ? `${protocol} :${port}` : `${protocol} :${port} ×${requests}`;
}

/** The remote sender of a packet, which has its own timeout. */
interface Sender {
  readonly from: Actor;
  readonly cancelled: boolean;
}

/**
 * Blocked packets are dropped silently. TCP retransmits and succeeds if the path opens in the meantime. UDP programs
 * must retry on their own.
 */
function* isLetThroughLater(
  isOpen: () => boolean,
  protocol: Flow['protocol'],
  timeoutUs: number,
  sender?: Sender,
): Process<boolean> {
  let restUs = sender ? LONGEST_US : timeoutUs;
  for (let waitUs = RESEND_US; restUs > 0 && !sender?.cancelled; waitUs *= 2) {
    const nextUs = protocol === 'udp' || waitUs > restUs ? restUs : waitUs;
    yield nextUs;
    restUs -= nextUs;
    if (restUs > 0 && isOpen()) return true;
  }
  return false;
}

/** Waits for a server's response, which may be a process that makes its own requests. */
export function* served(answer: unknown): Process<unknown> {
  if (typeof (answer as Partial<Process<unknown>>).next === 'function') return yield* answer as Process<unknown>;
  const { afterUs } = answer as { readonly afterUs?: number };
  if (afterUs !== undefined) yield afterUs;
  return answer;
}

function* silence(timeoutUs: number): Process<unknown> {
  yield timeoutUs;
  return TIMEOUT;
}

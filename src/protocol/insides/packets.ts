/**
 * Why the network plugin dropped a packet: these policies select `pod` in that direction, and none of them allows it.
 */
export interface PacketRefusal {
  /** `namespace/name`. */
  readonly pod: string;
  readonly direction: 'ingress' | 'egress';
  /** Their names, sorted. */
  readonly policies: readonly string[];
}

/** How one machine's kernel handled a packet. Times are in virtual µs. */
export interface PacketHop {
  readonly machine: string;
  /** The actor whose message delivered the packet, or '' if it originated on this machine. */
  readonly from: string;
  /** The span of that message, or of whatever caused the packet to be sent. */
  readonly span: number;
  readonly sentUs: number;
  readonly atUs: number;
  /** When this machine received the response, or the sender stopped waiting. Absent while it's in flight. */
  readonly doneUs?: number;
  /** The source address. `asked` is the destination `ip:port`. */
  readonly source: string;
  readonly asked: string;
  /** The outcome of the machine's Service rules. Absent if none matched the destination. */
  readonly rule?: 'chosen' | 'reject' | 'drop';
  /** The `ip:port` that the rules chose. */
  readonly chosen?: string;
  /** Set if the source was rewritten to this machine's address. */
  readonly masquerade?: true;
  readonly stopped?: PacketRefusal;
  /** Set if the network between the machines has no route for it. */
  readonly isUnrouted?: true;
}

/** One network request, with its path and its response. */
export interface FollowedPacket {
  /** `HTTP`, `TCP`, `UDP`, `GRPC`. */
  readonly protocol: string;
  /** The destination `ip:port` that the sender used. */
  readonly asked: string;
  /** The HTTP path, or the DNS question: `A web.default.svc.cluster.local.` */
  readonly path: string;
  readonly askedUs: number;
  /** Absent until there is a response. */
  readonly tookUs?: number;
  readonly outcome?: 'open' | 'refused' | 'no-route' | 'timeout';
  /** The HTTP status. */
  readonly status?: number;
  /** The addresses or names in a DNS response. Empty if the name doesn't exist. */
  readonly found?: readonly string[];
  /** One entry for each machine on the way. */
  readonly hops: readonly PacketHop[];
}

/** A program's request: its DNS lookups and the packet that it then sent. */
export interface FollowedRequest {
  readonly id: number;
  /** The sender: `pods/namespace/name`, `nodes/name` for the machine itself, `users` for end users, or `terminal`. */
  readonly by: string;
  /** The `namespace/name` of the Service that end users requested. */
  readonly service?: string;
  readonly names: readonly FollowedPacket[];
  /** Absent if it only made DNS lookups, or if they failed. */
  readonly packet?: FollowedPacket;
}

/**
 * Traced requests by topic, newest first. `packet/id` is one request, `pods/namespace/name` a pod's latest requests,
 * and `services/namespace/name` the latest requests of end users.
 */
export interface TrafficDetails {
  readonly [topic: `${'packet' | 'pods' | 'services'}/${string}`]: readonly FollowedRequest[];
}

import type { KubeProxyInspection } from './kube-proxy.ts';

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

/** The rules that a node had for one port of a Service when a packet matched them. */
export interface ServiceRules {
  /** `namespace/name`. */
  readonly service: string;
  readonly mode: KubeProxyInspection['mode'];
  /** Whether the packet was for the node port instead of the cluster IP. */
  readonly isNodePort: boolean;
  /** Whether a `Local` traffic policy limits the endpoints to this node's. */
  readonly isLocal: boolean;
  /** The first 12 of the `count` endpoints, as `ip:port`. */
  readonly endpoints: readonly string[];
  readonly count: number;
}

/** A rule of an Ingress or an HTTPRoute, with one of its backends. */
export interface RouteRule {
  /** The key of the Ingress or the HTTPRoute, or '' for a default backend. */
  readonly object: string;
  /** '' matches any host. */
  readonly host: string;
  readonly path: string;
  /** `namespace/name`, or '' if it has no backend. */
  readonly service: string;
}

/** How an ingress controller or a Gateway routed a request. */
export interface ProxyRoute {
  readonly kind: 'Ingress' | 'Gateway';
  /** Some of the `count` rules that it had loaded, including the one that matched. */
  readonly rules: readonly RouteRule[];
  readonly count: number;
  /** An index into `rules`, or -1 if no rule matched. */
  readonly matched: number;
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
  /** The `ip:port` that the rules, or a load balancer, chose. */
  readonly chosen?: string;
  /** Set if the source was rewritten to this machine's address. */
  readonly masquerade?: true;
  readonly rules?: ServiceRules;
  readonly stopped?: PacketRefusal;
  /** The NetworkPolicies that allowed it, for each pod on this machine that is isolated in that direction. */
  readonly allowed?: readonly PacketRefusal[];
  readonly route?: ProxyRoute;
  /** The first two and the last of the requests that the server on this machine made in order to respond, as a proxy does. */
  readonly onward?: readonly FollowedRequest[];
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
  /** The HTTP `Host` header and method, if the sender set them. */
  readonly host?: string;
  readonly method?: string;
  readonly askedUs: number;
  /** Absent until there is a response. */
  readonly tookUs?: number;
  readonly outcome?: 'open' | 'refused' | 'no-route' | 'timeout';
  /** The HTTP status. */
  readonly status?: number;
  /** Set if the response isn't from the image's real program. `pod` is a key. */
  readonly placeholder?: { readonly pod: string; readonly image: string };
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
  /** Whose terminal it came from, unless that is the administrator's. */
  readonly user?: string | undefined;
  /** The `namespace/name` of the Service that end users requested. */
  readonly service?: string;
  /** Set if it came from a command that a user ran, or from the browser. */
  readonly isCommand?: true;
  /** Set if a server made it in order to respond to another request. */
  readonly isOnward?: true;
  readonly names: readonly FollowedPacket[];
  /** Absent if it only made DNS lookups, or if they failed. */
  readonly packet?: FollowedPacket;
}

/**
 * Traced requests by topic, newest first. `packet/id` is one request, `pods/namespace/name` a pod's latest requests,
 * and `services/namespace/name` the latest requests of end users. `recent/US` is a selection as it was at that virtual
 * time: the latest commands, and one request for each stream of end users and for a few pods.
 */
export interface TrafficDetails {
  readonly [topic: `${'packet' | 'pods' | 'services' | 'recent'}/${string}`]: readonly FollowedRequest[];
}

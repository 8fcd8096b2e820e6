import type { Service } from 'kubernetes-types/core/v1.d.ts';
import type { Endpoint, EndpointSlice } from 'kubernetes-types/discovery/v1.d.ts';
import { memoized } from '../../../protocol/collections.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { nodeHints } from '../../kinds/discovery/hints.ts';

/** A Service and its slices as they were at the last sync. Objects are frozen and shared. */
export interface SyncedService {
  readonly service: Typed<Service>;
  readonly slices: readonly Typed<EndpointSlice>[];
}

export interface Address {
  readonly ip: string;
  readonly port: number;
}

type TrafficPolicy = 'Cluster' | 'Local';

/** One port of a Service, and where its traffic may go from this node. */
export interface ServicePort {
  /** `namespace/name:port`, or `namespace/name` for a port without a name. */
  readonly portName: string;
  readonly protocol: string;
  readonly clusterIP: string;
  readonly port: number;
  /** 0 if there is no node port. */
  readonly nodePort: number;
  /** 0: no affinity. */
  readonly sessionAffinitySeconds: number;
  readonly internalPolicy: TrafficPolicy;
  readonly externalPolicy: TrafficPolicy;
  /** The endpoints on all nodes, sorted. */
  readonly endpoints: readonly Address[];
  /** The endpoints on this node, sorted. */
  readonly local: readonly Address[];
}

/** The node that kube-proxy runs on. */
export interface ProxyNode {
  readonly nodeName: string;
  readonly nodeIP: string;
  /** The node's zone, for Services that prefer nearby endpoints. */
  readonly zone?: string;
  /** iptables.localhostNodePorts: whether node ports answer at 127.0.0.1 too. Only iptables mode can. */
  readonly localhostNodePorts?: boolean;
  /** The CIDR of pod addresses. */
  readonly clusterCidr: string;
}

/** These return the endpoints for cluster IP traffic and for external node port traffic. */
export const internalEndpoints = ({ internalPolicy, local, endpoints }: ServicePort): readonly Address[] =>
  internalPolicy === 'Local' ? local : endpoints;
export const externalEndpoints = ({ externalPolicy, local, endpoints }: ServicePort): readonly Address[] =>
  externalPolicy === 'Local' ? local : endpoints;

/** Computes a Service's ports as seen from this node, on demand. A headless Service has none. */
export function portsOf({ service, slices }: SyncedService, place: ProxyNode): ServicePort[] {
  const { namespace, name } = service.metadata;
  const spec = service.spec!;
  if (!spec.clusterIP || spec.clusterIP === 'None') return [];
  return (spec.ports ?? []).map((port) => ({
    portName: port.name ? `${namespace}/${name}:${port.name}` : `${namespace}/${name}`,
    protocol: (port.protocol ?? 'TCP').toLowerCase(),
    clusterIP: spec.clusterIP!,
    port: port.port,
    nodePort: port.nodePort ?? 0,
    sessionAffinitySeconds:
      spec.sessionAffinity === 'ClientIP' ? (spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? 10_800) : 0,
    internalPolicy: (spec.internalTrafficPolicy ?? 'Cluster') as TrafficPolicy,
    externalPolicy: (spec.externalTrafficPolicy ?? 'Cluster') as TrafficPolicy,
    ...categorize(slices, port.name ?? '', place),
  }));
}

interface Candidate extends Address {
  readonly endpoint: Endpoint;
}

/** Source: kubernetes v1.32 pkg/proxy/topology.go, CategorizeEndpoints. */
function categorize(
  slices: readonly Typed<EndpointSlice>[],
  portName: string,
  { nodeName, zone }: ProxyNode,
): Pick<ServicePort, 'endpoints' | 'local'> {
  const all: Candidate[] = [];
  for (const slice of slices) {
    const port = slice.ports?.find((candidate) => (candidate.name ?? '') === portName)?.port;
    if (port !== undefined)
      for (const endpoint of slice.endpoints) all.push({ ip: endpoint.addresses[0], port, endpoint });
  }
  all.sort((a, b) => (a.ip < b.ip ? -1 : a.ip > b.ip ? 1 : a.port - b.port));
  return {
    endpoints: usable(all, { nodeName, zone }),
    local: usable(all.filter(({ endpoint }) => endpoint.nodeName === nodeName)),
  };
}

type Place = { readonly nodeName: string; readonly zone: string | undefined };

/** Hints count only if every ready endpoint has one. Source: kubernetes v1.34 pkg/proxy/topology.go. */
function nearby(ready: readonly Candidate[], { nodeName, zone }: Place): readonly Candidate[] {
  const hintedFor = (place: string | undefined, hintsOf: typeof nodeHints): readonly Candidate[] =>
    ready.every(({ endpoint }) => hintsOf(endpoint).length > 0)
      ? ready.filter(({ endpoint }) => hintsOf(endpoint).some(({ name }) => name === place))
      : [];
  const onNode = hintedFor(nodeName, nodeHints);
  return onNode.length > 0 ? onNode : hintedFor(zone, ({ hints }) => hints?.forZones ?? []);
}

/**
 * Returns the ready endpoints, narrowed to this node or else this zone by their hints. If none is ready, returns the
 * terminating endpoints that are still serving.
 */
function usable(all: readonly Candidate[], place?: Place): Address[] {
  const ready = all.filter(({ endpoint: { conditions } }) => conditions?.ready !== false);
  const near = place ? nearby(ready, place) : [];
  const chosen =
    near.length > 0
      ? near
      : ready.length > 0
        ? ready
        : all.filter(({ endpoint: { conditions } }) => conditions?.serving && conditions.terminating);
  return chosen.map(({ ip, port }) => ({ ip, port }));
}

/** How many endpoints of a slice are ready. Counted once per slice object, which all nodes share. */
export const readyEndpoints = memoized(
  (slice: Typed<EndpointSlice>): number =>
    slice.endpoints.filter(({ conditions }) => conditions?.ready !== false).length,
);

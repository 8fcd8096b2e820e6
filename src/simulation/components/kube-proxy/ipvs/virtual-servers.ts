import { getOrInsert } from '../../../../protocol/collections.ts';
import { ipv4Number } from '../../../apimachinery/cidr.ts';
import type { Flow, PacketVerdict } from '../../../linux/index.ts';
import type { Services } from '../backend.ts';
import type { Address, ServicePort } from '../service-ports.ts';
import type { SchedulerName } from './schedulers.ts';
import { type RealServer, VirtualServer } from './virtual-server.ts';

/** A virtual server as `ipvsadm` shows it. */
export interface ListedServer extends Address {
  readonly protocol: string;
  readonly persistentSeconds: number;
  readonly servers: readonly RealServer[];
}

/** A Service port at one of its addresses: the cluster IP, or the node's IP for a node port. */
interface ServiceAddress extends Address {
  readonly isLocal: boolean;
}

/** IPVS as kube-proxy sets it up. Source: kubernetes v1.32 pkg/proxy/ipvs/proxier.go, syncProxyRules and syncEndpoint. */
export class VirtualServers {
  private readonly states = new Map<string, VirtualServer>();
  private readonly services: Services;
  readonly scheduler: SchedulerName;

  constructor(services: Services, scheduler: SchedulerName) {
    this.services = services;
    this.scheduler = scheduler;
    services.onDelete = (ports) => {
      for (const port of ports)
        for (const place of placesOf(port, services.place.nodeIP)) this.states.delete(keyOf(port, place));
    };
  }

  translate(flow: Flow): PacketVerdict {
    const found = this.services.find(flow);
    if (found === undefined) return undefined;
    // The cluster IP is local, on kube-ipvs0, and KUBE-IPVS-FILTER rejects ports that the Service doesn't have.
    if (found === 'other') return 'reject';
    const { port, atNode } = found;
    const [atCluster, onNode] = placesOf(port, this.services.place.nodeIP);
    const place = atNode ? onNode! : atCluster!;
    // The packet would arrive, but the reply would come from an address that the client never contacted.
    if (place.isLocal && port.local.length === 0 && port.endpoints.length > 0 && flow.forwarded) return 'drop';
    const nowUs = this.services.nowUs();
    const chosen = this.stateOf(port, place).choose(endpointsFor(port, place), flow, nowUs, (servers, pick) =>
      this.services.affinity.choose(port, `${place.ip} ${flow.source}`, nowUs, servers, pick),
    );
    return typeof chosen === 'object' && atNode && !place.isLocal ? { ...chosen, masquerade: true } : chosen;
  }

  /** In the order of `ipvsadm`: by protocol, address and port. */
  list(ports: readonly ServicePort[]): ListedServer[] {
    const nowUs = this.services.nowUs();
    const all = ports.flatMap((port) =>
      placesOf(port, this.services.place.nodeIP).map((place): ListedServer => ({
        ip: place.ip,
        port: place.port,
        protocol: port.protocol,
        persistentSeconds: port.sessionAffinitySeconds,
        servers: this.stateOf(port, place).servers(endpointsFor(port, place), nowUs),
      })),
    );
    return all.sort(
      (a, b) =>
        Number(a.protocol !== 'tcp') - Number(b.protocol !== 'tcp') ||
        ipv4Number(a.ip) - ipv4Number(b.ip) ||
        a.port - b.port,
    );
  }

  private stateOf(port: ServicePort, place: Address): VirtualServer {
    return getOrInsert(this.states, keyOf(port, place), () => new VirtualServer(port.protocol, this.scheduler));
  }
}

const keyOf = ({ protocol }: ServicePort, { ip, port }: Address): string => `${protocol} ${ip}:${port}`;

function placesOf(port: ServicePort, nodeIP: string): ServiceAddress[] {
  const cluster: ServiceAddress = { ip: port.clusterIP, port: port.port, isLocal: port.internalPolicy === 'Local' };
  return port.nodePort === 0
    ? [cluster]
    : [cluster, { ip: nodeIP, port: port.nodePort, isLocal: port.externalPolicy === 'Local' }];
}

/**
 * With the Local policy, returns this node's endpoints. If it has none, returns all so that its own pods can connect.
 */
const endpointsFor = ({ local, endpoints }: ServicePort, { isLocal }: ServiceAddress): readonly Address[] =>
  isLocal && local.length > 0 ? local : endpoints;

import { getOrInsert } from '../../../protocol/collections.ts';
import type { Flow, Tables, TableTool, Translate } from '../../linux/index.ts';
import { Affinity } from './affinity.ts';
import { type ProxyNode, portsOf, type ServicePort, type SyncedService } from './service-ports.ts';

/**
 * One proxy mode's implementation of Services: the rules as text, and their effect on packets. Source: kubernetes v1.32
 * pkg/proxy/types.go, Provider.
 */
export interface Backend {
  readonly tables: Tables;
  readonly translate: Translate;
  /** `print` returns what `tool` would show for only the given ports. */
  readonly tool: TableTool;
  readonly print: (ports: readonly ServicePort[]) => string;
  /** Estimates the number of rules for the given total ports and endpoints. */
  readonly count: (ports: number, endpoints: number) => number;
}

/** An entry point of a Service: its cluster IP or one of its node ports. */
type Entrance = string | number;

const entrancesOf = ({ service: { spec } }: SyncedService): Entrance[] => [
  spec!.clusterIP ?? '',
  ...(spec!.ports ?? []).flatMap(({ nodePort }) => nodePort ?? []),
];

/** The Services as of the last sync, with their ports as seen from this node. Packet lookup takes constant time. */
export class Services {
  readonly place: ProxyNode;
  readonly nowUs: () => number;
  readonly affinity = new Affinity();
  /** Called with the ports of a Service that is deleted. */
  onDelete: ((ports: readonly ServicePort[]) => void) | undefined;
  private readonly byKey = new Map<string, SyncedService>();
  /** Both are created on the first packet, because most nodes in a large cluster never see one. */
  private byEntrance: Map<Entrance, SyncedService> | undefined;
  private knownPorts: WeakMap<SyncedService, readonly ServicePort[]> | undefined;

  constructor(place: ProxyNode, nowUs: () => number) {
    this.place = place;
    this.nowUs = nowUs;
  }

  /** By `namespace/name`. */
  get synced(): ReadonlyMap<string, SyncedService> {
    return this.byKey;
  }

  get ports(): ServicePort[] {
    return [...this.byKey.values()].flatMap((synced) => portsOf(synced, this.place));
  }

  /** Sets the state of `namespace/name`. Undefined deletes it. */
  set(key: string, synced: SyncedService | undefined): void {
    const { byKey, byEntrance } = this;
    const before = byKey.get(key);
    if (synced) byKey.set(key, synced);
    else byKey.delete(key);
    this.affinity.prune(key, () => (synced ? portsOf(synced, this.place) : []));
    if (before && !synced) this.onDelete?.(portsOf(before, this.place));
    if (!byEntrance) return;
    // Another Service may already have taken over an address or port in the same sync.
    if (before)
      for (const entrance of entrancesOf(before)) if (byEntrance.get(entrance) === before) byEntrance.delete(entrance);
    if (synced) for (const entrance of entrancesOf(synced)) byEntrance.set(entrance, synced);
  }

  /**
   * Finds the Service port for a connection, by cluster IP or node port. Returns `other` if the cluster IP has no such
   * port, or undefined if the destination isn't a Service.
   */
  find(flow: Flow): { readonly port: ServicePort; readonly atNode: boolean } | 'other' | undefined {
    const atNode = flow.local && (flow.loopback !== true || this.place.localhostNodePorts === true);
    const ports = this.portsAt(atNode ? flow.port : flow.ip);
    const port = ports?.find(
      (candidate) =>
        candidate.protocol === flow.protocol && flow.port === (atNode ? candidate.nodePort : candidate.port),
    );
    if (port) return { port, atNode };
    return ports && !atNode ? 'other' : undefined;
  }

  private portsAt(entrance: Entrance): readonly ServicePort[] | undefined {
    this.byEntrance ??= new Map([...this.byKey.values()].flatMap((one) => entrancesOf(one).map((at) => [at, one])));
    const synced = this.byEntrance.get(entrance);
    if (!synced) return undefined;
    this.knownPorts ??= new WeakMap();
    return getOrInsert(this.knownPorts, synced, () => portsOf(synced, this.place));
  }
}

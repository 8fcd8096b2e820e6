import type { Flow, Tables, TableTool, Translate } from '../../linux/index.ts';
import { type ProxyNode, portsOf, type ServicePort, type SyncedService } from './service-ports.ts';

/** What a mode makes of the Services: rules to be read, and to be met by packets. Source: kubernetes v1.32 pkg/proxy/types.go, Provider. */
export interface Backend {
  readonly tables: Tables;
  readonly translate: Translate;
  /** What `tool` would show of some ports alone. */
  readonly tool: TableTool;
  readonly print: (ports: readonly ServicePort[]) => string;
  /** About how many rules so many ports with so many endpoints in all take. */
  readonly count: (ports: number, endpoints: number) => number;
}

/** Where a Service is reached: its address, and its ports on the nodes. */
type Entrance = string | number;

const entrancesOf = ({ service: { spec } }: SyncedService): Entrance[] => [
  spec!.clusterIP ?? '',
  ...(spec!.ports ?? []).flatMap(({ nodePort }) => nodePort ?? []),
];

/** The Services as of the last sync, with their ports as this node sees them. A packet costs the same among a thousand of them as among ten. */
export class Services {
  readonly place: ProxyNode;
  readonly nowUs: () => number;
  private readonly byKey = new Map<string, SyncedService>();
  /** Both are made for the first packet: most nodes of a large cluster never see one. */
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

  /** What `namespace/name` is from now on; undefined: it is gone. */
  set(key: string, synced: SyncedService | undefined): void {
    const { byKey, byEntrance } = this;
    const before = byKey.get(key);
    if (synced) byKey.set(key, synced);
    else byKey.delete(key);
    if (!byEntrance) return;
    // Within one sync another Service may have taken an entrance over already.
    if (before)
      for (const entrance of entrancesOf(before)) if (byEntrance.get(entrance) === before) byEntrance.delete(entrance);
    if (synced) for (const entrance of entrancesOf(synced)) byEntrance.set(entrance, synced);
  }

  /** The port that a connection is for: by the cluster's address or on the node; `other` when that address has no such port; undefined when it belongs to no Service. */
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
    let ports = this.knownPorts.get(synced);
    if (!ports) this.knownPorts.set(synced, (ports = portsOf(synced, this.place)));
    return ports;
  }
}

import { getOrInsert } from '../../../protocol/collections.ts';
import type { Address, ServicePort } from './service-ports.ts';

interface Recent extends Address {
  readonly portName: string;
  readonly seenUs: number;
}

const isAt = (one: Address) => (other: Address) => one.ip === other.ip && one.port === other.port;

/** The endpoint that each client last reached, for Services with ClientIP session affinity. */
export class Affinity {
  private readonly byService = new Map<string, Map<string, Recent>>();

  /** Returns the client's last endpoint if it's among `endpoints` and hasn't timed out, and otherwise calls `pick`. */
  choose<T extends Address>(port: ServicePort, client: string, nowUs: number, endpoints: readonly T[], pick: () => T) {
    const { portName, sessionAffinitySeconds } = port;
    if (sessionAffinitySeconds === 0) return pick();
    const clients = getOrInsert(this.byService, portName.split(':')[0], () => new Map<string, Recent>());
    const known = clients.get(`${portName} ${client}`);
    const isFresh = known !== undefined && nowUs - known.seenUs < sessionAffinitySeconds * 1_000_000;
    const chosen = (isFresh ? endpoints.find(isAt(known)) : undefined) ?? pick();
    clients.set(`${portName} ${client}`, { ip: chosen.ip, port: chosen.port, portName, seenUs: nowUs });
    return chosen;
  }

  /** Forgets the clients whose port, endpoint or affinity the Service `namespace/name` no longer has. */
  prune(key: string, portsNow: () => readonly ServicePort[]): void {
    const clients = this.byService.get(key);
    if (!clients) return;
    const ports = portsNow().filter(({ sessionAffinitySeconds }) => sessionAffinitySeconds > 0);
    for (const [client, known] of clients) {
      const port = ports.find(({ portName }) => portName === known.portName);
      if (!port?.endpoints.some(isAt(known)) && !port?.local.some(isAt(known))) clients.delete(client);
    }
    if (clients.size === 0) this.byService.delete(key);
  }
}

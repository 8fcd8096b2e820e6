import { ipv4Number } from '../../../apimachinery/cidr.ts';
import type { Flow, PacketVerdict } from '../../../linux/index.ts';
import type { Address } from '../service-ports.ts';
import { Connections } from './connections.ts';
import { type SchedulerName, schedulerOf } from './schedulers.ts';

export interface RealServer extends Address {
  /** `ip:port`. */
  readonly name: string;
  /** A server with weight 0 gets no new connections and is removed when its last one expires. */
  readonly weight: 0 | 1;
  readonly inactive: number;
}

/** The kernel's state for one virtual server: its last pick and its connections. */
export class VirtualServer {
  private readonly connections = new Map<string, Connections>();
  private last = '';
  private readonly protocol: string;
  private readonly scheduler: SchedulerName;

  constructor(protocol: string, scheduler: SchedulerName) {
    this.protocol = protocol;
    this.scheduler = scheduler;
  }

  /**
   * Returns the current endpoints plus former ones that still have connections, sorted by address. UDP has no graceful
   * termination.
   */
  servers(endpoints: readonly Address[], nowUs: number): RealServer[] {
    const inactive = (name: string): number => this.connections.get(name)?.inactive(nowUs) ?? 0;
    const current = endpoints.map(({ ip, port }): RealServer => ({
      ip,
      port,
      name: `${ip}:${port}`,
      weight: 1,
      inactive: inactive(`${ip}:${port}`),
    }));
    const gone: RealServer[] = [];
    for (const name of this.connections.keys()) {
      if (current.some((server) => server.name === name)) continue;
      const [ip = '', port] = name.split(':');
      if (this.protocol === 'tcp' && inactive(name) > 0)
        gone.push({ ip, port: Number(port), name, weight: 0, inactive: inactive(name) });
      else this.connections.delete(name);
    }
    return [...current, ...gone].sort((a, b) => ipv4Number(a.ip) - ipv4Number(b.ip) || a.port - b.port);
  }

  /** Picks a real server. If none accepts connections, the kernel replies that the port is unreachable. */
  choose(
    endpoints: readonly Address[],
    { source, connections = 1 }: Flow,
    nowUs: number,
    persist: (servers: readonly RealServer[], pick: () => RealServer) => RealServer,
  ): PacketVerdict {
    const servers = this.servers(endpoints, nowUs).filter(({ weight }) => weight > 0);
    if (servers.length === 0) return 'reject';
    const server = persist(servers, () => schedulerOf(this.scheduler)(servers, this.last, source));
    this.last = server.name;
    const known = this.connections.get(server.name) ?? new Connections(this.protocol);
    this.connections.set(server.name, known);
    known.add(connections, nowUs);
    return { ip: server.ip, port: server.port };
  }
}

import type { Flow, PacketVerdict } from '../../linux/index.ts';
import type { Services } from './backend.ts';
import { type Address, externalEndpoints, internalEndpoints, type ServicePort } from './service-ports.ts';

interface Recent {
  readonly target: string;
  seenUs: number;
}

/**
 * Applies the effect of the iptables and nftables rules to a packet: port matching, endpoint selection and affinity.
 * Source: kubernetes v1.32 pkg/proxy/iptables/proxier.go and pkg/proxy/nftables/proxier.go, syncProxyRules, in effect.
 */
export class ServiceNat {
  private readonly recent = new Map<string, Recent>();
  private readonly services: Services;
  private readonly otherPorts: PacketVerdict;

  /** `otherPorts` is the verdict for connections to a port that the Service doesn't have. */
  constructor(services: Services, otherPorts: PacketVerdict) {
    this.services = services;
    this.otherPorts = otherPorts;
  }

  translate(flow: Flow, draw: (bound: number) => number): PacketVerdict {
    const found = this.services.find(flow);
    if (found === undefined) return undefined;
    if (found === 'other') return this.otherPorts;
    const { port, atNode } = found;
    // The external traffic policy applies only to traffic from outside this machine.
    const usable = !atNode ? internalEndpoints(port) : flow.forwarded ? externalEndpoints(port) : port.endpoints;
    if (usable.length > 0) {
      const { ip, port: at } = this.choose(port, usable, flow, draw);
      // With the Cluster policy, masquerade so that the reply returns through this node. The pod then sees the node's
      // IP.
      return atNode && port.externalPolicy === 'Cluster' ? { ip, port: at, masquerade: true } : { ip, port: at };
    }
    return port.endpoints.length > 0 ? 'drop' : 'reject';
  }

  private choose(
    { portName, sessionAffinitySeconds }: ServicePort,
    endpoints: readonly Address[],
    flow: Flow,
    draw: (bound: number) => number,
  ): Address {
    const nowUs = this.services.nowUs();
    const key = `${portName} ${flow.source}`;
    const known = sessionAffinitySeconds > 0 ? this.recent.get(key) : undefined;
    const fresh = known !== undefined && nowUs - known.seenUs < sessionAffinitySeconds * 1_000_000;
    const same = fresh ? endpoints.find(({ ip, port }) => known.target === `${ip}:${port}`) : undefined;
    const chosen = same ?? endpoints[draw(endpoints.length)];
    if (sessionAffinitySeconds > 0) this.recent.set(key, { target: `${chosen.ip}:${chosen.port}`, seenUs: nowUs });
    return chosen;
  }
}

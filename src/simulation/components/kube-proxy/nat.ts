import type { Flow, PacketVerdict } from '../../linux/index.ts';
import type { Services } from './backend.ts';
import { externalEndpoints, internalEndpoints } from './service-ports.ts';

/**
 * Applies the effect of the iptables and nftables rules to a packet: port matching, endpoint selection and affinity.
 * Source: kubernetes v1.32 pkg/proxy/iptables/proxier.go and pkg/proxy/nftables/proxier.go, syncProxyRules, in effect.
 */
export class ServiceNat {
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
      const { affinity, nowUs } = this.services;
      const { ip, port: at } = affinity.choose(port, flow.source, nowUs(), usable, () => usable[draw(usable.length)]);
      // With the Cluster policy, masquerade so that the reply returns through this node. The pod then sees the node's
      // IP.
      return atNode && port.externalPolicy === 'Cluster' ? { ip, port: at, masquerade: true } : { ip, port: at };
    }
    return port.endpoints.length > 0 ? 'drop' : 'reject';
  }
}

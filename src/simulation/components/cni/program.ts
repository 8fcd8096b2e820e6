import type { DetailsOf, InspectionOf } from '../../../protocol/insides/index.ts';
import type { CniInspection } from '../../../protocol/insides/cni.ts';
import { Client } from '../../client-go/index.ts';
import type { CniCall, CniError, CniResult } from '../../contracts/cni.ts';
import type { Actor, Process, Program } from '../../engine/index.ts';
import { kernelOf } from '../../linux/index.ts';
import { type HostLocal, hostLocalOf, rangeText } from './host-local.ts';
import { PolicyAgent, policyAgentOn } from './policy/agent.ts';

interface CniOptions {
  readonly nodeName: string;
  /** The API server to read NetworkPolicies from. If set, the plugin also enforces them. */
  readonly policyServer?: () => Actor;
}

/** How long creating the veth pair and its routes takes. */
const ATTACH_US = 12_000;
const DETACH_US = 6_000;
const AGENT = { user: 'system:serviceaccount:kube-system:network-policy', userAgent: 'network-policy' };

/**
 * Combines the `bridge` and `host-local` CNI plugins, plus the NetworkPolicy agent if `policyServer` is set. Serves
 * `cni`.
 */
export function cniProgram(options: CniOptions): Program {
  return function* (self: Actor): Process<void> {
    const plugin = new BridgePlugin(self, options);
    self.inspect = (): InspectionOf<'cni'> => plugin.inspect();
    self.details = (topic): DetailsOf<'cni'> | undefined => policyAgentOn(self.machine)?.reachOf(topic);
    self.serve('cni', (body) => plugin.answer(body as CniCall));
    const { policyServer } = options;
    if (policyServer) yield* new PolicyAgent(self, new Client(self, policyServer, AGENT)).run();
  };
}

class BridgePlugin {
  private readonly addresses: HostLocal;
  private subnet = '';
  private readonly self: Actor;
  private readonly nodeName: string;

  constructor(self: Actor, options: CniOptions) {
    this.self = self;
    this.addresses = hostLocalOf(self.machine);
    this.nodeName = options.nodeName;
    // No sandbox survives a reboot, so clear stale reservations as a real node does.
    if (kernelOf(self.engine, self.machine).namespaces.size === 0) this.addresses.clear();
  }

  inspect(): CniInspection {
    const agent = policyAgentOn(this.self.machine);
    return { subnet: this.subnet, addresses: this.addresses.used, ...(agent && { policies: agent.policies }) };
  }

  *answer(call: CniCall): Process<CniResult | CniError | null> {
    if (call.command === 'ADD') return yield* this.add(call);
    if (call.command === 'DEL') return yield* this.delete(call.sandboxId);
    return this.addresses.has(call.sandboxId) ? null : { code: 4, message: `container "${call.sandboxId}" not found` };
  }

  private *add({ sandboxId, subnet, pod }: Extract<CniCall, { command: 'ADD' }>): Process<CniResult | CniError> {
    if (subnet !== '') this.subnet = subnet;
    else if (this.subnet === '') this.subnet = fallbackSubnet(this.nodeName);
    const ip = this.addresses.allocate(sandboxId, this.subnet, this.self.engine.naming.way === 'asked');
    if (ip === undefined)
      return {
        code: 11,
        message: `failed to allocate for range 0: no IP addresses available in range set: ${rangeText(this.subnet)}`,
      };
    yield ATTACH_US;
    policyAgentOn(this.self.machine)?.bind(ip, pod);
    this.self.touch();
    return { ip, interface: 'eth0' };
  }

  private *delete(sandboxId: string): Process<null> {
    yield DETACH_US;
    this.addresses.release(sandboxId);
    this.self.touch();
    return null;
  }
}

/** Derives a pod CIDR from the number that ends the node's name, for clusters that don't allocate node CIDRs. */
function fallbackSubnet(nodeName: string): string {
  const digits = /(\d+)$/.exec(nodeName);
  const index = digits ? (Number(digits[1]) + 1) % 2048 : 0;
  return `10.${244 + (index >> 8)}.${index & 255}.0/24`;
}

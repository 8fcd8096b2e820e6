import {
  type Engine,
  invariant,
  isNetworkFailure,
  Machine,
  type NetworkFailure,
  type Process,
} from '../../engine/index.ts';
import { hostAddress, type Kernel, kernelOf, LINUX, methodOf, type Packet } from '../../linux/index.ts';

/** Addresses for documentation, RFC 5737. */
const PREFIX = '203.0.113.';
const ADDRESSES = 254;

/**
 * The provider's network between the Internet and its machines, which holds the load balancers. An outage of the
 * provider's API doesn't affect it.
 */
export class BalancerNetwork {
  readonly engine: Engine;
  private readonly machine = new Machine('cloud', 'outside');
  private readonly machineOf: (name: string) => Machine | undefined;

  constructor(engine: Engine, machineOf: (name: string) => Machine | undefined) {
    this.engine = engine;
    this.machineOf = machineOf;
  }

  get kernel(): Kernel {
    return kernelOf(this.engine, this.machine);
  }

  /** Returns an unused public address. `about` names its owner. */
  addressFor(about: string): string {
    const start = this.engine.naming.next('cloud/addresses', about)(ADDRESSES);
    const addresses = Array.from({ length: ADDRESSES }, (_, i) => `${PREFIX}${1 + ((start + i) % ADDRESSES)}`);
    const free = addresses.find((address) => !this.kernel.namespaces.at(address));
    invariant(free !== undefined, 'the quota of load balancers is smaller than their network');
    return free;
  }

  /** Sends a packet to a port of a machine. Returns the response, or undefined if there is none. */
  *send(
    node: string,
    packet: Packet,
    about: string,
    kind: 'heartbeat' | 'packet',
    timeoutUs: number,
  ): Process<unknown> {
    const { actor } = this.kernel;
    const target = this.machineOf(node)?.actors.find(({ component }) => component === LINUX);
    if (!target) {
      yield timeoutUs;
      return undefined;
    }
    const sent: Packet = { ...packet, ip: hostAddress(node), forwarded: true };
    const reply = yield* this.engine.network.call<object | NetworkFailure>(
      actor,
      target,
      'packet',
      methodOf(sent),
      sent,
      {
        kind,
        about,
        timeoutUs,
      },
    );
    return isNetworkFailure(reply) ? undefined : reply;
  }
}

import { fnv1a32 } from '../../../apimachinery/hash.ts';
import type { PacketAnswer } from '../../../contracts/programs.ts';
import { type Actor, isNetworkFailure, type Process } from '../../../engine/index.ts';
import { type Kernel, methodOf, type Packet } from '../../../linux/index.ts';
import type { Affinity } from '../affinity.ts';
import type { Address, ServicePort } from '../service-ports.ts';

/**
 * The timeouts of successive attempts to connect to a pod. Source: kubernetes v1.25 pkg/proxy/userspace/proxysocket.go.
 */
const DIAL_US = [250_000, 500_000, 1_000_000, 2_000_000];
/** Longer than any client's timeout. */
const SILENCE_US = 60_000_000;
/** The start of Linux's ephemeral port range. */
const FIRST_PORT = 32_768;
const PORTS = 28_232;
const REFUSED = Object.freeze({ outcome: 'refused' });
const TIMEOUT = Object.freeze({ outcome: 'timeout' });

/**
 * The port on which the process listens for one port of a Service.
 * Differs: in userspace mode, the proxy port is predictable. The real kube-proxy uses any free port.
 */
export const ownPort = ({ portName, protocol }: ServicePort): number =>
  FIRST_PORT + (fnv1a32(`${portName} ${protocol}`) % PORTS);

/**
 * Proxies connections through the process, with one from the client and one to a pod. If a pod doesn't respond, it
 * tries the next.
 */
export class Sockets {
  private readonly ports = new Map<number, ServicePort>();
  private readonly turns = new Map<string, number>();
  private readonly self: Actor;
  private readonly kernel: Kernel;
  private readonly affinity: Affinity;

  constructor(self: Actor, kernel: Kernel, affinity: Affinity) {
    this.affinity = affinity;
    this.self = self;
    this.kernel = kernel;
    self.serve('packet', (body) => this.accept(body as Packet));
  }

  /** Listens for a Service port with its current endpoints. Returns the proxy port. */
  open(port: ServicePort): number {
    const own = ownPort(port);
    this.ports.set(own, port);
    this.kernel.host.daemons.set(own, {
      // A frozen process keeps its socket open, so clients hang instead of being refused.
      isRunning: () => this.self.state !== 'stopped',
      answer: (packet) => this.climb(packet as Packet, port),
    });
    return own;
  }

  /** Passes a packet from the kernel to the process. */
  private *climb(packet: Packet, port: ServicePort): Process<unknown> {
    const { actor } = this.kernel;
    const reply = yield* actor.engine.network.call<unknown>(actor, this.self, 'packet', methodOf(packet), packet, {
      kind: 'packet',
      about: serviceOf(port),
      timeoutUs: SILENCE_US,
    });
    return isNetworkFailure(reply) ? TIMEOUT : reply;
  }

  private *accept(packet: Packet): Process<unknown> {
    const port = this.ports.get(packet.port);
    if (!port) return REFUSED;
    for (const timeoutUs of DIAL_US) {
      const pod = this.choose(port, packet);
      if (!pod) return REFUSED;
      const dialled =
        packet.protocol === 'UDP' ||
        (yield* this.send({ ...pod, protocol: 'TCP' }, port, timeoutUs)).outcome === 'open';
      if (!dialled) {
        this.affinity.prune(port.portName.split(':')[0], () => []);
        continue;
      }
      if (packet.trail) packet.trail.ip = pod.ip;
      return yield* this.send({ ...packet, ...pod }, port, SILENCE_US);
    }
    return REFUSED;
  }

  /**
   * Picks endpoints round robin, unless the client has session affinity. Source: kubernetes v1.25
   * pkg/proxy/userspace/roundrobin.go.
   */
  private choose(port: ServicePort, { source = '' }: Packet): Address | undefined {
    const { endpoints, portName } = port;
    if (endpoints.length === 0) return undefined;
    return this.affinity.choose(port, source, this.self.engine.nowUs, endpoints, () => {
      const turn = this.turns.get(portName) ?? 0;
      this.turns.set(portName, turn + 1);
      return endpoints[turn % endpoints.length];
    });
  }

  /** Connects from the node's own address, so pods never see the client's IP. */
  private *send(packet: Packet, port: ServicePort, timeoutUs: number): Process<PacketAnswer> {
    const { actor, host } = this.kernel;
    const sent: Packet = { ...packet, source: host.address, forwarded: true };
    const reply = yield* this.self.engine.network.call<PacketAnswer>(this.self, actor, 'packet', methodOf(sent), sent, {
      kind: 'packet',
      about: serviceOf(port),
      timeoutUs,
    });
    return isNetworkFailure(reply) ? (TIMEOUT as unknown as PacketAnswer) : reply;
  }
}

const serviceOf = ({ portName }: ServicePort): string => `services/${portName.split(':')[0]}`;

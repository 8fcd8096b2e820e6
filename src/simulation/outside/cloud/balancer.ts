import type { CloudInspection } from '../../../protocol/insides/cloud.ts';
import { isInCidr } from '../../apimachinery/cidr.ts';
import type { CloudBalancerSpec, CloudPort } from '../../contracts/cloud.ts';
import type { PacketAnswer } from '../../contracts/programs.ts';
import type { Process, Task } from '../../engine/index.ts';
import { hostAddress, type Packet } from '../../linux/index.ts';
import type { BalancerNetwork } from './network.ts';

/**
 * Checks run every 8 s with a 1 s timeout. Three failures mark a machine unhealthy, and one success marks it healthy.
 * Source: kubernetes/cloud-provider-gcp providers/gce/gce_healthchecks.go.
 */
const CHECK_EVERY_US = 8_000_000;
const CHECK_TIMEOUT_US = 1_000_000;
const FALL = 3;
/** Longer than any client's timeout. */
const SILENCE_US = 60_000_000;
const TIMEOUT = Object.freeze({ outcome: 'timeout' });

/**
 * A load balancer that forwards connections round-robin to a port on the healthy machines, or on all machines if none
 * is healthy. It preserves the client's address.
 */
export class Balancer {
  /** '' while the load balancer is being created. */
  address = '';
  readonly readyAtUs: number;
  private spec: CloudBalancerSpec;
  /** Consecutive failed checks by machine. A machine that hasn't been checked yet has no entry. */
  private readonly failures = new Map<string, number>();
  private checking: Task | undefined;
  private next = 0;
  private readonly network: BalancerNetwork;
  private readonly onChange: () => void;

  constructor(network: BalancerNetwork, spec: CloudBalancerSpec, readyAtUs: number, onChange: () => void) {
    this.network = network;
    this.spec = spec;
    this.readyAtUs = readyAtUs;
    this.onChange = onChange;
  }

  /** Starts the load balancer once it has been created. */
  begin(): void {
    if (this.checking) return;
    const { kernel } = this.network;
    this.address = this.network.addressFor(this.spec.service);
    kernel.namespaces.add(this.spec.name);
    kernel.namespaces.setAddress(this.spec.name, this.address);
    this.listen();
    this.checking = kernel.actor.spawn(this.check(), 0);
    this.onChange();
  }

  change(spec: CloudBalancerSpec): void {
    this.spec = spec;
    for (const node of this.failures.keys()) if (!spec.nodes.includes(node)) this.failures.delete(node);
    if (this.checking) this.listen();
    this.onChange();
  }

  setNodes(nodes: readonly string[]): void {
    this.change({ ...this.spec, nodes });
  }

  end(): void {
    this.checking?.cancel();
    this.network.kernel.namespaces.remove(this.spec.name);
  }

  inspect(): CloudInspection['list'][number] {
    const { service, nodes } = this.spec;
    const healthy = nodes.filter((node) => this.isHealthy(node));
    return {
      service,
      address: this.address,
      healthy,
      unhealthy: this.address === '' ? [] : nodes.filter((node) => !healthy.includes(node)),
    };
  }

  private listen(): void {
    const { daemons } = this.network.kernel.namespaces.get(this.spec.name)!;
    daemons.clear();
    for (const port of this.spec.ports)
      daemons.set(port.port, { isRunning: () => true, answer: (packet) => this.carry(packet as Packet, port) });
  }

  private *carry(packet: Packet, { nodePort }: CloudPort): Process<unknown> {
    const node = this.admits(packet.source ?? '') ? this.choose() : undefined;
    if (node === undefined) {
      yield SILENCE_US;
      return TIMEOUT;
    }
    if (packet.trail) {
      packet.trail.entered = node;
      // The cloud's network has no Service rules. The node's rules choose the pod.
      if (packet.trail.rule === 'none') delete packet.trail.rule;
      Object.assign(packet.trail.hops.at(-1) ?? {}, { chosen: `${hostAddress(node)}:${nodePort}` });
    }
    const about = `services/${this.spec.service}`;
    return (yield* this.network.send(node, { ...packet, port: nodePort }, about, 'packet', SILENCE_US)) ?? TIMEOUT;
  }

  private admits(source: string): boolean {
    const { sourceRanges } = this.spec;
    return sourceRanges.length === 0 || sourceRanges.some((range) => isInCidr(source, range));
  }

  private choose(): string | undefined {
    const { nodes } = this.spec;
    const healthy = nodes.filter((node) => this.isHealthy(node));
    const open = healthy.length > 0 ? healthy : nodes;
    return open[this.next++ % open.length];
  }

  private isHealthy(node: string): boolean {
    return (this.failures.get(node) ?? FALL) < FALL;
  }

  private *check(): Process<void> {
    const { actor } = this.network.kernel;
    for (;;) {
      for (const node of this.spec.nodes) actor.spawn(this.checkNode(node), 0);
      yield CHECK_EVERY_US;
    }
  }

  private *checkNode(node: string): Process<void> {
    const { service, healthCheck } = this.spec;
    const packet = { ip: '', port: healthCheck.port, protocol: 'HTTP', path: healthCheck.path };
    const about = `services/${service}`;
    const reply = (yield* this.network.send(node, packet, about, 'heartbeat', CHECK_TIMEOUT_US)) as
      PacketAnswer | undefined;
    if (!this.spec.nodes.includes(node)) return;
    const before = this.isHealthy(node);
    const isWell = reply?.outcome === 'open' && reply.http?.status === 200;
    // A machine that was never healthy starts at the failure threshold.
    this.failures.set(node, isWell ? 0 : (this.failures.get(node) ?? FALL) + 1);
    if (this.isHealthy(node) === before) return;
    this.network.kernel.actor.why(before ? 'cloud.unhealthy' : 'cloud.healthy', `services/${service}`, { node });
    this.onChange();
  }
}

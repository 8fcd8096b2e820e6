import type { Actor, Machine } from '../../engine/index.ts';
import { hostAddress, LINUX, runningKernel } from '../../linux/index.ts';
import type { TrafficTarget } from './stream.ts';

/** A point where requests enter the cluster. */
export interface Gate {
  readonly machine: Machine;
  /** The actor that receives the packets. */
  readonly kernel: Actor;
}

/** The source address of the health checks. No user has this address. */
const CHECKER = '198.51.100.0';
const CHECK_EVERY_US = 2_000_000;

/**
 * The router in front of the cluster. It has an equal-cost route through each machine and spreads connections evenly
 * over them. It drops a machine as soon as its link is down, and adds a newly booted one once its kube-proxy has
 * written rules. It can't detect requests that are lost to a dead pod.
 */
export class Router {
  private readonly self: Actor;
  private readonly machines: readonly Machine[];
  private readonly checks = new Map<Machine, { readonly atUs: number; readonly ready: boolean }>();

  /** `machines` are those through which requests can enter. More may be added later. */
  constructor(self: Actor, machines: readonly Machine[]) {
    this.self = self;
    this.machines = machines;
  }

  /**
   * Picks the entry point for a sender's `turn`-th connection. If no machine is ready, any reachable one is used.
   * Returns undefined if every link is down.
   */
  gateFor(turn: number, target: TrafficTarget): Gate | undefined {
    return this.find(turn, ({ machine }) => this.isReady(machine, target)) ?? this.find(turn, () => true);
  }

  private find(turn: number, serves: (gate: Gate) => boolean): Gate | undefined {
    const { length } = this.machines;
    const round = Math.floor(turn / length);
    // Each round starts one machine further, so that no machine always gets the same turns. The fallback for a machine
    // that is down also changes with each round.
    const start = turn + round;
    const next = start + 1 + (length > 1 ? round % (length - 1) : 0);
    for (let tried = 0; tried <= length; tried++) {
      const gate = this.gateAt((tried === 0 ? start : next + tried - 1) % length);
      if (gate && serves(gate)) return gate;
    }
    return undefined;
  }

  private gateAt(index: number): Gate | undefined {
    const machine = this.machines[index];
    if (!machine?.powered) return undefined;
    // A machine has no kernel actor while it boots.
    const kernel = machine.actors.find(({ component }) => component === LINUX);
    return kernel?.alive && !this.self.engine.network.isCut(this.self, kernel) ? { machine, kernel } : undefined;
  }

  private isReady(machine: Machine, target: TrafficTarget): boolean {
    const { nowUs } = this.self.engine;
    let check = this.checks.get(machine);
    if (!check || nowUs - check.atUs >= CHECK_EVERY_US)
      this.checks.set(machine, (check = { atUs: nowUs, ready: hasRules(machine, target) }));
    return check.ready;
  }
}

/**
 * Emulates a load balancer's check of a node's health check port: whether kube-proxy has written rules and, with
 * externalTrafficPolicy Local, whether the node has pods of the Service.
 */
function hasRules(machine: Machine, { clusterIP, nodePort, port, localOnly }: TrafficTarget): boolean {
  const atNode = nodePort > 0;
  const flow = {
    ip: atNode ? hostAddress(machine.name) : clusterIP,
    port: atNode ? nodePort : port,
    protocol: 'tcp',
    source: CHECKER,
    local: atNode,
    forwarded: true,
    connections: 0,
  } as const;
  const verdict = runningKernel(machine)?.netfilter.translate(flow, () => 0);
  return localOnly ? typeof verdict === 'object' : verdict !== undefined;
}

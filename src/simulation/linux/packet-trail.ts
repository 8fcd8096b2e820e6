import type { FollowedRequest, PacketHop, PacketRefusal, ServiceRules } from '../../protocol/insides/packets.ts';
import type { Actor, Process, Task } from '../engine/index.ts';
import type { PacketVerdict } from './netfilter.ts';
import type { Packet } from './routing.ts';

type Written<T> = { -readonly [Key in keyof T]: T[Key] };

/**
 * A connection's path and outcome, like the kernel's packet tracing. It's only for observers, and no machine reads it.
 */
export interface PacketTrail {
  /**
   * The rules' result on the machine where the packet entered. `none` means that no rule matched. Absent if it never
   * got that far.
   */
  rule?: 'chosen' | 'none' | 'reject' | 'drop';
  /** The machine that a load balancer chose, if any. */
  entered?: string;
  /** The address that the rules chose. */
  ip?: string;
  /** True if a NetworkPolicy blocked it. */
  stopped?: true;
  /** The recorded request that it belongs to. */
  request?: FollowedRequest;
  /** The machines that it passed through, in order. */
  readonly hops: PacketHop[];
}

const MOST_ONWARD = 3;

/** Records a request under the packet that `task` is responding to. Returns false if there is none. */
export function addOnward(task: Task | null, request: FollowedRequest): boolean {
  const hop = task?.serving as Written<PacketHop> | undefined;
  if (!hop) return false;
  const { onward = [] } = hop;
  // The last one is kept, because a server stops at the call that fails.
  hop.onward = [...onward.slice(0, MOST_ONWARD - 1), request];
  return true;
}

/** One machine's part of a trail, written while the packet is there. */
export class HopWriter {
  private readonly hop: Written<PacketHop>;
  private readonly trail: PacketTrail;

  /** `sender` is the actor that sent the packet over the network, or undefined if it starts on this machine. */
  constructor(trail: PacketTrail, { ip, port, source = '' }: Packet, kernel: Actor, sender: Actor | undefined) {
    const { engine, machine } = kernel;
    const { span, nowUs } = engine;
    const message = sender && engine.trace.get(span);
    const from = sender?.id ?? '';
    const sentUs = message && 'from' in message ? message.sentUs : nowUs;
    this.trail = trail;
    this.hop = { machine: machine.name, from, span, sentUs, atUs: nowUs, source, asked: `${ip}:${port}` };
    trail.hops.push(this.hop);
  }

  /** Records the result of the machine's rules. */
  judged(verdict: PacketVerdict, rules: ServiceRules | undefined): void {
    const { trail, hop } = this;
    const chosen = typeof verdict === 'object' ? verdict : undefined;
    if (trail.rule === undefined) {
      trail.rule = chosen ? 'chosen' : ((verdict as 'reject' | 'drop' | undefined) ?? 'none');
      if (chosen) trail.ip = chosen.ip;
    }
    if (verdict !== undefined) hop.rule = chosen ? 'chosen' : (verdict as 'reject' | 'drop');
    if (chosen) hop.chosen = `${chosen.ip}:${chosen.port}`;
    if (rules) hop.rules = rules;
    if (chosen?.masquerade) hop.masquerade = true;
  }

  stopped(refusal: PacketRefusal | undefined): void {
    this.trail.stopped = true;
    if (refusal) this.hop.stopped = refusal;
  }

  allowed(policies: readonly PacketRefusal[]): void {
    if (policies.length > 0) this.hop.allowed = policies;
  }

  /** Runs the server's response in `task`, so that the requests that it makes are recorded under this hop. */
  *serve(task: Task | null, response: Process<unknown>): Process<unknown> {
    if (!task) return yield* response;
    const outer = task.serving;
    task.serving = this.hop;
    const reply = yield* response;
    task.serving = outer;
    return reply;
  }

  /** Records that the network between machines has no route to the destination. */
  unrouted(): void {
    this.hop.isUnrouted = true;
  }

  done(nowUs: number): void {
    this.hop.doneUs = nowUs;
  }
}

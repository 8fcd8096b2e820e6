import { type Engine, isMessage, type MarkSpan, type MessageSpan, type SpanId } from '../../engine/index.ts';

const END_USERS = 'users/traffic';
/** The kubelet's periodic calls to the container runtime: usage statistics and exec probes. */
const PERIODIC_CALLS: ReadonlySet<string> = new Set(['ListContainerStats', 'ExecSync']);
/** Reasons that a program gives for each of its requests. */
const REQUEST_REASONS: ReadonlySet<string> = new Set(['dns.unanswered', 'internet.stood-in']);
const READ = /^(get |list |etcd (Range|Status)$)/;
const EVENT = /^(\/registry\/)?events\//;
/** Enough for a few requests with their DNS lookups. The rest of a loop is background traffic. */
const MESSAGES_PER_COMMAND = 64;
/** How many causes are searched for the command behind a packet. */
const MAX_CAUSES = 256;
/**
 * The trace doesn't link a line typed into `kubectl exec -it` to its requests, so those that start this soon after it
 * count as its own.
 */
const TYPED_US = 20_000;

const isAtUsers = (actor: string): boolean => actor.startsWith('users/');
const isPacketOrRead = ({ kind, method }: MessageSpan): boolean =>
  kind === 'packet' || (kind !== 'heartbeat' && READ.test(method));

/**
 * Separates the messages that a viewer would follow from background traffic: heartbeats, API discovery, probes,
 * statistics and Events. Packets and API reads are background traffic too, unless the user's command made them.
 */
export class Relevance {
  private readonly engine: Engine;
  private readonly requested = new WeakSet<MessageSpan>();
  /** The latest command: its index in the log, its time, its first span, and the packets and reads that it has made. */
  private command = { index: -1, atUs: -Infinity, firstSpan: Infinity, requested: new Set<SpanId>() };
  /** Whether that command can have packets that the trace doesn't link to it: it is input, or has sent one. */
  private mayHavePackets = false;

  constructor(engine: Engine) {
    this.engine = engine;
  }

  /** `isInput`: whether the command is input to a running program. */
  onCommand(index: number, isInput = false): void {
    this.mayHavePackets = isInput;
    this.command = { index, atUs: this.engine.nowUs, firstSpan: this.engine.trace.next, requested: new Set() };
  }

  /** Call this while a message is being sent, before `matters`. */
  onMessage(message: MessageSpan): void {
    const { requested } = this.command;
    if (requested.size >= MESSAGES_PER_COMMAND || !isPacketOrRead(message)) return;
    const { id, kind, from, cause } = message;
    if (!(kind === 'packet' ? this.isRequestedPacket(message) : isAtUsers(from) || requested.has(cause))) return;
    this.mayHavePackets ||= kind === 'packet';
    requested.add(id);
    this.requested.add(message);
  }

  matters(message: MessageSpan): boolean {
    const { kind, method, about } = message;
    if (kind === 'heartbeat' || method.startsWith('GET /api')) return false;
    if (kind === 'cri') return !PERIODIC_CALLS.has(method);
    return isPacketOrRead(message) ? this.requested.has(message) : !EVENT.test(about);
  }

  reasonMatters({ method }: MarkSpan): boolean {
    return !REQUEST_REASONS.has(method);
  }

  private isRequestedPacket({ from, method, cause, sentUs }: MessageSpan): boolean {
    if (from === END_USERS || method.startsWith('probe ')) return false;
    const { index, atUs, firstSpan, requested } = this.command;
    const { task, trace } = this.engine;
    if (task?.origin?.commands.includes(index)) return true;
    // The next hop of a request that was already on its way.
    const previous = trace.get(cause);
    if (previous?.kind === 'packet' && previous.receivedUs >= atUs) return requested.has(cause);
    // A program in a pod isn't a task of the terminal, but its causes lead back to kubectl.
    for (let id = cause, steps = 0; id >= firstSpan && steps < MAX_CAUSES; steps++) {
      const span = trace.get(id);
      if (!span) break;
      if (span.kind === 'packet') return requested.has(id);
      if (isMessage(span) && isAtUsers(span.from)) return true;
      id = span.cause;
    }
    return this.mayHavePackets && sentUs - atUs < TYPED_US;
  }
}

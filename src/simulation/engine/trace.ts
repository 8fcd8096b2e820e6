import { SpanRing } from './span-ring.ts';

/** Identifies a span. 0 means "no cause": the beginning of a chain. Grows by one per span. */
export type SpanId = number;

/** The kinds of message between actors. `heartbeat` is a request or response that only reports liveness. */
export type MessageKind = 'request' | 'response' | 'watch' | 'heartbeat' | 'raft' | 'cri' | 'packet';

/** The kinds of span that aren't messages: state changes and explanations. */
export type MarkKind = 'command' | 'commit' | 'why' | 'fault';

/** How a message ended. `held` waits behind a cut link; `lost` never arrives. */
export type MessageFate = 'flying' | 'delivered' | 'held' | 'lost';

/**
 * One message on the wire. Immutable but for `receivedUs` and `fate`.
 *
 * A class, because V8 allocates an object literal in the old generation once most of its objects have survived a
 * collection. Messages do while a cluster starts, so millions of later ones would wait for a full collection.
 */
export class MessageSpan {
  readonly id: SpanId;
  /** The span that caused this one, 0 for none. */
  readonly cause: SpanId;
  readonly kind: MessageKind;
  /** Actor ids, such as `control-plane/kube-apiserver`. */
  readonly from: string;
  readonly to: string;
  /** The operation, such as `create pods`, `etcd Txn`, `RunPodSandbox` or `MODIFIED pods`. */
  readonly method: string;
  /** The object it is about: `pods/default/web-x`, or empty. */
  readonly about: string;
  readonly sentUs: number;
  receivedUs: number;
  fate: MessageFate = 'flying';

  constructor(
    id: SpanId,
    cause: SpanId,
    kind: MessageKind,
    from: string,
    to: string,
    method: string,
    about: string,
    sentUs: number,
    receivedUs: number,
  ) {
    this.id = id;
    this.cause = cause;
    this.kind = kind;
    this.from = from;
    this.to = to;
    this.method = method;
    this.about = about;
    this.sentUs = sentUs;
    this.receivedUs = receivedUs;
  }
}

/** The printable parameters of an explanation. Translated texts refer to them by name. */
export type WhyParams = Readonly<Record<string, string | number | boolean>>;

/** An instantaneous span in one actor: a commit, an explanation, a command or a fault. */
export interface MarkSpan {
  readonly id: SpanId;
  readonly cause: SpanId;
  readonly kind: MarkKind;
  readonly actor: string;
  /** For `why`: the message key; for `commit`: `put` or `delete`; for `command` and `fault`: its type. */
  readonly method: string;
  readonly about: string;
  readonly atUs: number;
  readonly params: WhyParams;
}

export type Span = MessageSpan | MarkSpan;

export const isMessage = (span: Span): span is MessageSpan => 'from' in span;

const NO_PARAMS: WhyParams = Object.freeze({});

/**
 * Records all messages and marks as a tree of causes. It keeps the last `capacity` spans, and `dropped` counts the
 * older ones. A replay restores them.
 */
export class Trace {
  private readonly ring: SpanRing;
  private hashState = 0x811c9dc5;
  /** Called for every new span, in order. Observers must not touch the simulation. */
  onSpan: ((span: Span) => void) | undefined;

  constructor(capacity: number) {
    this.ring = new SpanRing(capacity);
  }

  /** The id that the next span will get. */
  get next(): SpanId {
    return this.ring.newest + 1;
  }

  /** The number of old spans that were discarded. */
  get dropped(): number {
    return Math.max(0, this.ring.newest - this.ring.capacity);
  }

  /** A 32-bit digest over time, ends and method of every message and every mark so far. */
  get hash(): string {
    return (this.hashState >>> 0).toString(16).padStart(8, '0');
  }

  /** Records a message. `receivedUs` is when it will arrive if nothing happens to the link. */
  message(
    cause: SpanId,
    kind: MessageKind,
    from: string,
    to: string,
    method: string,
    about: string,
    sentUs: number,
    receivedUs: number,
  ): MessageSpan {
    const id = this.ring.put(cause, kind, from, to, method, about, sentUs, receivedUs);
    const span = new MessageSpan(id, cause, kind, from, to, method, about, sentUs, receivedUs);
    this.mix(sentUs, from, method);
    this.mix(receivedUs, to, about);
    this.onSpan?.(span);
    return span;
  }

  /** Records a message's outcome. */
  settle(span: MessageSpan, fate: MessageFate, receivedUs: number): void {
    span.fate = fate;
    span.receivedUs = receivedUs;
    this.ring.settle(span.id, fate, receivedUs);
  }

  mark(
    cause: SpanId,
    kind: MarkKind,
    actor: string,
    method: string,
    about: string,
    atUs: number,
    params: WhyParams = NO_PARAMS,
  ): MarkSpan {
    const id = this.ring.put(cause, kind, actor, params, method, about, atUs, atUs);
    const span: MarkSpan = { id, cause, kind, actor, method, about, atUs, params };
    this.mix(atUs, actor, method);
    this.onSpan?.(span);
    return span;
  }

  /** Returns a span's current state, or undefined if it doesn't exist or was discarded. */
  get(id: SpanId): Span | undefined {
    return this.ring.get(id);
  }

  /** Like `get(id)?.kind`, but without building the span. */
  kindOf(id: SpanId): MessageKind | MarkKind | undefined {
    return this.ring.kindOf(id);
  }

  /** The chain from a span back to its first cause, newest first. Ends early where spans were forgotten. */
  chain(id: SpanId): Span[] {
    const chain: Span[] = [];
    for (let span = this.get(id); span; span = this.get(span.cause)) chain.push(span);
    return chain;
  }

  /** The spans with id in [from, to), oldest first, without those that were forgotten. */
  range(from: SpanId, to: SpanId): Span[] {
    const spans: Span[] = [];
    const first = Math.max(from, this.dropped + 1);
    for (let id = first; id < to && id <= this.ring.newest; id++) spans.push(this.ring.get(id)!);
    return spans;
  }

  /** Returns the retained spans about any of these keys, oldest first. */
  about(keys: ReadonlySet<string>): Span[] {
    return this.ring.about(keys).map((id) => this.ring.get(id)!);
  }

  private mix(number: number, one: string, two: string): void {
    // The bitwise operator takes the time modulo 2³².
    let hash = Math.imul(this.hashState ^ number, 0x01000193);
    hash = Math.imul(hash ^ one.length ^ (one.charCodeAt(one.length - 1) << 8), 0x85ebca6b);
    hash = Math.imul(hash ^ two.length ^ (two.charCodeAt(two.length - 1) << 8) ^ (hash >>> 15), 0xc2b2ae35);
    this.hashState = hash ^ (hash >>> 13);
  }
}

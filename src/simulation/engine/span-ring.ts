import type { MarkKind, MessageFate, MessageKind, Span, SpanId, WhyParams } from './trace.ts';

const FIRST_SIZE = 4_096;

/**
 * Stores the last `capacity` spans in columns. As objects, they would survive into the old generation, and copying them
 * would be a fifth of the garbage collector's work in a large cluster. Span objects are rebuilt on demand.
 */
export class SpanRing {
  readonly capacity: number;
  /** Id of the newest span, 0 for none. */
  newest: SpanId = 0;
  private causes: Float64Array;
  /** When a message was sent, or a mark made. */
  private starts: Float64Array;
  private ends: Float64Array;
  private readonly kinds: (MessageKind | MarkKind)[] = [];
  private readonly fates: MessageFate[] = [];
  private readonly from: string[] = [];
  /** A message's receiver, or a mark's parameters. */
  private readonly to: (string | WhyParams)[] = [];
  private readonly methods: string[] = [];
  private readonly abouts: string[] = [];

  constructor(capacity: number) {
    this.capacity = capacity;
    const size = Math.min(capacity, FIRST_SIZE);
    this.causes = new Float64Array(size);
    this.starts = new Float64Array(size);
    this.ends = new Float64Array(size);
  }

  /** Adds a span and returns its ID. */
  put(
    cause: SpanId,
    kind: MessageKind | MarkKind,
    from: string,
    to: string | WhyParams,
    method: string,
    about: string,
    startUs: number,
    endUs: number,
  ): SpanId {
    const id = ++this.newest;
    const at = id % this.capacity;
    if (at >= this.causes.length) this.grow();
    this.causes[at] = cause;
    this.starts[at] = startUs;
    this.ends[at] = endUs;
    this.kinds[at] = kind;
    this.fates[at] = 'flying';
    this.from[at] = from;
    this.to[at] = to;
    this.methods[at] = method;
    this.abouts[at] = about;
    return id;
  }

  has(id: SpanId): boolean {
    return id > 0 && id <= this.newest && id > this.newest - this.capacity;
  }

  /** Records a message's outcome, if its span is still stored. */
  settle(id: SpanId, fate: MessageFate, receivedUs: number): void {
    if (!this.has(id)) return;
    const at = id % this.capacity;
    this.fates[at] = fate;
    this.ends[at] = receivedUs;
  }

  kindOf(id: SpanId): MessageKind | MarkKind | undefined {
    return this.has(id) ? this.kinds[id % this.capacity] : undefined;
  }

  get(id: SpanId): Span | undefined {
    if (!this.has(id)) return undefined;
    const at = id % this.capacity;
    const to = this.to[at];
    const [cause, method, about] = [this.causes[at], this.methods[at], this.abouts[at]];
    if (typeof to !== 'string')
      return {
        id,
        cause,
        kind: this.kinds[at] as MarkKind,
        actor: this.from[at],
        method,
        about,
        atUs: this.starts[at],
        params: to,
      };
    return {
      id,
      cause,
      kind: this.kinds[at] as MessageKind,
      from: this.from[at],
      to,
      method,
      about,
      sentUs: this.starts[at],
      receivedUs: this.ends[at],
      fate: this.fates[at],
    };
  }

  /** Ids of the spans that are about one of these, oldest first. */
  about(keys: ReadonlySet<string>): SpanId[] {
    const found: SpanId[] = [];
    for (let id = Math.max(1, this.newest - this.capacity + 1); id <= this.newest; id++)
      if (keys.has(this.abouts[id % this.capacity]!)) found.push(id);
    return found;
  }

  /** Doubles the columns until the ring first fills. A small cluster never needs the full capacity. */
  private grow(): void {
    const size = Math.min(this.capacity, 2 * this.causes.length);
    const [causes, starts, ends] = [this.causes, this.starts, this.ends].map((old) => {
      const column = new Float64Array(size);
      column.set(old);
      return column;
    });
    [this.causes, this.starts, this.ends] = [causes, starts, ends];
  }
}

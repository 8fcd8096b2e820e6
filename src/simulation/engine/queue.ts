/** Anything the event queue can run. A runnable is called once per entry, at the entry's instant. */
export interface Runnable {
  run(): void;
}

/** One entry of the queue. `target` becomes null when the entry is canceled. */
export interface QueueEntry {
  readonly atUs: number;
  readonly seq: number;
  target: Runnable | null;
}

/** The heap's branching factor. Four gives fewer levels than two, and the children's times are adjacent in memory. */
const ARITY = 4;

/**
 * Orders events by time and then by insertion order, which makes runs deterministic. Future events are in a heap.
 * Events for the current instant, nearly half of all, run after everything already queued for it, so they use a FIFO
 * list and need no sorting.
 */
export class EventQueue {
  private readonly heap: QueueEntry[] = [];
  /** Parallel arrays of the heap's times and sequence numbers, so that comparisons don't read the scattered entries. */
  private times = new Float64Array(1_024);
  private seqs = new Float64Array(1_024);
  /** The FIFO list. It's overwritten in place, because shrinking an array reallocates it. */
  private readonly line: QueueEntry[] = [];
  private head = 0;
  private tail = 0;
  /** The instant that is being run. */
  private presentUs = -1;
  private nextSeq = 0;

  get size(): number {
    return this.heap.length + this.tail - this.head;
  }

  push(atUs: number, target: Runnable): QueueEntry {
    const entry: QueueEntry = { atUs, seq: this.nextSeq++, target };
    if (atUs === this.presentUs && (this.head === this.tail || this.line[this.head].atUs === atUs))
      this.line[this.tail++] = entry;
    else this.siftUp(entry);
    return entry;
  }

  peek(): QueueEntry | undefined {
    // Canceled entries are removed lazily, when they reach the front.
    let next = this.next();
    while (next !== undefined && next.target === null) {
      this.pop();
      next = this.next();
    }
    return next;
  }

  pop(): QueueEntry | undefined {
    const next = this.next();
    if (next === undefined) return undefined;
    this.presentUs = next.atUs;
    if (next === this.heap[0]) this.takeTop();
    else if (++this.head === this.tail) this.head = this.tail = 0;
    return next;
  }

  /** The pending entries in no particular order, for inspection only. */
  entries(): readonly QueueEntry[] {
    return [...this.heap, ...this.line.slice(this.head, this.tail)];
  }

  private next(): QueueEntry | undefined {
    const { heap, line, head } = this;
    if (head === this.tail) return heap[0];
    const waiting = line[head];
    if (
      heap.length === 0 ||
      this.times[0] > waiting.atUs ||
      (this.times[0] === waiting.atUs && this.seqs[0] > waiting.seq)
    )
      return waiting;
    return heap[0];
  }

  private siftUp(entry: QueueEntry): void {
    const { heap } = this;
    let index = heap.length;
    heap.push(entry);
    if (index === this.times.length) this.grow();
    const { times, seqs } = this;
    const { atUs } = entry;
    while (index > 0) {
      const parent = ((index - 1) / ARITY) | 0;
      // Among equal times, the entry pushed last runs last.
      if (times[parent] <= atUs) break;
      this.move(parent, index);
      index = parent;
    }
    heap[index] = entry;
    times[index] = atUs;
    seqs[index] = entry.seq;
  }

  private takeTop(): void {
    const { heap, times, seqs } = this;
    const last = heap.pop()!;
    const size = heap.length;
    if (size === 0) return;
    const { atUs, seq } = last;
    let index = 0;
    for (;;) {
      const first = ARITY * index + 1;
      if (first >= size) break;
      const end = first + ARITY < size ? first + ARITY : size;
      let least = first;
      for (let child = first + 1; child < end; child++)
        if (times[child] < times[least] || (times[child] === times[least] && seqs[child] < seqs[least])) least = child;
      if (atUs < times[least] || (atUs === times[least] && seq < seqs[least])) break;
      this.move(least, index);
      index = least;
    }
    heap[index] = last;
    times[index] = atUs;
    seqs[index] = seq;
  }

  private move(from: number, to: number): void {
    this.heap[to] = this.heap[from];
    this.times[to] = this.times[from];
    this.seqs[to] = this.seqs[from];
  }

  private grow(): void {
    const { times, seqs } = this;
    this.times = new Float64Array(2 * times.length);
    this.seqs = new Float64Array(2 * seqs.length);
    this.times.set(times);
    this.seqs.set(seqs);
  }
}

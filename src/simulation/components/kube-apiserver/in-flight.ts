import { type Actor, Future, type Process } from '../../engine/index.ts';

/** Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/server/config.go, MaxRequestsInFlight and MaxMutatingRequestsInFlight. */
export interface InFlightLimits {
  readonly readOnly: number;
  readonly mutating: number;
}

export const defaultInFlightLimits: InFlightLimits = { readOnly: 400, mutating: 200 };

/** A quarter of the request timeout, which is how long API Priority and Fairness queues a request. */
const QUEUE_WAIT_US = 15_000_000;
const QUEUE_LENGTH_MAX = 6_400;

/**
 * Limits the number of requests in flight. A request that gets no seat is queued, and is rejected if the queue is full
 * or it waits too long. Watches don't use a seat. Differs: there is one first-come, first-served queue for reads (400
 * at a time) and one for writes (200 at a time). A request that waits 15 s gets a 429. API Priority and Fairness
 * divides the same capacity among many priority levels.
 */
export class Seats {
  taken = 0;
  private readonly queue: Future<boolean>[] = [];
  private readonly self: Actor;
  private readonly limit: number;

  constructor(self: Actor, limit: number) {
    this.self = self;
    this.limit = limit;
  }

  /** The number of queued requests. */
  get waiting(): number {
    return this.queue.length;
  }

  /** Takes a seat if one is free, without waiting. */
  tryAcquire(): boolean {
    if (this.taken >= this.limit) return false;
    this.taken++;
    return true;
  }

  /** Waits for a seat. Returns false if the request must be rejected. */
  *acquire(): Process<boolean> {
    if (this.tryAcquire()) return true;
    if (this.queue.length >= QUEUE_LENGTH_MAX) return false;
    const turn = new Future<boolean>();
    const deadline = this.self.engine.deadlines.add(QUEUE_WAIT_US, () => this.reject(turn));
    this.queue.push(turn);
    const seated = yield* turn.wait();
    deadline.callback = null;
    return seated;
  }

  /** Releases a seat to the next queued request, if any. */
  release(): void {
    const next = this.queue.shift();
    if (next === undefined) this.taken--;
    else next.resolve(true);
  }

  private reject(turn: Future<boolean>): void {
    const index = this.queue.indexOf(turn);
    if (index < 0) return;
    this.queue.splice(index, 1);
    turn.resolve(false);
  }
}

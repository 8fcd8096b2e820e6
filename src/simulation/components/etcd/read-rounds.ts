import { type Actor, Future, type Process } from '../../engine/index.ts';

/**
 * A ReadIndex request with no response after this long is considered lost. Source: etcd 3.5
 * server/etcdserver/v3_server.go, readIndexRetryTime.
 */
const RETRY_US = 500_000;

/**
 * Requests the commit index from the leader. Reads that arrive while a request is in flight share the next one. Source:
 * etcd 3.5 server/etcdserver/v3_server.go, linearizableReadLoop.
 */
export class ReadRounds {
  private next: Future<number | undefined> | undefined;
  private running = false;
  private answer: Future<number | undefined> | undefined;
  private context = '';
  private questions = 0;
  private readonly self: Actor;
  private readonly send: (context: string) => void;
  private readonly timeoutUs: number;

  constructor(self: Actor, send: (context: string) => void, timeoutUs: number) {
    this.self = self;
    this.send = send;
    this.timeoutUs = timeoutUs;
  }

  /** Waits for the index that a linearizable read must see. Returns undefined if no leader responds in time. */
  *ask(): Process<number | undefined> {
    const round = (this.next ??= new Future());
    if (!this.running) this.self.spawn(this.run());
    return yield* round.wait();
  }

  /** Handles the leader's response to a request. */
  confirm(context: string, index: number): void {
    if (context === this.context) this.answer?.resolve(index);
  }

  /** Repeats the request after a leader change, because the new leader never received it. */
  askAgain(): void {
    this.answer?.resolve(undefined);
  }

  private *run(): Process<void> {
    this.running = true;
    while (this.next) {
      const round = this.next;
      this.next = undefined;
      round.resolve(yield* this.question());
    }
    this.running = false;
  }

  private *question(): Process<number | undefined> {
    const { engine, machine, starts } = this.self;
    const deadlineAtUs = engine.nowUs + this.timeoutUs;
    while (engine.nowUs < deadlineAtUs) {
      const answer = (this.answer = new Future<number | undefined>());
      const retry = engine.deadlines.add(RETRY_US, () => answer.resolve(undefined));
      this.context = `${machine.name}/${starts}/${this.questions++}`;
      this.send(this.context);
      const index = yield* answer.wait();
      retry.callback = null;
      if (index !== undefined) return index;
    }
    return undefined;
  }
}

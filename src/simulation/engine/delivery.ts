import { type Call, NetworkFailure, type NetworkFailureReason, type Stream } from './connection.ts';
import type { Engine } from './engine.ts';
import { CONNECTION_LOST_US } from './timeouts.ts';
import type { Runnable } from './queue.ts';
import type { Route } from './route.ts';
import type { MessageSpan } from './trace.ts';

/** A message in flight. It runs on arrival, inside the receiving actor. */
export abstract class Delivery implements Runnable {
  span!: MessageSpan;
  readonly engine: Engine;
  readonly route: Route;

  constructor(engine: Engine, route: Route) {
    this.engine = engine;
    this.route = route;
  }

  run(): void {
    const to = this.route.to;
    if (this.route.cut) return this.engine.network.hold(this);
    if (!to.machine.powered) return this.lose();
    if (to.state === 'stopped') return this.refuse();
    if (to.holdsWhileFrozen(this)) return;
    this.arrive();
  }

  /** False if nothing is waiting for the message anymore. */
  abstract get wanted(): boolean;
  protected abstract handle(): void;

  /** Called when the message is dropped. A waiting caller finds out through its timeout. */
  dropped(): void {}

  /** Called when the machine is up but the process isn't running. */
  protected refuse(): void {
    this.lose();
  }

  protected lose(): void {
    this.engine.network.landed(this);
    this.engine.trace.settle(this.span, 'lost', this.span.receivedUs);
  }

  private arrive(): void {
    const engine = this.engine;
    engine.network.landed(this);
    engine.trace.settle(this.span, 'delivered', engine.nowUs);
    const outer = engine.span;
    engine.span = this.span.id;
    this.handle();
    engine.span = outer;
  }
}

/** A request on its way to the actor that serves it. */
export class RequestDelivery extends Delivery {
  private readonly call: Call;
  private readonly service: string;
  private readonly body: unknown;

  constructor(engine: Engine, route: Route, call: Call, service: string, body: unknown) {
    super(engine, route);
    this.call = call;
    this.service = service;
    this.body = body;
  }

  get wanted(): boolean {
    return this.call.open;
  }

  protected handle(): void {
    const { call } = this;
    const handler = call.to.services.get(this.service);
    if (!handler) return this.refuse();
    call.span = this.span.id;
    call.to.begin(handler(this.body, call), call.span, call);
  }

  protected override refuse(): void {
    this.lose();
    this.engine.network.answer(this.call, new NetworkFailure('connection refused'));
  }
}

/** A response on its way back to the caller. */
export class AnswerDelivery extends Delivery {
  private readonly call: Call;
  private readonly answer: unknown;

  constructor(engine: Engine, route: Route, call: Call, answer: unknown) {
    super(engine, route);
    this.call = call;
    this.answer = answer;
  }

  get wanted(): boolean {
    return this.call.open;
  }

  protected handle(): void {
    this.call.arrive(this.answer);
  }
}

/** One message of a stream, to either end. */
export class StreamDelivery extends Delivery {
  private readonly stream: Stream;
  private readonly body: unknown;

  constructor(engine: Engine, route: Route, stream: Stream, body: unknown) {
    super(engine, route);
    this.stream = stream;
    this.body = body;
  }

  get wanted(): boolean {
    return this.stream.client.streams.has(this.stream) || this.stream.open;
  }

  /** Dropping a message breaks the stream, because later ones could no longer be delivered in order. */
  override dropped(): void {
    this.engine.network.breakStream(this.stream);
  }

  protected handle(): void {
    if (this.route.to === this.stream.client) this.stream.deliver(this.body);
    else this.stream.onTold?.(this.body);
  }
}

/**
 * A one-way message. The sender repeats it if needed, so it isn't buffered for a cut link or a process that isn't
 * reading.
 */
export class PostDelivery extends Delivery {
  private readonly body: unknown;

  constructor(engine: Engine, route: Route, body: unknown) {
    super(engine, route);
    this.body = body;
  }

  readonly wanted = false;

  override run(): void {
    if (this.route.cut || this.route.to.state === 'frozen') return this.lose();
    super.run();
  }

  protected handle(): void {
    this.route.to.onPost?.(this.body);
  }
}

/** Notifies one end of a stream that it was closed. */
export class CloseDelivery extends Delivery {
  private readonly stream: Stream;
  private readonly reason: NetworkFailureReason | 'end';

  constructor(engine: Engine, route: Route, stream: Stream, reason: NetworkFailureReason | 'end') {
    super(engine, route);
    this.stream = stream;
    this.reason = reason;
  }

  readonly wanted = true;

  /** If the close message is lost, the other end notices through its ping timeout. */
  override dropped(): void {
    this.engine.deadlines.add(CONNECTION_LOST_US, () => this.handle());
  }

  protected handle(): void {
    const { stream } = this;
    if (this.route.to === stream.client) {
      stream.finish(this.reason);
    } else {
      const onClosed = stream.onClosed;
      stream.onClosed = undefined;
      onClosed?.();
    }
  }
}

import type { Event, ObjectReference } from 'kubernetes-types/core/v1.d.ts';
import { type KubeObject, type Typed } from '../apimachinery/meta.ts';
import { formatMicroTime, formatTime } from '../apimachinery/time.ts';
import { type Actor, type Process, Signal, type SpanId } from '../engine/index.ts';
import { type Client, isConnectionFailure } from './client.ts';
import { type CorrelatedEvent, EventCorrelator } from './event-correlator.ts';
import { EventSeries } from './event-series.ts';
import { events } from './resources.ts';

export type EventType = 'Normal' | 'Warning';

interface Pending {
  readonly event: Typed<Event>;
  readonly span: SpanId;
  /** The update for an event that was already sent. If absent, the correlator decides what to send. */
  readonly sent?: CorrelatedEvent;
}

const MAX_QUEUED = 1000;
const MAX_TRIES = 12;

/**
 * Records Kubernetes events about objects, in the background and in order, after aggregation and spam filtering.
 * Source: client-go v0.32 tools/record/event.go, in behavior.
 */
export class EventRecorder {
  private readonly queue: Pending[] = [];
  private readonly bell = new Signal();
  private readonly correlator: EventCorrelator;
  private readonly series: EventSeries;
  private readonly client: Client;
  private readonly component: string;
  private readonly host: string;

  constructor(client: Client, component: string, host = '') {
    this.client = client;
    this.component = component;
    this.host = host;
    this.correlator = new EventCorrelator(client.actor.engine);
    this.series = new EventSeries(client.actor, (sent) =>
      this.push({ event: sent.event, span: client.actor.engine.span, sent }),
    );
    client.actor.spawn(this.run(), 0);
  }

  /** Records an event about an object, with the current span as its cause. Never blocks. */
  event(object: KubeObject, type: EventType, reason: string, message: string, fieldPath?: string): void {
    this.eventAbout(referenceTo(object, fieldPath), type, reason, message);
  }

  eventAbout(regarding: ObjectReference, type: EventType, reason: string, message: string): void {
    this.push({ event: this.make(regarding, type, reason, message), span: this.client.actor.engine.span });
  }

  /**
   * Records a one-time event in the events.k8s.io format, which has an action and a microsecond timestamp but no source
   * or count. The event is sent without aggregation. Source: client-go v0.32 tools/events/event_recorder.go.
   */
  action(
    object: KubeObject,
    type: EventType,
    reason: string,
    action: string,
    message: string,
    related?: KubeObject,
  ): void {
    const event = this.makeAction(object, type, reason, action, message, related);
    this.push({ event, span: this.client.actor.engine.span, sent: { event } });
  }

  /** Like `action`, but repeated occurrences become an event series. */
  repeatedAction(object: KubeObject, type: EventType, reason: string, action: string, message: string): void {
    this.series.add(this.makeAction(object, type, reason, action, message));
  }

  private push(pending: Pending): void {
    if (this.queue.length >= MAX_QUEUED) return;
    this.queue.push(pending);
    this.bell.notify();
  }

  private makeAction(
    object: KubeObject,
    type: EventType,
    reason: string,
    action: string,
    message: string,
    related?: KubeObject,
  ): Typed<Event> {
    const { machine, engine } = this.client.actor;
    return {
      ...this.make(referenceTo(object), type, reason, message),
      source: {},
      count: undefined,
      firstTimestamp: null,
      lastTimestamp: null,
      eventTime: formatMicroTime(engine.nowUs),
      action,
      reportingInstance: `${this.component}-${machine.name}`,
      ...(related ? { related: referenceTo(related) } : {}),
    } as unknown as Typed<Event>;
  }

  private make(regarding: ObjectReference, type: EventType, reason: string, message: string): Typed<Event> {
    const { nowUs } = this.client.actor.engine;
    const time = formatTime(nowUs);
    const namespace = regarding.namespace || 'default';
    const source = this.host ? { component: this.component, host: this.host } : { component: this.component };
    return {
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { name: `${regarding.name}.${hexStamp(nowUs, this.client.actor)}`, namespace },
      involvedObject: regarding,
      reason,
      message,
      type,
      source,
      firstTimestamp: time,
      lastTimestamp: time,
      count: 1,
      eventTime: null,
      reportingComponent: this.component,
      reportingInstance: this.host,
    } as unknown as Typed<Event>;
  }

  private *run(): Process<void> {
    for (;;) {
      while (this.queue.length === 0) yield this.bell;
      const pending = this.queue.shift()!;
      this.client.actor.engine.task!.follow(pending.span);
      yield* this.record(pending.sent ?? this.correlator.correlate(pending.event));
    }
  }

  private *record(result: CorrelatedEvent | undefined): Process<void> {
    if (result === undefined) return;
    const door = this.client.resource(events);
    for (let tries = 0; tries < MAX_TRIES; tries++) {
      const { namespace, name } = result.event.metadata;
      const reply = result.patch
        ? yield* door.patch(namespace!, name!, 'application/strategic-merge-patch+json', result.patch)
        : yield* door.create(result.event);
      if (!isConnectionFailure(reply)) return;
      // The API server is unreachable. Keep the events and retry, because they record what happened during the outage.
      yield 10_000_000;
    }
  }
}

/** Builds the object reference for an event. Source: client-go v0.32 tools/reference/ref.go. */
export function referenceTo(object: KubeObject, fieldPath?: string): ObjectReference {
  const { metadata } = object;
  const reference: Record<string, string | undefined> = {
    kind: object.kind,
    namespace: metadata.namespace,
    name: metadata.name,
    uid: metadata.uid,
    apiVersion: object.apiVersion,
    resourceVersion: metadata.resourceVersion,
  };
  if (fieldPath !== undefined) reference.fieldPath = fieldPath;
  return reference as ObjectReference;
}

const counters = new WeakMap<Actor, { count: number }>();
/** Real event names end in a nanosecond timestamp. A counter keeps one actor's names unique within a microsecond. */
function hexStamp(nowUs: number, actor: Actor): string {
  let counter = counters.get(actor);
  if (!counter) counters.set(actor, (counter = { count: 0 }));
  const nanoseconds = counter.count++ % 1000;
  // 2025-01-01 in ns is 0x18167e5c56d0... Only the format matters: 16 lowercase hex digits.
  return `1816${Math.floor(nowUs / 1)
    .toString(16)
    .padStart(9, '0')}${nanoseconds.toString(16).padStart(3, '0')}`;
}

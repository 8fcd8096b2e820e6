import type { Event } from 'kubernetes-types/core/v1.d.ts';
import type { Typed } from '../apimachinery/meta.ts';
import { formatMicroTime } from '../apimachinery/time.ts';
import type { Actor, Process } from '../engine/index.ts';
import type { CorrelatedEvent } from './event-correlator.ts';

/** A series ends after this long without a new event. This is also the interval between checks. */
const FINISH_US = 360_000_000;
const MANY = 4096;

interface Known {
  readonly event: Typed<Event>;
  count: number;
  lastUs: number;
}

/**
 * Groups identical events about the same object version into a series. The second event starts the series. After that,
 * only the final state is written, when the series ends. Source: client-go v0.32 tools/events/event_broadcaster.go,
 * recordToSink and finishSeries. Differs: an ongoing event series isn't refreshed every 30 minutes.
 */
export class EventSeries {
  private readonly known = new Map<string, Known>();
  private readonly startUs: number;
  private readonly self: Actor;
  private readonly send: (sent: CorrelatedEvent) => void;

  constructor(self: Actor, send: (sent: CorrelatedEvent) => void) {
    this.self = self;
    this.send = send;
    this.startUs = self.engine.nowUs;
  }

  add(event: Typed<Event>): void {
    const { nowUs } = this.self.engine;
    const { kind, namespace, name, uid, resourceVersion } = event.involvedObject;
    const key = [event.type, event.action, event.reason, kind, namespace, name, uid, resourceVersion].join('/');
    const known = this.known.get(key);
    if (!known || (known.count === 1 && this.isOver(known))) {
      if (this.known.size >= MANY) this.forgetSingles();
      this.known.set(key, { event, count: 1, lastUs: nowUs });
      return this.send({ event });
    }
    known.count++;
    known.lastUs = nowUs;
    if (known.count > 2) return;
    this.write(known);
    this.self.spawn(this.finish(key, known), 0);
  }

  private forgetSingles(): void {
    for (const [key, known] of this.known) if (known.count === 1 && this.isOver(known)) this.known.delete(key);
  }

  private get lastLookUs(): number {
    return this.startUs + Math.floor((this.self.engine.nowUs - this.startUs) / FINISH_US) * FINISH_US;
  }

  private isOver({ lastUs }: Known): boolean {
    return lastUs < this.lastLookUs - FINISH_US;
  }

  private *finish(key: string, known: Known): Process<void> {
    do yield this.lastLookUs + FINISH_US - this.self.engine.nowUs;
    while (!this.isOver(known));
    this.known.delete(key);
    if (known.count > 2) this.write(known);
  }

  private write({ event, count, lastUs }: Known): void {
    this.send({ event, patch: { series: { count, lastObservedTime: formatMicroTime(lastUs) } } });
  }
}

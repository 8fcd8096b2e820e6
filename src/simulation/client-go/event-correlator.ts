import type { Event } from 'kubernetes-types/core/v1.d.ts';
import { getOrInsert } from '../../protocol/collections.ts';
import type { Typed } from '../apimachinery/meta.ts';
import type { Engine } from '../engine/index.ts';
import { TokenBucket } from './rate-limit.ts';
import { SmallMap } from './small-map.ts';

const SPAM_BURST = 25;
const SPAM_QPS = 1 / 300;
const MAX_SIMILAR = 10;
const SIMILAR_WINDOW_US = 600_000_000;
const CACHE_SIZE = 4096;

/** A new event to create, or a patch for an event that was already sent. */
export interface CorrelatedEvent {
  readonly event: Typed<Event>;
  readonly patch?: object;
}

/** The state for a group of similar events: those with the same object, type and reason. */
class Kin {
  /** The distinct recent messages. When there are too many, they're combined into one event. */
  messages = new SmallMap<true>();
  lastUs: number;
  /** The events already sent, by message. The combined event has the key ''. */
  readonly known = new SmallMap<Typed<Event>>();

  constructor(nowUs: number) {
    this.lastUs = nowUs;
  }

  /** Records the message. Returns true if there are now enough distinct messages to combine them. */
  combines(message: string, nowUs: number): boolean {
    if (nowUs - this.lastUs > SIMILAR_WINDOW_US) this.messages = new SmallMap();
    this.lastUs = nowUs;
    this.messages.set(message, true);
    return this.messages.size >= MAX_SIMILAR;
  }
}

/** The correlation state for one object's events. */
interface Subject {
  readonly bucket: TokenBucket;
  readonly kin: SmallMap<Kin>;
}

/**
 * Reduces one recorder's events. It counts duplicates, combines many similar events into one, and rate limits events
 * per object. Source: client-go v0.32 tools/record/events_cache.go, in behavior. Differs: when the cache is full, all
 * state for the least recently used object is dropped at once.
 */
export class EventCorrelator {
  private readonly subjects = new Map<string, Subject>();
  private readonly engine: Engine;

  constructor(engine: Engine) {
    this.engine = engine;
  }

  /** Returns what to send, or undefined if the event is filtered out. */
  correlate(event: Typed<Event>): CorrelatedEvent | undefined {
    const subject = this.subjectOf(event);
    if (!subject.bucket.tryTake()) return undefined;
    const kin = this.kinOf(subject, event);
    const combined = kin.combines(event.message!, this.engine.nowUs);
    const key = combined ? '' : event.message!;
    const message = combined ? `(combined from similar events): ${event.message}` : event.message!;
    const before = kin.known.get(key);
    const merged = before === undefined ? first(event, message) : again(before, event, message);
    kin.known.set(key, merged);
    if (before === undefined) return { event: merged };
    return { event: merged, patch: { count: merged.count, lastTimestamp: event.lastTimestamp, message } };
  }

  /** Keeps the most recently used object last, relying on the Map's insertion order. */
  private subjectOf(event: Typed<Event>): Subject {
    const { subjects } = this;
    const key = subjectKey(event);
    let subject = subjects.get(key);
    if (subject !== undefined) subjects.delete(key);
    else subject = { bucket: new TokenBucket(this.engine, SPAM_QPS, SPAM_BURST), kin: new SmallMap() };
    subjects.set(key, subject);
    if (subjects.size > CACHE_SIZE) subjects.delete(subjects.keys().next().value!);
    return subject;
  }

  private kinOf({ kin }: Subject, event: Typed<Event>): Kin {
    const { fieldPath } = event.involvedObject;
    const key =
      fieldPath === undefined ? `${event.type}|${event.reason}` : `${event.type}|${event.reason}|${fieldPath}`;
    return getOrInsert(kin, key, () => new Kin(this.engine.nowUs));
  }
}

function first(event: Typed<Event>, message: string): Typed<Event> {
  return event.message === message ? event : ({ ...event, message } as Typed<Event>);
}

function again(before: Typed<Event>, event: Typed<Event>, message: string): Typed<Event> {
  return { ...before, count: (before.count ?? 1) + 1, lastTimestamp: event.lastTimestamp, message } as Typed<Event>;
}

function subjectKey({ involvedObject: about }: Typed<Event>): string {
  return `${about.kind}|${about.namespace ?? ''}|${about.name}|${about.uid ?? ''}`;
}

import { bisect } from '../../../../protocol/bisect.ts';
import type { CacheEvent } from './event.ts';

/** Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/storage/cacher/watch_cache.go. */
const CAPACITY_MIN = 100;
const CAPACITY_MAX = 102_400;
const FRESH_US = 75_000_000;

/**
 * A resource's recent events, which let a watch start slightly in the past. The window grows while its oldest event is
 * under 75 s old, so that a burst doesn't expire a watcher that just disconnected.
 */
export class EventWindow {
  private events: CacheEvent[] = [];
  private head = 0;
  /** Everything after this revision is in the window. */
  private after: number;

  constructor(after: number) {
    this.after = after;
  }

  get size(): number {
    return this.events.length - this.head;
  }

  /** The oldest revision that a watch can start from is this value plus one. */
  get oldestAfter(): number {
    return this.after;
  }

  add(event: CacheEvent): void {
    this.events.push(event);
    while (
      this.size > CAPACITY_MAX ||
      (this.size > CAPACITY_MIN && this.events[this.head].atUs <= event.atUs - FRESH_US)
    )
      this.drop();
    if (this.head < 1_024 || this.head < this.events.length >> 1) return;
    this.events = this.events.slice(this.head);
    this.head = 0;
  }

  /** Events after `revision`, oldest first, or undefined when some of them are gone. */
  since(revision: number): readonly CacheEvent[] | undefined {
    if (revision < this.after) return undefined;
    const { events, head } = this;
    return events.slice(head + bisect(events.length - head, (index) => events[head + index].revision <= revision));
  }

  private drop(): void {
    this.after = this.events[this.head].revision;
    this.head++;
  }
}

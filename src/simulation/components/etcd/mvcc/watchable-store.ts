import { append } from '../../../../protocol/collections.ts';
import type { EtcdEvent, WatchRequest, WatchResponse } from '../../../contracts/etcd.ts';
import type { MvccStore } from './store.ts';
import { WatcherGroup } from './watcher-group.ts';

/** The maximum number of past events that an unsynced watcher gets per round. */
const CATCH_UP_EVENTS = 1_000;

/** One client watch. `send` delivers a batch of events, or the cancellation after the last batch. */
export class StoreWatcher {
  readonly from: string;
  readonly to: string | undefined;
  /** The first revision that hasn't been sent yet. */
  nextRevision: number;
  readonly send: (response: WatchResponse) => void;

  constructor(request: WatchRequest, nextRevision: number, send: (response: WatchResponse) => void) {
    this.from = request.key;
    this.to =
      request.rangeEnd === undefined ? `${request.key}\0` : request.rangeEnd === '\0' ? undefined : request.rangeEnd;
    this.nextRevision = nextRevision;
    this.send = send;
  }

  wants(key: string): boolean {
    return key >= this.from && (this.to === undefined || key < this.to);
  }
}

/**
 * A store's watchers. Synced watchers get each commit as it happens, and unsynced watchers catch up from the history in
 * rounds. Source: etcd 3.5 server/storage/mvcc/watchable_store.go.
 */
export class WatchableStore {
  private readonly synced = new WatcherGroup<StoreWatcher>();
  private readonly unsynced = new Set<StoreWatcher>();
  private readonly store: MvccStore;

  constructor(store: MvccStore) {
    this.store = store;
  }

  get watcherCount(): number {
    return this.synced.size + this.unsynced.size;
  }

  get hasUnsynced(): boolean {
    return this.unsynced.size > 0;
  }

  /** Begins a watch at `startRevision`, or after the newest revision when that is 0 or absent. */
  watch(request: WatchRequest, send: (response: WatchResponse) => void): StoreWatcher {
    const newest = this.store.revision;
    const start = request.startRevision || newest + 1;
    const watcher = new StoreWatcher(request, start, send);
    if (start > newest) this.synced.add(watcher);
    else this.unsynced.add(watcher);
    return watcher;
  }

  cancel(watcher: StoreWatcher): void {
    if (!this.synced.delete(watcher)) this.unsynced.delete(watcher);
  }

  /** Sends a commit's events to the synced watchers that want them: one batch per watcher, events in order. */
  notify(events: readonly EtcdEvent[]): void {
    if (events.length === 1) {
      const response = { revision: events[0].kv.modRevision, events };
      this.synced.visit(events[0].kv.key, (watcher) => this.deliver(watcher, response));
      return;
    }
    const batches = new Map<StoreWatcher, EtcdEvent[]>();
    for (const event of events) this.synced.visit(event.kv.key, (watcher) => append(batches, watcher, event));
    for (const [watcher, batch] of batches) this.deliver(watcher, { revision: batch[0].kv.modRevision, events: batch });
  }

  /**
   * Marks all watchers as unsynced after the store jumped ahead from revision `seen`, so that they get the missed
   * events.
   */
  resync(seen: number): void {
    for (const watcher of [...this.synced.all()]) {
      watcher.nextRevision = Math.max(watcher.nextRevision, seen + 1);
      this.synced.delete(watcher);
      this.unsynced.add(watcher);
    }
  }

  /** Advances every unsynced watcher by one round. Watchers at a compacted revision are notified and dropped. */
  syncWatchers(): void {
    for (const watcher of [...this.unsynced]) this.syncWatcher(watcher);
  }

  private syncWatcher(watcher: StoreWatcher): void {
    const { store } = this;
    if (watcher.nextRevision < store.compactRevision) {
      this.unsynced.delete(watcher);
      watcher.send({ revision: store.revision, events: [], compactRevision: store.compactRevision });
      return;
    }
    const events = store.eventsBetween(watcher.nextRevision, Infinity, (key) => watcher.wants(key), CATCH_UP_EVENTS);
    const complete = events.length < CATCH_UP_EVENTS;
    watcher.nextRevision = (complete ? store.revision : events[events.length - 1].kv.modRevision) + 1;
    // Send even an empty batch, so that the client knows it has seen everything up to this revision.
    watcher.send({ revision: watcher.nextRevision - 1, events });
    if (!complete) return;
    this.unsynced.delete(watcher);
    this.synced.add(watcher);
  }

  /** Skips a watcher whose start revision is still in the future. */
  private deliver(watcher: StoreWatcher, response: WatchResponse): void {
    if (response.revision < watcher.nextRevision) return;
    watcher.nextRevision = response.revision + 1;
    watcher.send(response);
  }
}

import type {
  Compare,
  EtcdError,
  EtcdEvent,
  KeyValue,
  Operation,
  RangeRequest,
  RangeResponse,
  TxnRequest,
  TxnResponse,
} from '../../../contracts/etcd.ts';
import { compacted, futureRevision } from '../errors.ts';
import { Attachments } from '../lease/attachments.ts';
import { aliveAt, firstAtOrAfter, isTombstone } from './revisions.ts';
import { SortedKeys } from './sorted-keys.ts';

/** Lets the values' owner stamp the revision into a value at commit. Returns the value to store. */
export type Seal = (value: unknown, revision: number) => unknown;

/** Called on every commit, in order, with the commit's span and time. It must not modify the simulation. */
export type CommitListener = (event: EtcdEvent, span: number, nowUs: number) => void;

const NO_EVENTS: readonly EtcdEvent[] = Object.freeze([]);

/** A transaction's result. If nothing was written, `events` is empty and the revision is unchanged. */
export interface Applied {
  readonly response: TxnResponse;
  readonly events: readonly EtcdEvent[];
}

/** All of a store's uncompacted entries. */
export interface StoreSnapshot {
  readonly revision: number;
  readonly compactRevision: number;
  readonly log: readonly KeyValue[];
  readonly histories: ReadonlyMap<string, readonly KeyValue[]>;
}

/**
 * The multi-version key-value store. Values are stored by reference and must not be mutated. Compaction discards old
 * revisions, so code that needs the full history must follow the commits. Source: etcd 3.5 server/storage/mvcc,
 * kvstore.go and index.go. Differs: all data is kept in memory.
 */
export class MvccStore {
  /** The latest revision. A new store starts at 1, as in etcd. */
  revision = 1;
  /** Reads below this revision fail with `compacted`. */
  compactRevision = 0;
  readonly attachments = new Attachments();
  readonly commitListeners = new Set<CommitListener>();
  private readonly histories = new Map<string, KeyValue[]>();
  /** All keys with a history, and the live keys. They're separate so that a current range read skips deleted keys. */
  private readonly ever = new SortedKeys();
  private readonly live = new SortedKeys();
  /** Keys created or deleted since the last range read. Sorting is deferred until it's needed. */
  private readonly unsorted: string[] = [];
  private liveCount = 0;
  /** Every entry from the compacted revision on, in order of (revision, place in its transaction). */
  private log: KeyValue[] = [];
  private entries = 0;
  private seal: Seal | undefined;

  sealWith(seal: Seal | undefined): void {
    this.seal = seal;
  }

  /** The number of live keys. */
  get keyCount(): number {
    return this.liveCount;
  }

  /** The total number of entries in all key histories. */
  get entryCount(): number {
    return this.entries;
  }

  /** Calls `listener` on every future commit. Returns a function that unsubscribes it. */
  onCommit(listener: CommitListener): () => void {
    this.commitListeners.add(listener);
    return () => this.commitListeners.delete(listener);
  }

  get(key: string): KeyValue | undefined {
    const history = this.histories.get(key);
    if (history === undefined) return undefined;
    const kv = history[history.length - 1];
    return isTombstone(kv) ? undefined : kv;
  }

  /** Reads [key, rangeEnd) for a client. Fails for a compacted or future revision. */
  range(request: RangeRequest): RangeResponse | EtcdError {
    const revision = request.revision || this.revision;
    if (revision > this.revision) return futureRevision();
    if (revision < this.compactRevision) return compacted(this.compactRevision);
    return this.rangeAt(request, revision);
  }

  /** Reads [key, rangeEnd) at any revision that is not compacted. For observers. */
  rangeAt(request: RangeRequest, revision: number): RangeResponse {
    const kvs: KeyValue[] = [];
    let count = 0;
    const limit = request.limit || Infinity;
    const take = (kv: KeyValue | undefined): void => {
      if (kv === undefined) return;
      if (count++ < limit && !request.countOnly) kvs.push(kv);
    };
    if (request.rangeEnd === undefined) take(this.at(request.key, revision));
    else {
      this.sortKeys();
      const keys = revision >= this.revision ? this.live : this.ever;
      keys.visit(request.key, endOf(request.rangeEnd), (key) => take(this.at(key, revision)));
    }
    return { revision: this.revision, kvs, more: count > limit, count };
  }

  /** Returns the size of all entries in JSON characters. It scans the whole store. */
  sizeOfValues(): number {
    let size = 0;
    for (const [key, history] of this.histories)
      for (const { value } of history) size += key.length + JSON.stringify(value).length;
    return size;
  }

  /** The value of a key at a revision that is not compacted. */
  at(key: string, revision: number): KeyValue | undefined {
    const history = this.histories.get(key);
    return history === undefined ? undefined : aliveAt(history, revision);
  }

  /** Returns a key's uncompacted entries, oldest first, including tombstones (version 0). */
  historyOf(key: string): readonly KeyValue[] {
    return this.histories.get(key) ?? [];
  }

  /** Visits every key that existed at `revision`, in key order. */
  visitAt(revision: number, visit: (kv: KeyValue) => void): void {
    this.sortKeys();
    this.ever.visit('', undefined, (key) => {
      const kv = this.at(key, revision);
      if (kv !== undefined) visit(kv);
    });
  }

  /** Returns every key that existed at `revision`, in key order. */
  stateAt(revision: number): Map<string, KeyValue> {
    const state = new Map<string, KeyValue>();
    this.visitAt(revision, (kv) => state.set(kv.key, kv));
    return state;
  }

  /** Events with revision in [from, to), oldest first, at most `limit` revisions' worth; none before the compacted revision. */
  eventsBetween(
    from: number,
    to: number,
    wanted: (key: string) => boolean = () => true,
    limit = Infinity,
  ): EtcdEvent[] {
    const events: EtcdEvent[] = [];
    for (let i = firstAtOrAfter(this.log, from); i < this.log.length && this.log[i].modRevision < to; i++) {
      const kv = this.log[i];
      if (events.length >= limit && kv.modRevision !== this.log[i - 1].modRevision) break;
      if (wanted(kv.key)) events.push({ type: isTombstone(kv) ? 'delete' : 'put', kv, previous: this.before(kv) });
    }
    return events;
  }

  /** Applies a transaction. All its writes share one revision. Listeners aren't notified. */
  txn(request: TxnRequest): Applied {
    const succeeded = request.compare.every((compare) => this.holds(compare));
    const events: EtcdEvent[] = [];
    const responses: (readonly KeyValue[])[] = [];
    for (const operation of succeeded ? request.success : request.failure)
      responses.push(this.operate(operation, events));
    if (events.length > 0) this.revision++;
    return {
      response: { succeeded, revision: this.revision, responses },
      events: events.length > 0 ? events : NO_EVENTS,
    };
  }

  /** Captures the whole store. Key values are shared, not copied. */
  snapshot(): StoreSnapshot {
    const { revision, compactRevision, log, histories } = this;
    return {
      revision,
      compactRevision,
      log: [...log],
      histories: new Map([...histories].map(([key, history]) => [key, [...history]])),
    };
  }

  /** Replaces the contents with a snapshot. Listeners aren't notified. */
  become({ revision, compactRevision, log, histories }: StoreSnapshot): void {
    for (const key of this.histories.keys()) {
      this.unsorted.push(key);
      this.attachments.move(key, this.get(key)?.lease ?? 0, 0);
    }
    this.histories.clear();
    this.revision = revision;
    this.compactRevision = compactRevision;
    this.log = [...log];
    this.entries = this.liveCount = 0;
    for (const [key, history] of histories) this.adopt(key, [...history]);
  }

  private adopt(key: string, history: KeyValue[]): void {
    this.histories.set(key, history);
    this.entries += history.length;
    this.unsorted.push(key);
    const { lease } = history[history.length - 1];
    if (this.get(key) !== undefined) this.liveCount++;
    this.attachments.move(key, 0, lease);
  }

  /** Makes revisions below `revision` unreadable and discards the entries that only they used. */
  compact(revision: number): EtcdError | undefined {
    if (revision <= this.compactRevision) return compacted(this.compactRevision);
    if (revision > this.revision) return futureRevision();
    this.compactRevision = revision;
    const end = firstAtOrAfter(this.log, revision);
    for (const key of new Set(this.log.slice(0, end).map((kv) => kv.key))) this.forget(key, revision);
    this.log = this.log.slice(end);
    return undefined;
  }

  /**
   * Drops a key's entries before `revision`, except the last one, which was still live and is the next entry's
   * `previous`. A tombstone is dropped too.
   */
  private forget(key: string, revision: number): void {
    const history = this.histories.get(key)!;
    const newest = firstAtOrAfter(history, revision) - 1;
    const gone = newest >= 0 && isTombstone(history[newest]) ? newest + 1 : newest;
    if (gone <= 0) return;
    this.entries -= gone;
    if (gone < history.length) return void history.splice(0, gone);
    this.histories.delete(key);
    this.unsorted.push(key);
  }

  private holds(compare: Compare): boolean {
    const kv = this.get(compare.key);
    const found =
      kv === undefined
        ? 0
        : compare.target === 'mod'
          ? kv.modRevision
          : compare.target === 'create'
            ? kv.createRevision
            : kv.version;
    switch (compare.result) {
      case '=':
        return found === compare.to;
      case '!=':
        return found !== compare.to;
      case '<':
        return found < compare.to;
      case '>':
        return found > compare.to;
    }
  }

  private operate(operation: Operation, events: EtcdEvent[]): readonly KeyValue[] {
    switch (operation.op) {
      case 'put':
        return [this.put(operation.key, operation.value, operation.lease ?? 0, events)];
      case 'delete':
        return this.delete(operation.key, operation.rangeEnd, events);
      case 'range':
        return this.rangeAt(operation, Infinity).kvs;
    }
  }

  private put(key: string, value: unknown, lease: number, events: EtcdEvent[]): KeyValue {
    const modRevision = this.revision + 1;
    const history = this.histories.get(key);
    const newest = history?.[history.length - 1];
    const previous = newest === undefined || isTombstone(newest) ? undefined : newest;
    const kept = this.seal === undefined ? value : this.seal(value, modRevision);
    const kv: KeyValue =
      previous === undefined
        ? { key, value: kept, createRevision: modRevision, modRevision, version: 1, lease }
        : {
            key,
            value: kept,
            createRevision: previous.createRevision,
            modRevision,
            version: previous.version + 1,
            lease,
          };
    if (previous === undefined) this.birth(key);
    const before = previous === undefined ? 0 : previous.lease;
    if (before !== lease) this.attachments.move(key, before, lease);
    this.append(kv, history);
    events.push({ type: 'put', kv, previous });
    return kv;
  }

  private delete(key: string, rangeEnd: string | undefined, events: EtcdEvent[]): readonly KeyValue[] {
    const deleted = this.rangeAt(rangeEnd === undefined ? { key } : { key, rangeEnd }, Infinity).kvs;
    const modRevision = this.revision + 1;
    for (const previous of deleted) {
      const kv: KeyValue = { key: previous.key, value: null, createRevision: 0, modRevision, version: 0, lease: 0 };
      this.liveCount--;
      this.unsorted.push(previous.key);
      this.attachments.move(previous.key, previous.lease, 0);
      this.append(kv, this.histories.get(previous.key));
      events.push({ type: 'delete', kv, previous });
    }
    return deleted;
  }

  private append(kv: KeyValue, history: KeyValue[] | undefined): void {
    if (history !== undefined) history.push(kv);
    else this.histories.set(kv.key, [kv]);
    this.log.push(kv);
    this.entries++;
  }

  private birth(key: string): void {
    this.liveCount++;
    this.unsorted.push(key);
  }

  private sortKeys(): void {
    for (const key of this.unsorted) {
      if (this.histories.has(key)) this.ever.add(key);
      else this.ever.delete(key);
      if (this.get(key) === undefined) this.live.delete(key);
      else this.live.add(key);
    }
    this.unsorted.length = 0;
  }

  private before(kv: KeyValue): KeyValue | undefined {
    const history = this.historyOf(kv.key);
    let index = firstAtOrAfter(history, kv.modRevision);
    while (history[index] !== kv) index++;
    const previous = index > 0 ? history[index - 1] : undefined;
    return previous === undefined || isTombstone(previous) ? undefined : previous;
  }
}

/** In etcd's protocol, a range end of `\0` means unbounded. */
const endOf = (rangeEnd: string): string | undefined => (rangeEnd === '\0' ? undefined : rangeEnd);

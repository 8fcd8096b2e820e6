import {
  emptyTables,
  indexAfter,
  type Change,
  type MutableTables,
  type TableName,
  type TableRecord,
  type WireChange,
} from '../protocol/index.ts';
import { bytesOf } from './weight.ts';

/** Called for each record that changed. Null means that the record is absent. */
export type OnPut = (table: TableName, key: string, from: TableRecord | null, to: TableRecord | null) => void;

/** The net result of a series of changes: the final value of each record. */
type Outcome = Readonly<Record<TableName, Map<string, TableRecord | null>>>;

/** Above this size, as estimated by `bytesOf`, the oldest tenth of the history is dropped and can't be rewound to. */
export const REMEMBERED_BYTES = 256 * 1_048_576;
/** Versions of a record have similar sizes, so only every nth version is measured. */
const WEIGHED_EVERY = 32;

interface Known {
  readonly key: string;
  bytes: number;
  /** The number of changes to this record. */
  count: number;
}

type Kept = (Change | WireChange) & { readonly bytes: number };

/**
 * A time-ordered list of changes and a position in it. The tables hold the state at that position. A change that
 * arrived while the user was viewing the past gets its `before` value when it is first applied. A seek writes each
 * record once, however often it changed, so crossing an hour takes milliseconds.
 */
export class History {
  readonly tables: MutableTables;
  private changes: Kept[] = [];
  /** Estimated size of all changes. */
  private bytes = 0;
  /** Changes before this index are applied to the tables. */
  private place = 0;
  /** Changes before this index have their `before` value. */
  private resolved = 0;
  private lastUs = 0;
  /**
   * Interns keys. Each change arrives with its own copy of the key, and comparing copies would dominate a long seek.
   */
  private known = new Map<string, Known>();
  private readonly onPut: OnPut;
  private readonly mostBytes: number;
  /** The earliest time that can be rewound to. */
  earliestUs = 0;
  /** The time from which the host sent individual changes. */
  private sinceUs = 0;

  constructor(tables: MutableTables, onPut: OnPut, mostBytes = REMEMBERED_BYTES) {
    this.tables = tables;
    this.onPut = onPut;
    this.mostBytes = mostBytes;
  }

  get length(): number {
    return this.changes.length;
  }

  /**
   * Appends changes, clamping the times of late ones to keep the order. Changes up to `sinceUs` are dropped once they
   * are applied.
   */
  append(wire: readonly WireChange[], sinceUs = 0): void {
    this.sinceUs = Math.max(this.sinceUs, sinceUs);
    for (const change of wire) {
      const outOfOrder = change.atUs < this.lastUs;
      const { key, bytes } = this.weigh(change);
      this.changes.push({ ...change, key, bytes, atUs: outOfOrder ? this.lastUs : change.atUs });
      this.bytes += bytes;
      if (!outOfOrder) this.lastUs = change.atUs;
    }
  }

  private weigh({ key, after }: WireChange): Known {
    let known = this.known.get(key);
    if (known === undefined) this.known.set(key, (known = { key, bytes: 0, count: 0 }));
    if (known.count++ % WEIGHED_EVERY === 0) known.bytes = bytesOf(after);
    return known;
  }

  /** Moves to just after the last change at or before `us`. */
  seek(us: number): void {
    const target = indexAfter(this.changes, us);
    if (target !== this.place) this.settle(target > this.place ? this.forwardTo(target) : this.backwardTo(target));
    this.place = target;
    if (this.place < this.changes.length) return;
    if (this.sinceUs > this.earliestUs) this.forget(indexAfter(this.changes, this.sinceUs), this.sinceUs);
    if (this.bytes > this.mostBytes) this.forgetTenth();
  }

  /** Seeks to `us` and drops all later changes. */
  truncate(us: number): void {
    this.seek(us);
    for (let index = this.place; index < this.changes.length; index++) this.bytes -= this.changes[index]!.bytes;
    this.changes.length = this.place;
    this.resolved = Math.min(this.resolved, this.place);
    this.lastUs = this.changes.at(-1)?.atUs ?? 0;
  }

  clear(): void {
    // Remove every record, including those that are older than the oldest remaining change.
    const outcome: Outcome = emptyTables();
    for (const name of Object.keys(outcome) as TableName[])
      for (const key of this.tables[name].keys()) outcome[name].set(key, null);
    this.settle(outcome);
    this.place = 0;
    this.changes = [];
    this.known.clear();
    this.bytes = this.resolved = this.lastUs = this.earliestUs = this.sinceUs = 0;
  }

  /** The changes with atUs in (fromUs, toUs], oldest first. */
  between(fromUs: number, toUs: number): readonly WireChange[] {
    return this.changes.slice(indexAfter(this.changes, fromUs), indexAfter(this.changes, toUs));
  }

  /** The last applied change that matches the predicate. */
  lastBefore(passes: (change: Change | WireChange) => boolean): Change | WireChange | undefined {
    for (let index = this.place - 1; index >= 0; index--) if (passes(this.changes[index]!)) return this.changes[index];
    return undefined;
  }

  private forwardTo(target: number): Outcome {
    const outcome: Outcome = emptyTables();
    for (let index = this.place; index < target; index++) {
      const change = this.changes[index]!;
      const records = outcome[change.table];
      if (index >= this.resolved) {
        const before =
          records.get(change.key) ??
          (records.has(change.key) ? null : (this.tables[change.table].get(change.key) ?? null));
        this.changes[index] = { ...change, before };
      }
      records.set(change.key, change.after);
    }
    this.resolved = Math.max(this.resolved, target);
    return outcome;
  }

  private backwardTo(target: number): Outcome {
    const outcome: Outcome = emptyTables();
    for (let index = this.place - 1; index >= target; index--) {
      const { table, key, before } = this.changes[index] as Change;
      outcome[table].set(key, before);
    }
    return outcome;
  }

  private settle(outcome: Outcome): void {
    for (const name of Object.keys(outcome) as TableName[]) {
      const table = this.tables[name];
      for (const [key, to] of outcome[name]) {
        const from = table.get(key) ?? null;
        if (from === to) continue;
        if (to === null) table.delete(key);
        else table.set(key, to);
        this.onPut(name, key, from, to);
      }
    }
  }

  private forgetTenth(): void {
    const count = Math.ceil(this.changes.length / 10);
    this.forget(count, this.changes[count - 1]!.atUs);
  }

  /** Drops the oldest `count` changes, which must already be applied. */
  private forget(count: number, earliestUs: number): void {
    this.earliestUs = earliestUs;
    for (let index = 0; index < count; index++) this.bytes -= this.changes[index]!.bytes;
    this.changes = this.changes.slice(count);
    this.place -= count;
    this.resolved -= count;
    // Also drop the keys that are no longer used, such as those of long-deleted pods.
    const known = new Map<string, Known>();
    for (const { key } of this.changes) if (!known.has(key)) known.set(key, this.known.get(key)!);
    this.known = known;
  }
}

import { addMember, deleteMember, getOrInsert } from '../protocol/collections.ts';
import { Cells, type Cell } from './cell.ts';

const NONE: readonly string[] = Object.freeze([]);

/** Returns the bucket or buckets that a record belongs in, or undefined for none. */
export type BucketOf<R> = (record: R, key: string) => string | readonly string[] | undefined;

/**
 * Groups keys into buckets, updated one record at a time. A bucket's sorted list is a new array only when its members
 * change.
 */
export class BucketIndex<R> {
  private readonly bucketOf: BucketOf<R>;
  private readonly members = new Map<string, Set<string>>();
  private readonly lists = new Map<string, readonly string[]>();
  private readonly changed = new Set<string>();
  private readonly cells = new Cells<readonly string[]>((bucket) => this.keys(bucket));

  constructor(bucketOf: BucketOf<R>) {
    this.bucketOf = bucketOf;
  }

  put(key: string, before: R | null, after: R | null): void {
    const from = before === null ? undefined : this.bucketOf(before, key);
    const to = after === null ? undefined : this.bucketOf(after, key);
    if (from === to) return;
    if (typeof from === 'string') this.remove(from, key);
    else for (const bucket of from ?? NONE) this.remove(bucket, key);
    if (typeof to === 'string') this.add(to, key);
    else for (const bucket of to ?? NONE) this.add(bucket, key);
  }

  /** Ordered by key, bytewise; the same array until the bucket's members change. */
  keys(bucket: string): readonly string[] {
    return getOrInsert(this.lists, bucket, () => {
      const members = this.members.get(bucket);
      return members ? [...members].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0)) : NONE;
    });
  }

  count(bucket: string): number {
    return this.members.get(bucket)?.size ?? 0;
  }

  cell(bucket: string): Cell<readonly string[]> {
    return this.cells.cell(bucket);
  }

  /** Notifies subscribers of the buckets that changed since the last call. */
  tell(): void {
    if (this.changed.size === 0) return;
    const changed = [...this.changed];
    this.changed.clear();
    this.cells.tell(changed);
  }

  private add(bucket: string, key: string): void {
    addMember(this.members, bucket, key);
    this.touch(bucket);
  }

  private remove(bucket: string, key: string): void {
    deleteMember(this.members, bucket, key);
    this.touch(bucket);
  }

  private touch(bucket: string): void {
    this.changed.add(bucket);
    this.lists.delete(bucket);
  }
}

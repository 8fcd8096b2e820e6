import { bisect } from '../../../../protocol/bisect.ts';

const CHUNK_MAX = 512;

/**
 * A set of strings in bytewise order. Adding, deleting and finding cost O(log n) plus a shift inside one chunk. Reading
 * a range costs O(log n + result size).
 */
export class SortedKeys {
  private readonly chunks: string[][] = [];
  private count = 0;

  get size(): number {
    return this.count;
  }

  /** Adds a key. Does nothing if it's already present. */
  add(key: string): void {
    if (this.chunks.length === 0) this.chunks.push([]);
    const at = this.chunkOf(key);
    const chunk = this.chunks[at];
    const index = lowerBound(chunk, key);
    if (chunk[index] === key) return;
    if (index === chunk.length) chunk.push(key);
    else chunk.splice(index, 0, key);
    this.count++;
    if (chunk.length > CHUNK_MAX) this.chunks.splice(at + 1, 0, chunk.splice(CHUNK_MAX >> 1));
  }

  /** Removes a key. Does nothing if it's absent. */
  delete(key: string): void {
    if (this.count === 0) return;
    const at = this.chunkOf(key);
    const chunk = this.chunks[at];
    const index = lowerBound(chunk, key);
    if (chunk[index] !== key) return;
    chunk.splice(index, 1);
    this.count--;
    if (chunk.length === 0) this.chunks.splice(at, 1);
  }

  /**
   * Visits the keys in [from, to) in order until `visit` returns false. If `to` is undefined, the range is unbounded.
   */
  visit(from: string, to: string | undefined, visit: (key: string) => boolean | void): void {
    if (this.count === 0) return;
    let at = this.chunkOf(from);
    let index = lowerBound(this.chunks[at], from);
    for (; at < this.chunks.length; at++, index = 0) {
      const chunk = this.chunks[at];
      for (; index < chunk.length; index++) {
        const key = chunk[index];
        if (to !== undefined && key >= to) return;
        if (visit(key) === false) return;
      }
    }
  }

  /** The chunk that holds the key or would hold it. There must be a chunk. */
  private chunkOf(key: string): number {
    return bisect(this.chunks.length - 1, (index) => this.chunks[index + 1][0] <= key);
  }
}

/** The first index whose key is not before `key`. */
const lowerBound = (chunk: readonly string[], key: string): number =>
  bisect(chunk.length, (index) => chunk[index] < key);

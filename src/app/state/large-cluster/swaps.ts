import { bisect, type Column } from '../../../protocol/index.ts';

const FIRST_ROOM = 1_024;

/**
 * A time-ordered log of numeric rows and a position in it. A row holds the new values until it is applied, and the old
 * values afterward. Applying or reverting a row swaps its values with the table's, so one copy serves both directions.
 */
export class Swaps {
  length = 0;
  /** Rows before this index are applied to the table. */
  place = 0;
  /** The table row that each log row changes. */
  about = new Uint32Array(FIRST_ROOM);
  readonly values: Uint32Array[];
  private atUs = new Float64Array(FIRST_ROOM);

  constructor(columns: number) {
    this.values = Array.from({ length: columns }, () => new Uint32Array(FIRST_ROOM));
  }

  append(atUs: Column, about: Column, values: readonly Column[]): void {
    this.makeRoom(this.length + about.length);
    this.atUs.set(atUs, this.length);
    this.about.set(about, this.length);
    for (const [index, column] of values.entries()) this.values[index]!.set(column, this.length);
    this.length += about.length;
  }

  /** The index of the first row after `us`. */
  indexAfter(us: number): number {
    return bisect(this.length, (index) => this.atUs[index]! <= us);
  }

  /** Drops the oldest rows, which must already be applied. Returns the time of the last one dropped. */
  drop(count: number): number {
    const lastUs = this.atUs[count - 1]!;
    for (const column of [this.atUs, this.about, ...this.values]) column.copyWithin(0, count, this.length);
    this.length -= count;
    this.place -= count;
    return lastUs;
  }

  /** Drops the rows that aren't applied. */
  truncate(): void {
    this.length = this.place;
  }

  clear(): void {
    this.length = this.place = 0;
  }

  private makeRoom(wanted: number): void {
    if (wanted <= this.about.length) return;
    const room = Math.max(wanted, Math.ceil(this.about.length * 1.6));
    this.atUs = grown(this.atUs, new Float64Array(room));
    this.about = grown(this.about, new Uint32Array(room));
    for (const [index, column] of this.values.entries()) this.values[index] = grown(column, new Uint32Array(room));
  }
}

export function grown<T extends { set(from: ArrayLike<number>): void }>(from: ArrayLike<number>, into: T): T {
  into.set(from);
  return into;
}

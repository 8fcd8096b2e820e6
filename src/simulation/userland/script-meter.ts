import { limitMessage } from '../apimachinery/limit-error.ts';
import type { ProgramIo, ProgramWait } from '../contracts/programs.ts';

/** How many list items a script may hold in total. Unlike repeated strings, they take real memory in the simulator. */
export const MAX_ITEMS = 12_000_000;
export const TOO_MANY_ITEMS = limitMessage('the lists are too large', `${MAX_ITEMS} items in total`);

/** A repeated string may be longer than others, because examples of a memory leak often take 10 MiB at a time. */
export const LONGEST_REPEAT = 10_485_760;

const MEASURE_AFTER_ITEMS = 2_000_000;
/** Smaller lists aren't worth remembering. */
const LARGE_LIST = 1_000;

/** Statements per ms of CPU time. After RESTLESS statements, each costs more, so a busy loop takes less real time. */
const STATEMENTS_PER_MS = 500;
const RESTLESS = 500_000;
const MEMORY_MAX = '/sys/fs/cgroup/memory.max';
const MIB = 1_048_576;
/** The most that a list item takes without its text. */
const ITEM_BYTES = 72;

interface Weight {
  readonly bytes: number;
  readonly items: number;
}

/**
 * Charges a script's CPU time and memory to its container. Measuring a large heap is expensive, so it also decides when
 * that is due. Differs: a script's statement costs 2 µs of CPU time, and 2 ms after the first 500,000. Its memory is
 * estimated from the strings and lists that its variables hold.
 */
export class ScriptMeter<Scope> {
  statements = 0;
  /** The scopes of the calls in progress, whose variables are still in use. */
  private readonly callers: Scope[] = [];
  private readonly counted = new WeakSet<readonly unknown[]>();
  /** What it has created since the last measurement, and the length of all strings that it ever created. */
  private newItems = 0;
  private newBytes = 0;
  private textBytes = 0;
  private last: Weight = { bytes: 0, items: 0 };
  private dueAfterBytes = MIB;
  private dueAtStatement = 512;
  /** The statement at which it last woke from a wait, and the time at which it last ran. */
  private wokeAt = 0;
  private ranUs = 0;
  private readonly measuresRarely: boolean;
  private readonly io: ProgramIo;
  private readonly weigh: (scopes: readonly Scope[]) => Weight;

  constructor(io: ProgramIo, weigh: (scopes: readonly Scope[]) => Weight) {
    this.io = io;
    this.weigh = weigh;
    this.measuresRarely = io.spec.leniency?.ignoresCgroups === true;
  }

  /** Counts a statement. If it returns true, run `compute`. */
  count(): boolean {
    if (this.last.bytes >= MIB && this.io.nowUs() !== this.ranUs) {
      [this.wokeAt, this.ranUs] = [this.statements, this.io.nowUs()];
      this.dueAtStatement = Math.min(this.dueAtStatement, this.statements + this.last.items / 16);
    }
    return ++this.statements % STATEMENTS_PER_MS === 0;
  }

  /** `isBounded` is true in a loop that is sure to end. */
  *compute(isBounded = false): Generator<ProgramWait, void, unknown> {
    yield this.io.compute(this.statements > RESTLESS && !isBounded ? 1_000_000 : 1_000);
    this.ranUs = this.io.nowUs();
  }

  /** Counts a string or a list that an operation returned, unless the list was counted before. */
  add(made: string | readonly unknown[]): void {
    if (typeof made === 'string') {
      this.newBytes += made.length;
      this.textBytes += made.length;
    } else if (made.length >= LARGE_LIST && !this.counted.has(made)) {
      this.counted.add(made);
      this.newItems += made.length;
      this.newBytes += 8 * made.length;
    }
  }

  /** Whether it has created enough to be measured, even in the middle of a statement. */
  get hasGrown(): boolean {
    return !this.measuresRarely && this.newBytes >= this.dueAfterBytes;
  }

  /** Whether to measure before the next statement. */
  get isDue(): boolean {
    const { statements } = this;
    if (this.hasGrown || this.newItems > MEASURE_AFTER_ITEMS) return true;
    return this.measuresRarely
      ? statements >= 512 && (statements & (statements - 1)) === 0
      : statements >= this.dueAtStatement;
  }

  /** Call this before repeating a string. One that is too long to simulate can still exceed the container's limit. */
  *expect(bytes: number): Generator<ProgramWait, void, unknown> {
    if (this.measuresRarely || !(bytes > LONGEST_REPEAT && bytes > Number(this.io.files.read(MEMORY_MAX)))) return;
    this.io.useMemory(bytes);
    yield 0;
  }

  /** Runs a call that was made in `scope`. */
  *during<T>(scope: Scope, call: Generator<ProgramWait, T, unknown>): Generator<ProgramWait, T, unknown> {
    this.callers.push(scope);
    try {
      return yield* call;
    } finally {
      this.callers.splice(this.callers.lastIndexOf(scope), 1);
    }
  }

  /** Reports the memory in use, and returns its number of list items. If the script is OOM-killed, it never returns. */
  *measure(scope: Scope): Generator<ProgramWait, number, unknown> {
    const { statements, measuresRarely } = this;
    const { bytes: reached, items } = this.weigh(measuresRarely ? [scope] : [...new Set([scope, ...this.callers])]);
    // A string that is referred to many times was still created only once.
    const bytes = measuresRarely ? reached : Math.min(reached, this.textBytes + items * ITEM_BYTES);
    const wasGarbage = this.hasGrown && bytes - this.last.bytes < this.newBytes / 16;
    this.dueAfterBytes = Math.max(MIB, bytes / 32, 2 * items, wasGarbage ? 2 * this.dueAfterBytes : 0);
    this.dueAtStatement = statements + Math.max(items / 16, (statements - (bytes < MIB ? 0 : this.wokeAt)) / 4);
    this.last = { bytes, items };
    this.io.useMemory(bytes);
    yield this.newItems > MEASURE_AFTER_ITEMS ? this.io.compute(10_000) : 0;
    [this.newItems, this.newBytes, this.ranUs] = [0, 0, this.io.nowUs()];
    return items;
  }
}

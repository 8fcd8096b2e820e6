import { type Frame, type OutputRecord, type OwnValue, plainColumns } from '../../../protocol/index.ts';
import { hasSecrets } from '../auth/secret-access.ts';
import type { ServerHost } from '../server-host.ts';
import type { ChroniclePlace, Passage } from './chronicle.ts';
import { redactObservation, withProjectableCommands } from './redact.ts';
import { splitStudentValues } from './student-values.ts';

/** A serialized frame without its sequence number, which differs for each viewer. */
export interface SharedFrame {
  /** What follows `{"type":"frame","seq":N,`. */
  readonly rest: Buffer;
  /** The same for a frame without any news, which can follow this one. Never compressed. */
  readonly still: Buffer;
  /** Whether `rest` is compressed with raw DEFLATE. */
  readonly isDeflated?: boolean;
  /** The frame's `sinceUs`, or 0 if it has none. */
  readonly earliestUs: number;
  /** In a class, the terminal output, which `rest` leaves out because each page gets only its own. */
  readonly output: readonly OutputRecord[];
  /** In a class, the values that `rest` leaves out for everyone but the teacher, by their owner. */
  readonly own: ReadonlyMap<string, readonly OwnValue[]>;
  readonly nowUs: number;
  /** The clock state and time as one string, for comparison. */
  readonly clock: string;
  /** The position at which the next frame starts. */
  readonly next: ChroniclePlace;
}

/**
 * Larger frames are expensive to serialize, so they stay cached even though that delays the newest changes by a frame.
 */
const LARGE_BYTES = 32 * 1024;
export const KEPT_MS = 2_000;
const NO_NEWS = { changes: [], messages: [], fates: [], rates: [], marks: [], bookmarks: [] };

/**
 * Caches serialized frames for the viewers of one host. Viewers at the same position, such as a class that opens the
 * page together, share the same bytes.
 */
export class Frames {
  /** A viewer gets at most one frame for each value. */
  step = 0;
  protected readonly serverHost: ServerHost;
  protected readonly written = new Map<string, { readonly frame: SharedFrame; readonly atMs: number }>();
  private readonly isClass: boolean;

  constructor(serverHost: ServerHost, isClass = false) {
    this.isClass = isClass;
    this.serverHost = serverHost;
  }

  /** The `clock` value of a frame created now. */
  get clock(): string {
    return `${JSON.stringify(this.serverHost.clockState)}${this.serverHost.nowUs}`;
  }

  /** Call this when a new run starts. */
  forget(): void {
    this.written.clear();
  }

  /** Call this on each turn. Only large, recent frames stay cached. */
  turn(): void {
    this.step++;
    const oldestMs = performance.now() - KEPT_MS;
    for (const [key, { frame, atMs }] of this.written)
      if (frame.rest.length < LARGE_BYTES || atMs < oldestMs) this.written.delete(key);
  }

  /**
   * The next frame for a viewer that has read up to `place` (undefined if it's new) and last saw the clock at
   * `sinceUs`. A `readOnly` viewer gets no Secrets, and in a class no student's values.
   */
  after(place: ChroniclePlace | undefined, sinceUs: number, readOnly = false): SharedFrame {
    const key = [readOnly, ...Object.values(place ?? {})].join();
    const known = this.written.get(key);
    if (known !== undefined && known.frame.nowUs >= sinceUs) return known.frame;
    const frame = this.write(place, readOnly);
    this.written.set(key, { frame, atMs: performance.now() });
    return frame;
  }

  /** Reads the contents of a frame, and advances `place` past them. */
  protected read(place: ChroniclePlace): Passage {
    return this.serverHost.chronicle.read(place);
  }

  protected write(place: ChroniclePlace | undefined, readOnly: boolean): SharedFrame {
    const { branch, chronicle, clockState: clock, run } = this.serverHost;
    const { cluster, observer } = run;
    const next = { ...(place ?? chronicle.beginning()) };
    const { more, ...passage } = this.read(next);
    // A new viewer of a large cluster gets its full state.
    const fleet = place === undefined ? observer.wholeFleet() : passage.fleet;
    const visible = readOnly && hasSecrets(run) ? redactObservation(passage) : passage;
    const shown = this.isClass ? { ...withProjectableCommands(visible), output: undefined } : visible;
    const { shared, own } =
      this.isClass && readOnly ? splitStudentValues(shown, run) : { shared: shown, own: new Map() };
    const moment = {
      branch,
      nowUs: cluster.nowUs,
      revision: cluster.store?.revision ?? 0,
      clock,
      ...(this.isClass && more && { isPartial: true }),
      upcoming: observer.waits.upcoming(cluster.nowUs),
    };
    const bytesOf = (frame: Omit<Frame, 'type' | 'seq' | 'output'>): Buffer =>
      Buffer.from(JSON.stringify(frame, fleet && plainColumns).slice(1));
    const [rest, still] = [
      bytesOf({ ...moment, ...shared, ...(fleet && { fleet }) }),
      bytesOf({ ...moment, ...NO_NEWS }),
    ];
    const output = this.isClass ? passage.output : [];
    return {
      rest,
      still,
      output,
      own,
      earliestUs: passage.sinceUs ?? 0,
      nowUs: cluster.nowUs,
      clock: this.clock,
      next,
    };
  }
}

import { deflateRawSync } from 'node:zlib';
import type { ChroniclePlace, Passage } from './chronicle.ts';
import { Frames, KEPT_MS, type SharedFrame } from './frames.ts';
import { RECENT_US, withRecentHistory } from './recent-history.ts';

/** The next step waits until a frame has been paid for at this rate, but no longer than `MAX_WAIT_MS`. */
const BYTES_PER_MS = 30;
const MAX_WAIT_MS = 200;
/** A smaller message gains too little from compression. */
export const MIN_DEFLATED_BYTES = 1_000;

/**
 * The frames for students, who share a classroom's Wi-Fi. They have only the recent history, and are
 * compressed once for all pages. The pages advance in steps, so that they stay at the same position and share the bytes.
 * A quiet cluster takes a step on every turn, and a busy one fewer, because larger frames compress better.
 */
export class CompactFrames extends Frames {
  private stepAtMs = 0;
  /** The size of this step's smallest frame. A larger one is for a page that is catching up. */
  private stepBytes: number | undefined;
  private readonly openings = new WeakSet<SharedFrame>();

  /** Starts the next step if it's due. Only recent frames with the full state stay cached. */
  override turn(): void {
    const nowMs = performance.now();
    if (nowMs < this.stepAtMs + Math.min(MAX_WAIT_MS, (this.stepBytes ?? 0) / BYTES_PER_MS)) return;
    this.step++;
    this.stepAtMs = nowMs;
    this.stepBytes = undefined;
    for (const [key, { frame, atMs }] of this.written)
      if (!this.openings.has(frame) || atMs < nowMs - KEPT_MS) this.written.delete(key);
  }

  /** Makes the next step due now. */
  hurry(): void {
    this.stepAtMs = -Infinity;
  }

  /** After the clock has jumped, a cached opening would need a second frame that is as large. */
  override after(place: ChroniclePlace | undefined, sinceUs: number, readOnly?: boolean): SharedFrame {
    return super.after(place, place ? sinceUs : this.serverHost.nowUs - RECENT_US, readOnly);
  }

  protected override read(place: ChroniclePlace): Passage {
    const isNew = place.changes < 0;
    return withRecentHistory(this.serverHost.chronicle.read(place, Infinity), isNew);
  }

  protected override write(place: ChroniclePlace | undefined, readOnly: boolean): SharedFrame {
    const plain = super.write(place, readOnly);
    const isSmall = plain.rest.length < MIN_DEFLATED_BYTES;
    const frame = isSmall ? plain : { ...plain, rest: deflateRawSync(plain.rest), isDeflated: true };
    if (place === undefined) this.openings.add(frame);
    else this.stepBytes = Math.min(this.stepBytes ?? Infinity, frame.rest.length);
    return frame;
  }
}

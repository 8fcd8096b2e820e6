import { deflateRawSync } from 'node:zlib';
import type { ChroniclePlace, Passage } from './chronicle.ts';
import { Frames, KEPT_MS, type SharedFrame } from './frames.ts';
import { RECENT_US, withRecentHistory } from './recent-history.ts';

/** The next step waits until the last one has been paid for at each of these rates, but no longer than its `maxMs`. */
const RATES = [
  { bytesPerMs: 30, maxMs: 200 },
  { bytesPerMs: 42, maxMs: 2_000 },
];
/** A larger frame is for a page that is catching up, which shouldn't hold up the others. */
const MAX_COUNTED_BYTES = 84_000;
/** A smaller message gains too little from compression. */
export const MIN_DEFLATED_BYTES = 1_000;

/**
 * The frames for students, who share a classroom's Wi-Fi. They have only the recent history, and are
 * compressed once for all pages. The pages advance in steps, so that they stay at the same position and share the bytes.
 * A quiet cluster takes a step on every turn, and a busy one fewer, because larger frames compress better.
 */
export class CompactFrames extends Frames {
  private stepAtMs = 0;
  /** What the pages have got in this step, apart from the full state. */
  private sent = { frames: 0, bytes: 0 };
  private readonly openings = new WeakSet<SharedFrame>();

  /** Starts the next step if it's due. Only recent frames with the full state stay cached. */
  override turn(): void {
    const nowMs = performance.now();
    const bytes = this.sent.bytes / (this.sent.frames || 1);
    if (RATES.some(({ bytesPerMs, maxMs }) => nowMs < this.stepAtMs + Math.min(maxMs, bytes / bytesPerMs))) return;
    this.step++;
    this.stepAtMs = nowMs;
    this.sent = { frames: 0, bytes: 0 };
    for (const [key, { frame, atMs }] of this.written)
      if (!this.openings.has(frame) || atMs < nowMs - KEPT_MS) this.written.delete(key);
  }

  /** After the clock has jumped, a cached opening would need a second frame that is as large. */
  override after(place: ChroniclePlace | undefined, sinceUs: number, readOnly?: boolean): SharedFrame {
    if (!place) return super.after(place, this.serverHost.nowUs - RECENT_US, readOnly);
    const frame = super.after(place, sinceUs, readOnly);
    this.sent = {
      frames: this.sent.frames + 1,
      bytes: this.sent.bytes + Math.min(MAX_COUNTED_BYTES, frame.rest.length),
    };
    return frame;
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
    return frame;
  }
}

import { randomBytes } from 'node:crypto';
import { BoundedCache, getOrInsert, memoized } from '../../../protocol/collections.ts';
import { type ApiRequest, mapRequestTimestamps } from '../../../simulation/cluster/api.ts';
import type { ServerHost } from '../server-host.ts';

/** What the simulation's clock shows at virtual time 0: 2025-01-01T00:00:00Z. */
const EPOCH_MS = Date.UTC(2025, 0, 1);
/** How far in the future a timestamp, such as a token's expiry, can be and still be converted. */
const AHEAD_MS = 25 * 3_600_000;
/** The offset is recalculated when the cluster's clock lags the wall clock by more than this. */
const TOLERANCE_MS = 10_000;
const LEAST_MARGIN_MS = 500;
const MOST_MARGIN_MS = 8_000;
const MOST_TEXTS = 20_000;

/** Marks timestamps in JSON for `outward`. It's random so that client text can't be mistaken for a timestamp. */
const MARK = randomBytes(9).toString('base64url');
export const markInstant = (instant: string): string => MARK + instant;

const marked = new RegExp(`"${MARK}([^"]*)"`, 'g');
const wholeInstant = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(\.\d+)?Z$/;

/**
 * Converts timestamps between cluster time and wall-clock time, because external clients such as `kubectl describe`
 * compute ages from their own clock. The offset is stable while virtual time keeps pace with real time. After a jump,
 * all timestamps shift. Timestamps outside the cluster's lifetime, and ordinary strings, are unchanged.
 */
export class WallClock {
  private readonly nowMs: () => number;
  private readonly realMs: () => number;
  private readonly speed: () => number;
  /** Always a whole number of seconds. */
  private offsetMs = 0;
  private readonly texts = new BoundedCache<string, string>(MOST_TEXTS);

  /**
   * `nowMs` is virtual ms since the start, `realMs` is ms since 1970, and `speed` is virtual seconds per real second.
   */
  constructor(nowMs: () => number, realMs: () => number = Date.now, speed: () => number = () => 1) {
    this.nowMs = nowMs;
    this.realMs = realMs;
    this.speed = speed;
  }

  /** Converts the marked timestamps in a JSON string to wall-clock time. */
  outward(json: string): string {
    this.set();
    return json.replace(marked, (_, instant: string) => `"${this.shown(instant)}"`);
  }

  /** Converts one timestamp to wall-clock time. */
  show(instant: string): string {
    this.set();
    return this.shown(instant);
  }

  /** Converts the timestamps in a client's request to cluster time. */
  inward(request: ApiRequest): ApiRequest {
    this.set();
    return mapRequestTimestamps(request, (instant) => {
      const [, seconds, fraction = ''] = wholeInstant.exec(instant) ?? [];
      return seconds === undefined ? instant : `${this.moved(seconds, this.offsetMs, -this.offsetMs)}${fraction}Z`;
    });
  }

  private shown(instant: string): string {
    const [, seconds, fraction = ''] = wholeInstant.exec(instant) ?? [];
    if (seconds === undefined) return instant;
    const text = getOrInsert(this.texts, seconds, () => this.moved(seconds, 0, this.offsetMs));
    return `${text}${fraction}Z`;
  }

  /** Shifts a timestamp by `byMs` if it's within the cluster's lifetime, which starts `fromMs` after `EPOCH_MS`. */
  private moved(seconds: string, fromMs: number, byMs: number): string {
    const atMs = Date.parse(`${seconds}Z`);
    const sinceMs = atMs - EPOCH_MS - fromMs;
    return sinceMs >= 0 && sinceMs <= this.nowMs() + AHEAD_MS
      ? new Date(atMs + byMs).toISOString().slice(0, 19)
      : seconds;
  }

  /**
   * Updates the offset so that the cluster's current time is never in the future. A faster cluster gets a larger
   * margin, so that an object read twice has the same timestamps.
   */
  private set(): void {
    const wantedMs = this.realMs() - EPOCH_MS - this.nowMs();
    if (this.offsetMs <= wantedMs && wantedMs - this.offsetMs <= TOLERANCE_MS) return;
    const marginMs = Math.min(MOST_MARGIN_MS, LEAST_MARGIN_MS * Math.max(1, 2 * (this.speed() - 1)));
    this.offsetMs = Math.floor((wantedMs - marginMs) / 1000) * 1000;
    this.texts.clear();
  }
}

/** The wall clock shared by all clients of a cluster. */
export const wallClockOf = memoized((serverHost: ServerHost): WallClock => {
  const speed = (): number => (typeof serverHost.speed === 'number' ? serverHost.speed : Infinity);
  return new WallClock(() => serverHost.nowUs / 1000, Date.now, speed);
});

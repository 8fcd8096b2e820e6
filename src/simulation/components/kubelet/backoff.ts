interface Entry {
  backoffUs: number;
  lastUpdateUs: number;
}

/**
 * Exponential backoff by key, without jitter. An entry resets after it's unused for twice the maximum delay. Source:
 * client-go v0.32 util/flowcontrol/backoff.go.
 */
export class Backoff {
  private readonly entries = new Map<string, Entry>();
  private readonly initialUs: number;
  private readonly maxUs: number;

  constructor(initialUs: number, maxUs: number) {
    this.initialUs = Math.min(initialUs, maxUs);
    this.maxUs = maxUs;
  }

  get(key: string): number {
    return this.entries.get(key)?.backoffUs ?? 0;
  }

  /** Lengthens the delay; `eventUs` is when the last failure happened. */
  next(key: string, eventUs: number, nowUs: number): void {
    const entry = this.entries.get(key);
    if (!entry || this.expired(entry, eventUs)) {
      this.entries.set(key, { backoffUs: this.initialUs, lastUpdateUs: nowUs });
      return;
    }
    entry.backoffUs = entry.backoffUs * 2 > this.maxUs ? this.maxUs : entry.backoffUs * 2;
    entry.lastUpdateUs = nowUs;
  }

  /** Whether the delay counted from an event is still running. */
  isInBackOffSince(key: string, eventUs: number, nowUs: number): boolean {
    const entry = this.entries.get(key);
    if (!entry || this.expired(entry, eventUs)) return false;
    return nowUs - eventUs < entry.backoffUs;
  }

  /** Whether the delay counted from the last `next` is still running. */
  isInBackOffSinceUpdate(key: string, nowUs: number): boolean {
    const entry = this.entries.get(key);
    if (!entry || this.expired(entry, nowUs)) return false;
    return nowUs - entry.lastUpdateUs < entry.backoffUs;
  }

  forget(key: string): void {
    this.entries.delete(key);
  }

  private expired(entry: Entry, eventUs: number): boolean {
    return eventUs - entry.lastUpdateUs > this.maxUs * 2;
  }
}

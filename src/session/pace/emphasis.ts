import type { Highlight } from '../../simulation/cluster/observe/highlights.ts';

/** The real time that an event gets: first the clock nearly stops, and then it runs at 1× while the effects appear. */
export interface Beat {
  readonly holdMs: number;
  readonly lingerMs: number;
  /** The speed of the hold, in virtual ms per real ms. */
  readonly holdSpeed?: number;
}

const HOLD_SPEED = 0.0001;
const FIRST: Beat = { holdMs: 1_100, lingerMs: 400 };
const REPEATED: Beat = { holdMs: 300, lingerMs: 350 };
/** A fault or an outage is something to watch, not to read. */
const OUTAGE: Beat = { holdMs: 0, lingerMs: 1_500 };
/** An older highlight is ignored, because it was skipped or played at another speed. */
const RECENT_US = 100_000;

export const beatOf = ({ kind }: Highlight, isRepeated: boolean): Beat =>
  kind === 'fault' || kind === 'failed-requests' ? OUTAGE : isRepeated ? REPEATED : FIRST;

/** Gives each highlight its real time on screen. */
export class Emphasis {
  /** Counts the beats, so that a turn can end when one starts. */
  beats = 0;
  holdSpeed = HOLD_SPEED;
  private highlight: Highlight | undefined;
  private readonly seen = new Set<string>();
  private holdMs = 0;
  private lingerMs = 0;

  /**
   * Call this before each turn in free play. A command clears the latest highlight, which ends its emphasis. A decision
   * that was shown before gets a beat only after a fault.
   */
  look(latest: Highlight | undefined, nowUs: number, isFault: boolean, needsBeat = true): void {
    if (latest === this.highlight) return;
    this.highlight = latest;
    if (!latest || nowUs - latest.atUs > RECENT_US) return this.clear();
    const beat = beatOf(latest, this.seen.has(latest.name));
    if (needsBeat && (isFault || beat !== REPEATED)) this.start(beat);
    this.seen.add(latest.name);
  }

  start({ holdMs, lingerMs, holdSpeed = HOLD_SPEED }: Beat): void {
    this.beats++;
    // Events that coincide share the longer beat.
    this.holdMs = Math.max(this.holdMs, holdMs);
    this.lingerMs = lingerMs;
    this.holdSpeed = holdSpeed;
  }

  /** Keeps the clock at 1× for at least this long. */
  lingerFor(lingerMs: number): void {
    this.lingerMs = Math.max(this.lingerMs, lingerMs);
  }

  clear(): void {
    this.holdMs = this.lingerMs = 0;
  }

  endHold(): void {
    this.holdMs = 0;
  }

  /** Spends real time on a hold. Returns false if there is none. */
  hold(elapsedMs: number): boolean {
    if (this.holdMs <= 0) return false;
    this.holdMs -= elapsedMs;
    return true;
  }

  /** Spends real time at 1×. Returns false if the clock may speed up. */
  linger(elapsedMs: number): boolean {
    if (this.lingerMs <= 0) return false;
    this.lingerMs -= elapsedMs;
    return true;
  }
}

import type { Highlight } from '../../simulation/cluster/observe/highlights.ts';

/** Real ms for which the clock nearly stops at a decision, so that it can be read. */
const DECISION_MS = 2_000;
/**
 * Real ms at 1× before the clock may speed up again: after a fault, the first failed requests, or a pod becoming Ready.
 */
const LINGER_MS = 3_000;
/** An older highlight is ignored, because it was skipped or played at another speed. */
const RECENT_US = 100_000;

/** Gives each highlight its real time on screen. */
export class Emphasis {
  private highlight: Highlight | undefined;
  private holdMs = 0;
  private lingerMs = 0;

  /** Call this before each turn. A command clears the latest highlight, which ends its emphasis. */
  look(latest: Highlight | undefined, nowUs: number): void {
    if (latest === this.highlight) return;
    this.highlight = latest;
    if (!latest || nowUs - latest.atUs > RECENT_US) return this.clear();
    this.holdMs = latest.kind === 'decision' || latest.kind === 'ready' ? DECISION_MS : 0;
    if (latest.kind !== 'decision') this.lingerMs = LINGER_MS;
  }

  clear(): void {
    this.holdMs = this.lingerMs = 0;
  }

  /** Spends real time on a decision. Returns false if none is being shown. */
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

import type { FrameWatcher } from './ui/frames.ts';

/** Percentiles of one measure, in real ms. */
export interface Percentiles {
  readonly p50: number;
  readonly p95: number;
  readonly max: number;
}

/** Covers the frames since the last call. `work`: main-thread ms per frame. `interval`: ms between frames. */
export interface FrameStats {
  readonly frames: number;
  readonly work: Percentiles;
  readonly interval: Percentiles;
}

const KEPT = 10_000;

function percentiles(values: readonly number[]): Percentiles {
  const sorted = values.toSorted((a, b) => a - b);
  const at = (share: number): number => sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? 0;
  return { p50: at(0.5), p95: at(0.95), max: sorted.at(-1) ?? 0 };
}

/**
 * Measures browser frames from the first animation callback to the first task after painting, plus the time spent
 * processing the host's frames between them.
 */
export class FrameStatistics implements FrameWatcher {
  /** A script that has asked for statistics expects frames from a still page too. */
  isAwake = false;
  private work: number[] = [];
  private intervals: number[] = [];
  private lastMs = 0;
  private pendingMs = 0;
  /** Start time of the current frame. Undefined between frames. */
  private startMs: number | undefined;

  /** Adds work done between frames to the next frame. Work done during a frame is already measured. */
  worked(ms: number): void {
    if (this.startMs === undefined) this.pendingMs += ms;
  }

  take(): FrameStats {
    const stats = { frames: this.work.length, work: percentiles(this.work), interval: percentiles(this.intervals) };
    this.isAwake = true;
    this.work = [];
    this.intervals = [];
    return stats;
  }

  begun(nowMs: number): void {
    if (this.lastMs > 0) this.intervals.push(nowMs - this.lastMs);
    this.lastMs = nowMs;
    this.startMs = performance.now();
    if (this.intervals.length > KEPT) this.intervals.shift();
  }

  stopped(): void {
    this.lastMs = 0;
  }

  done(): void {
    if (this.startMs === undefined) return;
    this.work.push(performance.now() - this.startMs + this.pendingMs);
    this.pendingMs = 0;
    this.startMs = undefined;
    if (this.work.length > KEPT) this.work.shift();
  }
}

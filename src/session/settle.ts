import type { HeadlessCluster } from './headless-cluster.ts';

/** What counts as settled. Times are in virtual µs. */
export interface Settling {
  /** The time between two checks. */
  readonly stepUs: number;
  /** How long to keep trying. */
  readonly limitUs: number;
  /** The least time without a change. */
  readonly quietUs: number;
  /** Returns the time of the last change that matters. It's called once after every step. */
  lastChangeUs(): number;
  /** Whether a timer may still cause a change, although there has been none for `unchangedUs`. */
  isWaiting(unchangedUs: number): boolean;
}

/** Runs a cluster until it has settled. Returns false if it's still changing at the limit. */
export function settle(cluster: HeadlessCluster, settling: Settling): boolean {
  const endUs = cluster.nowUs + settling.limitUs;
  while (cluster.nowUs < endUs) {
    cluster.advance(Math.min(settling.stepUs, endUs - cluster.nowUs));
    const unchangedUs = cluster.nowUs - settling.lastChangeUs();
    if (unchangedUs >= settling.quietUs && !settling.isWaiting(unchangedUs)) return true;
  }
  return false;
}

const MINUTE_US = 60_000_000;
/** --initial-node-group-backoff-duration, --max-node-group-backoff-duration, --node-group-backoff-reset-timeout. */
const FIRST_US = 5 * MINUTE_US;
const LONGEST_US = 30 * MINUTE_US;
const FORGOTTEN_US = 180 * MINUTE_US;

/**
 * Tracks how long scale-up is blocked after the provider rejects a request. Source: kubernetes autoscaler v1.32
 * cluster-autoscaler/utils/backoff/exponential_backoff.go.
 */
export class Backoff {
  /** The provider's error message. */
  private error = '';
  private untilUs = 0;
  private failedUs = 0;
  private lastUs = 0;
  private isWaiting = false;

  /** Records a failure and returns the backoff duration. */
  fail(error: string, nowUs: number): number {
    const isFirst = this.lastUs === 0 || nowUs - this.failedUs > FORGOTTEN_US;
    this.lastUs = isFirst ? FIRST_US : Math.min(LONGEST_US, 2 * this.lastUs);
    this.error = error;
    this.failedUs = nowUs;
    this.untilUs = nowUs + this.lastUs;
    this.isWaiting = true;
    return this.lastUs;
  }

  /** Resets the backoff once all requested nodes have arrived. */
  forget(): void {
    this.lastUs = 0;
  }

  /** Returns why scale-up is blocked and when the block ends, or undefined if it isn't blocked. */
  at(nowUs: number): { readonly error: string; readonly untilUs: number } | undefined {
    return nowUs < this.untilUs ? { error: this.error, untilUs: this.untilUs } : undefined;
  }

  /** Returns true once, on the first call after the backoff ends. */
  hasEnded(nowUs: number): boolean {
    if (!this.isWaiting || nowUs < this.untilUs) return false;
    this.isWaiting = false;
    return true;
  }
}

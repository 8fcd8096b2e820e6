/** A token bucket. It starts full and refills in real time. */
export class Budget {
  private left: number;
  private atMs: number;
  private readonly burst: number;
  private readonly perSecond: number;
  private readonly nowMs: () => number;

  constructor(burst: number, perSecond: number, nowMs = () => performance.now()) {
    this.left = this.burst = burst;
    this.perSecond = perSecond;
    this.nowMs = nowMs;
    this.atMs = nowMs();
  }

  /** How long until `amount` is available, in ms. */
  waitMs(amount = 1): number {
    const nowMs = this.nowMs();
    this.left = Math.min(this.burst, this.left + ((nowMs - this.atMs) / 1_000) * this.perSecond);
    this.atMs = nowMs;
    return Math.max(0, ((amount - this.left) / this.perSecond) * 1_000);
  }

  /** Takes `amount` if it's available. */
  take(amount = 1): boolean {
    if (this.waitMs(amount) > 0) return false;
    this.left -= amount;
    return true;
  }

  /** Takes `amount` even if that leaves a debt. */
  charge(amount: number): void {
    this.waitMs();
    this.left -= amount;
  }
}

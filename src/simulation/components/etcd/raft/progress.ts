/**
 * The leader's view of a follower. In `probe`, the leader searches for where the logs match, one message at a time. In
 * `replicate`, it streams new entries. In `snapshot`, the follower is so far behind that it gets the whole state.
 * Source: etcd-io/raft v3.5 tracker/progress.go.
 */
export class Progress {
  /** The newest entry that the follower is known to have. */
  match = 0;
  /** The next entry to send. */
  next: number;
  state: 'probe' | 'replicate' | 'snapshot' = 'probe';
  /** Whether the follower responded since the last quorum check. */
  active = false;
  /** True while a probe is in flight, since more probes wouldn't add information. */
  paused = false;
  /** Index of the snapshot that it was sent. */
  snapshot = 0;
  private waited = false;

  constructor(next: number) {
    this.next = next;
  }

  /** Records that the follower has everything up to `index`. Returns false if that was already known. */
  acknowledge(index: number): boolean {
    const isNews = index > this.match;
    if (isNews) {
      this.match = index;
      this.paused = false;
    }
    this.next = Math.max(this.next, index + 1);
    return isNews;
  }

  /**
   * Handles the follower's rejection of the entries after `refused`. The logs may match at `hint`. Returns false if the
   * rejection is stale.
   */
  refuse(refused: number, hint: number): boolean {
    if (this.state === 'replicate' ? refused <= this.match : this.next - 1 !== refused) return false;
    this.next = this.state === 'replicate' ? this.match + 1 : Math.max(Math.min(refused, hint + 1), 1);
    this.paused = false;
    return true;
  }

  probe(): void {
    this.next = this.match + 1;
    this.enter('probe');
  }

  replicate(): void {
    this.next = this.match + 1;
    this.enter('replicate');
  }

  sendSnapshot(index: number): void {
    this.enter('snapshot');
    this.snapshot = index;
  }

  /** Called once per election timeout. A snapshot that isn't acknowledged within a full timeout is considered lost. */
  giveUpSnapshot(): void {
    if (this.state !== 'snapshot') return;
    if (this.waited) this.probe();
    else this.waited = true;
  }

  private enter(state: Progress['state']): void {
    this.state = state;
    this.paused = false;
    this.snapshot = 0;
    this.waited = false;
  }
}

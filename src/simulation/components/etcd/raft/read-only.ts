import type { MemberId } from './messages.ts';

/** A read that waits for the leader to confirm its leadership. */
export interface PendingRead {
  readonly context: string;
  /** The requester: the leader itself or a follower. */
  readonly from: MemberId;
  /** The commit index at the time of the request. A member can serve the read once it has applied this index. */
  readonly index: number;
  readonly acks: Set<MemberId>;
}

/**
 * Pending reads in arrival order. Confirming one also confirms all earlier ones. Source: etcd-io/raft v3.5
 * read_only.go.
 */
export class ReadOnly {
  private reads: PendingRead[] = [];

  add(read: PendingRead): void {
    this.reads.push(read);
  }

  /** The newest read, which the next heartbeats confirm too. */
  get last(): string {
    return this.reads.at(-1)?.context ?? '';
  }

  /** Records a member's response to the heartbeat for `context`. Returns the reads that a quorum has now confirmed. */
  acknowledge(context: string, from: MemberId, quorum: number): readonly PendingRead[] {
    const at = this.reads.findIndex((read) => read.context === context);
    if (at < 0 || this.reads[at].acks.add(from).size < quorum) return [];
    return this.reads.splice(0, at + 1);
  }
}

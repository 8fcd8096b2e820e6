import type { LogEntry, MemberId, Snapshot } from './messages.ts';

/** The state that a member must persist across crashes. */
export interface HardState {
  readonly term: number;
  /** The member that it voted for in this term. */
  readonly vote: MemberId;
  readonly commit: number;
}

/**
 * The work that raft needs from its host, in order: persist, send messages, then apply. Source: etcd-io/raft v3.5
 * node.go, Ready.
 */
export interface Ready {
  /** Undefined if unchanged. */
  readonly hardState: HardState | undefined;
  /** The entries to persist. They may overwrite entries with the same index. */
  readonly entries: readonly LogEntry[];
  /** Replaces the state machine and the log up to the snapshot's index. */
  readonly snapshot: Snapshot | undefined;
  /** The entries to apply, in order. */
  readonly committed: readonly LogEntry[];
  /** True if the term, vote or entries changed. A follower must then persist them before it sends messages. */
  readonly mustSync: boolean;
}

/** A member's write-ahead log. */
export class RaftStorage {
  hardState: HardState = { term: 0, vote: 0, commit: 0 };
  /** The last compacted entry. */
  before: { readonly index: number; readonly term: number } = { index: 0, term: 0 };
  entries: LogEntry[] = [];

  save({ hardState, entries, snapshot }: Ready): void {
    if (snapshot) {
      this.before = { index: snapshot.index, term: snapshot.term };
      this.entries = [];
    }
    if (entries.length > 0) {
      this.entries.length = entries[0].index - this.before.index - 1;
      for (const entry of entries) this.entries.push(entry);
    }
    if (hardState) this.hardState = hardState;
  }

  /** Discards entries up to `index`. */
  compact(index: number): void {
    const count = index - this.before.index;
    if (count <= 0) return;
    this.before = { index, term: this.entries[count - 1].term };
    this.entries.splice(0, count);
  }
}

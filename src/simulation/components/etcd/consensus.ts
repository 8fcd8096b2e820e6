import {
  type Actor,
  Future,
  type MessageKind,
  type Process,
  type RandomStream,
  type SpanId,
} from '../../engine/index.ts';
import type { EtcdError, EtcdMembers, TxnRequest, TxnResponse } from '../../contracts/etcd.ts';
import type { MemberChange } from './membership.ts';

/** A command that members replicate in order. */
export type Command =
  | { readonly op: 'txn'; readonly request: TxnRequest }
  | { readonly op: 'compact'; readonly revision: number }
  | { readonly op: 'leaseGrant'; readonly ttlUs: number }
  | { readonly op: 'leaseRevoke'; readonly lease: number }
  | MemberChange;

/** A proposed command, with the span that caused it. */
export interface Entry {
  readonly command: Command;
  readonly span: SpanId;
  readonly kind: MessageKind;
  /**
   * The spans of its commits. The first member to apply the entry sets them, so that each commit is traced only once.
   */
  commits?: SpanId[];
}

export type Outcome =
  | TxnResponse
  | EtcdError
  | EtcdMembers
  | { readonly lease: number; readonly ttlSeconds: number }
  | { readonly revision: number };

/** The state machine. It applies committed entries synchronously and in order. */
export type Apply = (entry: Entry) => Outcome;

/** The interface to raft. A proposal resolves once it's committed, persisted and applied. */
export interface Consensus {
  propose(entry: Entry): Future<Outcome>;
  /** Entries proposed and not yet applied. */
  readonly pending: number;
  /** Whether this member is the leader. The leader also expires leases. */
  readonly leads: boolean;
}

export interface Proposal {
  readonly entry: Entry;
  readonly outcome: Future<Outcome>;
}

const QUIET_US = 100;

/** How long a write-ahead log's fsync takes on a good disk. */
export interface FsyncLatency {
  readonly minUs: number;
  readonly maxUs: number;
}

/**
 * Consensus for a single member, where committing is an fsync of the write-ahead log. Entries that arrive during an
 * fsync share the next one (group commit), so a burst doesn't cost one fsync per entry.
 */
export class SingleMember implements Consensus {
  private waiting: Proposal[] = [];
  private syncing = 0;
  private isRetired = false;
  private readonly self: Actor;
  private readonly apply: Apply;
  private readonly latency: FsyncLatency;
  private readonly disk: RandomStream;

  constructor(self: Actor, apply: Apply, latency: FsyncLatency) {
    this.self = self;
    this.apply = apply;
    this.latency = latency;
    this.disk = self.engine.random.stream(`etcd/fsync/${self.machine.name}`);
  }

  readonly leads = true;

  /** Finishes the fsync in progress and returns the queued proposals for the replacement to commit. */
  *retire(): Process<readonly Proposal[]> {
    this.isRetired = true;
    while (this.syncing > 0) yield QUIET_US;
    return this.waiting;
  }

  get pending(): number {
    return this.waiting.length + this.syncing;
  }

  propose(entry: Entry): Future<Outcome> {
    const outcome = new Future<Outcome>();
    this.waiting.push({ entry, outcome });
    if (this.pending === 1 && !this.isRetired) this.self.spawn(this.sync(), entry.span);
    return outcome;
  }

  private *sync(): Process<void> {
    const { disk } = this;
    const { engine } = this.self;
    while (this.waiting.length > 0 && !this.isRetired) {
      const batch = this.waiting;
      this.waiting = [];
      this.syncing = batch.length;
      yield disk.between(this.latency.minUs, this.latency.maxUs);
      for (const { entry, outcome } of batch) {
        engine.task!.follow(entry.span);
        outcome.resolve(this.apply(entry));
      }
      this.syncing = 0;
    }
  }
}

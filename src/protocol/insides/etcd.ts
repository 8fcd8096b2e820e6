/** An etcd member's Raft state. */
export interface RaftInspection {
  readonly role: 'leader' | 'follower' | 'candidate' | 'pre-candidate';
  readonly term: number;
  /** The name of the leader's machine, or '' if there is no leader. */
  readonly leader: string;
  readonly lastIndex: number;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  /** On the leader, each follower's replication progress. */
  readonly followers: readonly {
    readonly name: string;
    readonly matchIndex: number;
    readonly state: 'probe' | 'replicate' | 'snapshot';
  }[];
  /**
   * The cluster's members by machine. An `awaited` member has never started but still counts toward quorum. A `learner`
   * doesn't count.
   */
  readonly members: readonly { readonly machine: string; readonly is: 'voter' | 'learner' | 'awaited' }[];
  /** The newest entries, newest first. */
  readonly log: readonly { readonly index: number; readonly term: number; readonly what: string }[];
}

/** An etcd member's internal state, for the inspector. */
export interface EtcdInspection {
  readonly revision: number;
  readonly compactRevision: number;
  readonly keys: number;
  readonly entries: number;
  readonly leases: number;
  readonly watchers: number;
  /** Proposals that wait for the disk. */
  readonly pending: number;
  /** Absent in a single-member cluster. */
  readonly raft?: RaftInspection;
}

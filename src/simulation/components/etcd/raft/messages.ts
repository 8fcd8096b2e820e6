/** A member ID, starting at 1. `NOBODY` means no member. */
export type MemberId = number;
export const NOBODY: MemberId = 0;

/** A raft log entry. `data` is undefined for the empty entry that starts a leader's term. */
export interface LogEntry {
  readonly index: number;
  readonly term: number;
  readonly data: unknown;
  /** Marks a membership change. A leader allows only one at a time. */
  readonly change?: true;
}

/** The state machine after applying all entries up to `index`. */
export interface Snapshot {
  readonly index: number;
  readonly term: number;
  readonly data: unknown;
}

export type MessageType =
  | 'MsgProp'
  | 'MsgApp'
  | 'MsgAppResp'
  | 'MsgVote'
  | 'MsgVoteResp'
  | 'MsgPreVote'
  | 'MsgPreVoteResp'
  | 'MsgSnap'
  | 'MsgHeartbeat'
  | 'MsgHeartbeatResp'
  | 'MsgReadIndex'
  | 'MsgReadIndexResp'
  | 'MsgTimeoutNow';

/**
 * A message between members. `index` and `logTerm` identify an entry: the one before `entries`, a candidate's last
 * entry, or the one being acknowledged. Source: the shape of etcd-io/raft v3.5 raftpb/raft.proto, Message.
 */
export interface RaftMessage {
  readonly type: MessageType;
  readonly from: MemberId;
  readonly to: MemberId;
  readonly term: number;
  readonly index: number;
  readonly logTerm: number;
  readonly commit: number;
  readonly entries: readonly LogEntry[];
  readonly reject: boolean;
  /** For a rejected MsgApp, the last index where the logs may match. */
  readonly rejectHint: number;
  /** The read that a heartbeat confirms, or `transfer` on a vote request for a leadership transfer. */
  readonly context: string;
  readonly snapshot: Snapshot | undefined;
}

/** Builds a message, leaving unspecified fields empty. */
export function message(
  type: MessageType,
  from: MemberId,
  to: MemberId,
  term: number,
  rest: Partial<RaftMessage> = {},
): RaftMessage {
  return {
    type,
    from,
    to,
    term,
    index: 0,
    logTerm: 0,
    commit: 0,
    entries: [],
    reject: false,
    rejectHint: 0,
    context: '',
    snapshot: undefined,
    ...rest,
  };
}

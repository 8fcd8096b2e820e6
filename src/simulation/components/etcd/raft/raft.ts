import { Leadership } from './leadership.ts';
import { RaftLog } from './log.ts';
import { type MemberId, message, type MessageType, NOBODY, type RaftMessage, type Snapshot } from './messages.ts';
import type { HardState, RaftStorage, Ready } from './storage.ts';
import { ELECTION_TICKS } from './timing.ts';

interface RaftOptions {
  readonly id: MemberId;
  /** The voting members, including this one unless it's a learner. */
  readonly members: readonly MemberId[];
  /** The members that replicate the log but don't vote. */
  readonly learners?: readonly MemberId[];
  /** The state saved before the member stopped. Raft only reads it. */
  readonly storage: RaftStorage;
  /** The last index applied to the state machine on disk. */
  readonly applied: number;
  /** An integer in [0, bound). */
  readonly random: (bound: number) => number;
  /** Captures the state machine for a member that's too far behind. */
  readonly snapshot: () => unknown;
}

export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** A read that can be served once all entries up to `index` are applied. */
interface ConfirmedRead {
  readonly context: string;
  readonly index: number;
}

/**
 * Raft as a state machine, with pre-vote and check quorum as in etcd. `step` handles a message, `tick` advances time,
 * and `ready` returns what to persist and apply. Outgoing messages collect in `messages`. A follower may send them only
 * after the matching `ready` is on disk. As in etcd, members are added and removed one at a time, without joint
 * consensus. Source: etcd-io/raft v3.5 raft.go. Differs: during a leadership transfer, the old leader keeps accepting
 * proposals until it learns of the new leader.
 */
export class Raft {
  role: Role = 'follower';
  term: number;
  vote: MemberId;
  leader: MemberId = NOBODY;
  /** Set only on the leader. */
  leadership: Leadership | undefined;
  messages: RaftMessage[] = [];
  confirmedReads: ConfirmedRead[] = [];
  readonly id: MemberId;
  members: readonly MemberId[];
  learners: readonly MemberId[];
  readonly log: RaftLog;
  readonly snapshot: () => Snapshot;
  private readonly random: (bound: number) => number;
  private readonly granted = new Map<MemberId, boolean>();
  private saved: HardState;
  private received: Snapshot | undefined;
  /** Ticks since the last message from the leader. On the leader, ticks since the last quorum check. */
  private elapsed = 0;
  private timeoutTicks = 0;

  constructor({ id, members, learners = [], storage, applied, random, snapshot }: RaftOptions) {
    const { hardState, before, entries } = storage;
    this.id = id;
    this.members = members;
    this.learners = learners;
    this.random = random;
    this.saved = hardState;
    this.term = hardState.term;
    this.vote = hardState.vote;
    this.log = new RaftLog(before, [...entries], Math.max(hardState.commit, before.index), applied);
    this.snapshot = () => ({ index: this.log.applied, term: this.log.termOf(this.log.applied)!, data: snapshot() });
    this.becomeFollower(this.term, NOBODY);
    // A sole voter elects itself on its first tick. Source: etcd 3.5 server/etcdserver/server.go, adjustTicks.
    if (this.votes && this.quorum === 1) this.elapsed = this.timeoutTicks;
  }

  get quorum(): number {
    return (this.members.length >> 1) + 1;
  }

  /** Whether this member can vote and lead. Learners and removed members can't. */
  get votes(): boolean {
    return this.members.includes(this.id);
  }

  /** Updates the membership. Every member calls this when it applies the membership change. */
  reconfigure(members: readonly MemberId[], learners: readonly MemberId[]): void {
    this.members = members;
    this.learners = learners;
    this.leadership?.reconfigure();
  }

  /** Advances time by one tick, a tenth of the minimum election timeout. */
  tick(): void {
    this.elapsed++;
    if (this.leadership) return this.tickLeader(this.leadership);
    if (this.elapsed < this.timeoutTicks || !this.votes) return;
    this.elapsed = 0;
    this.campaign('pre-candidate');
  }

  /** Proposes data for the log. Returns false if there is no leader. A forwarded proposal can still be lost. */
  propose(data: unknown, change?: true): boolean {
    const proposed = change ? { data, change } : { data };
    if (this.leadership) this.leadership.append([proposed]);
    else if (this.leader !== NOBODY)
      this.send('MsgProp', this.leader, { entries: [{ index: 0, term: 0, ...proposed }] });
    return this.leader !== NOBODY;
  }

  /** Requests the index for a linearizable read. The result appears in `confirmedReads`, unless the request is lost. */
  readIndex(context: string): void {
    if (this.leadership) this.leadership.read(context, this.id);
    else if (this.leader !== NOBODY) this.send('MsgReadIndex', this.leader, { context });
  }

  /**
   * Tells an up-to-date follower to start an election now. Returns false if this member isn't the leader or the
   * follower is behind.
   */
  handOver(to: MemberId): boolean {
    if (!this.members.includes(to) || this.leadership?.progress.get(to)?.match !== this.log.lastIndex) return false;
    this.send('MsgTimeoutNow', to);
    return true;
  }

  /** Handles a message from another member. */
  step(received: RaftMessage): void {
    if (received.term > this.term && !this.heedsNewTerm(received)) return;
    if (received.term < this.term) return this.answerOldTerm(received);
    if (received.type === 'MsgVote' || received.type === 'MsgPreVote') return this.answerCandidate(received);
    if (this.leadership) return this.leadership.step(received);
    switch (received.type) {
      case 'MsgApp':
      case 'MsgHeartbeat':
      case 'MsgSnap':
        return this.obey(received);
      case 'MsgVoteResp':
        return this.count(received, 'candidate');
      case 'MsgPreVoteResp':
        return this.count(received, 'pre-candidate');
      case 'MsgTimeoutNow':
        return this.votes ? this.campaign('candidate', 'transfer') : undefined;
      case 'MsgReadIndexResp':
        return void this.confirmedReads.push({ context: received.context, index: received.index });
      // A proposal sent to a former leader is dropped without a reply.
      default:
    }
  }

  /** Returns the changes since the last call. Persist them, send `messages`, apply the entries, then call `advance`. */
  ready(): Ready {
    const { log } = this;
    const hardState = { term: this.term, vote: this.vote, commit: log.committed };
    const { term, vote, commit } = this.saved;
    const elected = term !== hardState.term || vote !== hardState.vote;
    const entries = log.stable < log.lastIndex ? log.slice(log.stable + 1, log.lastIndex + 1) : [];
    return {
      hardState: elected || commit !== hardState.commit ? hardState : undefined,
      entries,
      snapshot: this.received,
      committed: log.applied < log.committed && !this.received ? log.slice(log.applied + 1, log.committed + 1) : [],
      mustSync: elected || entries.length > 0 || this.received !== undefined,
    };
  }

  /** Acknowledges that a Ready has been processed. */
  advance({ hardState, entries, committed, snapshot }: Ready): void {
    const { log } = this;
    if (hardState) this.saved = hardState;
    if (snapshot) log.applied = Math.max(log.applied, snapshot.index);
    if (snapshot === this.received) this.received = undefined;
    const last = entries.at(-1);
    // The entries may have been overwritten while they were being persisted.
    if (last && log.termOf(last.index) === last.term) log.stable = Math.max(log.stable, last.index);
    if (committed.length > 0) log.applied = committed.at(-1)!.index;
  }

  send(type: MessageType, to: MemberId, rest: Partial<RaftMessage> = {}): void {
    this.messages.push(message(type, this.id, to, rest.term ?? this.term, rest));
  }

  becomeFollower(term: number, leader: MemberId): void {
    this.enter('follower', term);
    this.leader = leader;
  }

  private enter(role: Role, term: number): void {
    if (term !== this.term) this.vote = NOBODY;
    this.role = role;
    this.term = term;
    this.leader = NOBODY;
    this.leadership = undefined;
    this.elapsed = 0;
    this.timeoutTicks = ELECTION_TICKS + this.random(ELECTION_TICKS);
    this.granted.clear();
  }

  private tickLeader(leadership: Leadership): void {
    if (this.elapsed >= ELECTION_TICKS) {
      this.elapsed = 0;
      // Check quorum: a leader that can't reach a majority steps down, because it may already have been replaced.
      if (!leadership.countActive()) return this.becomeFollower(this.term, NOBODY);
    }
    leadership.heartbeat();
  }

  /** Starts an election. Pre-vote first checks that it can be won, so that a new term doesn't disrupt the cluster. */
  private campaign(role: 'pre-candidate' | 'candidate', context = ''): void {
    this.enter(role, role === 'candidate' ? this.term + 1 : this.term);
    if (role === 'candidate') this.vote = this.id;
    this.granted.set(this.id, true);
    if (this.quorum === 1) return this.win();
    const { lastIndex: index, lastTerm: logTerm } = this.log;
    const [type, term] =
      role === 'candidate' ? (['MsgVote', this.term] as const) : (['MsgPreVote', this.term + 1] as const);
    for (const member of this.members)
      if (member !== this.id) this.send(type, member, { term, index, logTerm, context });
  }

  /** Moves to a message's newer term, except for pre-vote messages. Returns false if the message should be ignored. */
  private heedsNewTerm({ type, term, from, reject, context }: RaftMessage): boolean {
    const isVote = type === 'MsgVote' || type === 'MsgPreVote';
    // Ignore vote requests while the leader is active, unless the leader asked for a transfer.
    if (isVote && context !== 'transfer' && this.leader !== NOBODY && this.elapsed < ELECTION_TICKS) return false;
    if (type === 'MsgPreVote' || (type === 'MsgPreVoteResp' && !reject)) return true;
    this.becomeFollower(term, type === 'MsgApp' || type === 'MsgHeartbeat' || type === 'MsgSnap' ? from : NOBODY);
    return true;
  }

  private answerOldTerm({ type, from }: RaftMessage): void {
    // Reply so that a partitioned leader or a stale candidate learns the current term.
    if (type === 'MsgHeartbeat' || type === 'MsgApp') this.send('MsgAppResp', from);
    else if (type === 'MsgPreVote') this.send('MsgPreVoteResp', from, { reject: true });
  }

  private answerCandidate({ type, from, term, index, logTerm }: RaftMessage): void {
    const isReal = type === 'MsgVote';
    const isFree =
      this.vote === from || (this.vote === NOBODY && this.leader === NOBODY) || (!isReal && term > this.term);
    const grants = isFree && this.log.isUpToDate(index, logTerm);
    this.send(isReal ? 'MsgVoteResp' : 'MsgPreVoteResp', from, grants ? { term } : { reject: true });
    if (!grants || !isReal) return;
    this.vote = from;
    this.elapsed = 0;
  }

  private count({ from, reject }: RaftMessage, role: Role): void {
    if (this.role !== role || this.granted.has(from)) return;
    this.granted.set(from, !reject);
    const granted = [...this.granted.values()].filter((vote) => vote).length;
    if (granted >= this.quorum) this.win();
    else if (this.granted.size - granted >= this.quorum) this.becomeFollower(this.term, NOBODY);
  }

  private win(): void {
    if (this.role === 'pre-candidate') return this.campaign('candidate');
    this.enter('leader', this.term);
    this.leader = this.id;
    this.leadership = new Leadership(this);
    // Append an entry in the new term, because entries from earlier terms can only be committed along with one.
    this.leadership.append([{ data: undefined }]);
  }

  private obey(received: RaftMessage): void {
    if (this.role === 'follower') this.elapsed = 0;
    else this.becomeFollower(this.term, received.from);
    this.leader = received.from;
    if (received.type === 'MsgApp') return this.takeEntries(received);
    if (received.type === 'MsgSnap') return this.takeSnapshot(received);
    this.log.commitTo(Math.min(received.commit, this.log.lastIndex));
    this.send('MsgHeartbeatResp', received.from, { context: received.context });
  }

  private takeEntries({ from, index, logTerm, entries, commit }: RaftMessage): void {
    const { log } = this;
    if (index < log.committed) return this.send('MsgAppResp', from, { index: log.committed });
    const last = log.takeOver(index, logTerm, entries);
    if (last === undefined) {
      const rejectHint = log.lastWithTerm(index, logTerm);
      return this.send('MsgAppResp', from, { reject: true, index, rejectHint, logTerm: log.termOf(rejectHint) ?? 0 });
    }
    log.commitTo(Math.min(commit, last));
    this.send('MsgAppResp', from, { index: last });
  }

  private takeSnapshot({ from, snapshot }: RaftMessage): void {
    const { log } = this;
    if (snapshot!.index > log.committed) {
      log.restore(snapshot!);
      this.received = snapshot;
    }
    this.send('MsgAppResp', from, { index: log.committed });
  }
}

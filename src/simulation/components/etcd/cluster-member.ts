import type { RaftInspection } from '../../../protocol/insides/etcd.ts';
import {
  type Actor,
  type Deadline,
  Future,
  type MessageKind,
  type Process,
  type RandomStream,
  Signal,
  type SpanId,
} from '../../engine/index.ts';
import type { EtcdError, EtcdMember } from '../../contracts/etcd.ts';
import type { Apply, Command, Consensus, Entry, FsyncLatency, Outcome } from './consensus.ts';
import type { EtcdDisk } from './disk.ts';
import { requestTimedOut } from './errors.ts';
import { changed, type MemberChange, quorumOf, votersIn } from './membership.ts';
import { type LogEntry, NOBODY, type RaftMessage } from './raft/messages.ts';
import { Raft } from './raft/raft.ts';
import { RaftStorage, type Ready } from './raft/storage.ts';
import { ELECTION_TICKS, TICK_US } from './raft/timing.ts';
import { ReadRounds } from './read-rounds.ts';

const ELECTION_US = ELECTION_TICKS * TICK_US;
/** The timeout for client requests. Source: etcd 3.5 server/config/config.go, ReqTimeout. */
const REQUEST_TIMEOUT_US = 5_000_000 + 2 * ELECTION_US;
/**
 * The log is compacted after this many entries. A member that lags behind the retained entries gets a snapshot. Source:
 * kubeadm's --snapshot-count, etcd's SnapshotCatchUpEntries.
 */
const SNAPSHOT_COUNT = 10_000;
const CATCH_UP_ENTRIES = 5_000;

/** The fraction of the log that a learner needs before it can be promoted. */
const CAUGHT_UP_SHARE = 0.9;

/** The payload of a log entry. */
interface Proposal {
  readonly id: string;
  readonly entry: Entry;
}

interface Waiting {
  readonly outcome: Future<Outcome>;
  readonly sinceUs: number;
  readonly deadline: Deadline;
}

interface Outgoing {
  readonly message: RaftMessage;
  readonly cause: SpanId;
}

/** Returns the etcd process on a machine, or undefined if there is none. */
export type Peer = (machine: string) => Actor | undefined;

/**
 * The reply to a member that was removed and doesn't know it yet. Source: etcd 3.5 server/etcdserver/api/rafthttp,
 * errMemberRemoved.
 */
const REMOVED = 'removed';

interface ClusterMemberOptions {
  readonly self: Actor;
  /** Holds the cluster membership. */
  readonly disk: EtcdDisk;
  readonly apply: Apply;
  readonly fsync: FsyncLatency;
  readonly peer: Peer;
  /** `snapshot` captures the state machine, and `restore` replaces it. */
  readonly snapshot: () => unknown;
  readonly restore: (snapshot: unknown) => void;
  /** Called when the leader changes or is lost. */
  readonly onLeader: () => void;
  /** Called when this member is removed from the cluster. */
  readonly onRemoved: () => void;
}

/**
 * Drives raft for one member of a multi-member cluster. It ticks the clock, persists the log, delivers messages, and
 * applies committed entries. Source: etcd 3.5 server/etcdserver/raft.go and v3_server.go.
 */
export class ClusterMember implements Consensus {
  private readonly raft: Raft;
  private readonly storage: RaftStorage;
  private readonly waiting = new Map<string, Waiting>();
  /** Proposals that are waiting for a leader. */
  private unled: Proposal[] = [];
  private outbox: Outgoing[] = [];
  /** True while a task is persisting or applying entries. New work waits for its next round. */
  private busy = false;
  private hasNewcomer = false;
  private leaderKnown = NOBODY;
  private leaderSinceUs = -Infinity;
  private proposals = 0;
  private readonly reads: ReadRounds;
  private readonly applied = new Signal();
  private readonly latency: RandomStream;
  private readonly options: ClusterMemberOptions;

  constructor(options: ClusterMemberOptions) {
    const { self, disk } = options;
    const { random } = self.engine;
    const timeouts = random.stream(`etcd/election/${self.machine.name}`);
    this.options = options;
    this.latency = random.stream(`etcd/fsync/${self.machine.name}`);
    this.storage = disk.raft ??= new RaftStorage();
    this.raft = new Raft({
      id: disk.memberId,
      ...this.configuration(),
      storage: this.storage,
      applied: disk.appliedIndex,
      random: (bound) => timeouts.int(bound),
      snapshot: options.snapshot,
    });
    this.reads = new ReadRounds(self, (context) => this.turn(() => this.raft.readIndex(context)), REQUEST_TIMEOUT_US);
    self.onPost = (message) => this.receive(message as RaftMessage | typeof REMOVED);
    self.spawn(this.clock(timeouts.int(TICK_US)), 0);
  }

  get pending(): number {
    return this.waiting.size;
  }

  get leads(): boolean {
    return this.raft.role === 'leader';
  }

  /** The leader's process, if this member knows of a leader. */
  get leader(): Actor | undefined {
    const leader = this.members.find(({ id }) => id === this.raft.leader);
    return leader && this.options.peer(leader.host);
  }

  /** The cluster's members, as known to this member. */
  get members(): readonly EtcdMember[] {
    return this.options.disk.membership!.members;
  }

  /**
   * Returns whether a member has nearly caught up with this leader's log. Source: etcd 3.5 server/etcdserver/server.go,
   * isLearnerReady.
   */
  isCaughtUp(id: number): boolean {
    const { leadership, log } = this.raft;
    return (leadership?.progress.get(id)?.match ?? 0) > log.lastIndex * CAUGHT_UP_SHARE;
  }

  propose(entry: Entry): Future<Outcome> {
    const { self } = this.options;
    const { engine } = self;
    const id = `${self.machine.name}/${self.starts}/${this.proposals++}`;
    const outcome = new Future<Outcome>();
    this.waiting.set(id, {
      outcome,
      sinceUs: engine.nowUs,
      deadline: engine.deadlines.add(REQUEST_TIMEOUT_US, () => this.giveUp(id)),
    });
    this.turn(() => this.submit({ id, entry }));
    return outcome;
  }

  /** Transfers leadership to the member on that machine. Returns false if the transfer isn't possible. */
  handOver(machine: string): boolean {
    const to = this.members.find(({ host }) => host === machine)?.id ?? NOBODY;
    let handed = false;
    this.turn(() => (handed = this.raft.handOver(to)));
    return handed;
  }

  /** Waits until this member has applied everything that was committed at the time of the call. */
  *catchUp(): Process<EtcdError | undefined> {
    const index = yield* this.reads.ask();
    if (index === undefined) return requestTimedOut();
    while (this.raft.log.applied < index) yield* this.applied.wait();
    return undefined;
  }

  inspection(): RaftInspection {
    const { role, term, log, leadership } = this.raft;
    const { members } = this;
    const newest = Array.from({ length: Math.min(12, log.lastIndex - log.firstIndex + 1) }, (_, offset) =>
      log.entry(log.lastIndex - offset)!,
    );
    return {
      role,
      term,
      leader: this.leader?.machine.name ?? '',
      lastIndex: log.lastIndex,
      commitIndex: log.committed,
      appliedIndex: log.applied,
      followers: [...(leadership?.progress ?? [])].map(([id, { match, state }]) => ({
        name: members.find((member) => member.id === id)?.host ?? '',
        matchIndex: match,
        state,
      })),
      log: newest.map((entry) => ({ index: entry.index, term: entry.term, what: describe(entry) })),
      members: members.map(({ name, host, isLearner }) => ({
        machine: host,
        is: isLearner ? 'learner' : name === '' ? 'awaited' : 'voter',
      })),
    };
  }

  private configuration(): { readonly members: readonly number[]; readonly learners: readonly number[] } {
    const voters = votersIn(this.members);
    const learners = this.members.filter((member) => !voters.includes(member));
    return { members: voters.map(({ id }) => id), learners: learners.map(({ id }) => id) };
  }

  private receive(message: RaftMessage | typeof REMOVED): void {
    if (message === REMOVED) return this.options.onRemoved();
    const { self, peer, disk } = this.options;
    const former = disk.membership!.gone.find(({ id }) => id === message.from);
    if (!former) return this.turn(() => this.raft.step(message));
    const sender = peer(former.host);
    if (sender) self.engine.network.post(self, sender, 'raft', REMOVED, '', REMOVED);
  }

  private submit(proposal: Proposal): void {
    if (!this.raft.propose(proposal, isChange(proposal.entry.command) || undefined)) this.unled.push(proposal);
  }

  /**
   * Times out a proposal. The write may still be committed later. Source: etcd 3.5 server/etcdserver/v3_server.go,
   * parseProposeCtxErr.
   */
  private giveUp(id: string): void {
    const { outcome, sinceUs } = this.waiting.get(id)!;
    this.waiting.delete(id);
    this.unled = this.unled.filter((proposal) => proposal.id !== id);
    outcome.resolve(requestTimedOut(sinceUs < this.leaderSinceUs && sinceUs > this.leaderSinceUs - 2 * ELECTION_US));
  }

  private *clock(phaseUs: number): Process<void> {
    yield phaseUs;
    for (;;) {
      yield TICK_US;
      this.turn(() => this.raft.tick());
    }
  }

  /** Runs one raft operation, then processes the messages and work that it produced. */
  private turn(act: () => void): void {
    act();
    if (this.raft.leader !== this.leaderKnown) this.noteLeader();
    const cause = this.options.self.engine.span;
    for (const message of this.raft.messages.splice(0)) this.outbox.push({ message, cause });
    for (const { context, index } of this.raft.confirmedReads.splice(0)) this.reads.confirm(context, index);
    if (!this.busy) this.work();
  }

  private work(): void {
    const ready = this.raft.ready();
    const outgoing = this.outbox.splice(0);
    if (!ready.mustSync && ready.committed.length === 0) {
      this.raft.advance(ready);
      return this.send(outgoing);
    }
    this.busy = true;
    // A leader replicates entries in parallel with its own disk write.
    if (this.leads) this.send(outgoing.splice(0));
    this.options.self.spawn(this.carryOut(ready, outgoing), 0);
  }

  private *carryOut(ready: Ready, outgoing: readonly Outgoing[]): Process<void> {
    const { disk, fsync, restore, self } = this.options;
    if (ready.mustSync) yield this.latency.between(fsync.minUs, fsync.maxUs);
    this.storage.save(ready);
    this.send(outgoing);
    if (ready.snapshot) {
      restore(ready.snapshot.data);
      disk.appliedIndex = ready.snapshot.index;
      this.reconfigure();
    }
    for (const entry of ready.committed) this.apply(entry);
    this.raft.advance(ready);
    this.applied.notify();
    this.compact();
    if (disk.isRemoved) this.options.onRemoved();
    this.busy = false;
    self.engine.task!.follow(0);
    this.work();
  }

  private apply({ index, data }: LogEntry): void {
    const { disk, self, apply } = this.options;
    disk.appliedIndex = index;
    if (data === undefined) return;
    const { id, entry } = data as Proposal;
    self.engine.task!.follow(entry.span);
    const outcome = isChange(entry.command) ? this.change(entry.command) : apply(entry);
    const waiting = this.waiting.get(id);
    if (!waiting) return;
    this.waiting.delete(id);
    waiting.deadline.callback = null;
    waiting.outcome.resolve(outcome);
  }

  private change(change: MemberChange): Outcome {
    const { disk, self } = this.options;
    const before = this.members;
    disk.membership = changed(disk.membership!, change);
    this.reconfigure();
    this.hasNewcomer ||= change.op === 'memberAdd';
    if (this.leads) {
      const member = 'host' in change ? change.host : before.find(({ id }) => id === change.id)!.host;
      self.why(newsOf(change), '', { member, voters: votersIn(this.members).length, quorum: quorumOf(this.members) });
    }
    return { members: this.members };
  }

  private reconfigure(): void {
    const { members, learners } = this.configuration();
    this.raft.reconfigure(members, learners);
    this.options.self.touch();
  }

  private compact(): void {
    const { log } = this.raft;
    // Data written before the log began isn't in the log, so compact fully to make a new member get a snapshot.
    const keep = this.hasNewcomer ? 0 : CATCH_UP_ENTRIES;
    if (!this.hasNewcomer && log.applied - log.firstIndex < SNAPSHOT_COUNT + CATCH_UP_ENTRIES) return;
    this.hasNewcomer = false;
    log.compact(log.applied - keep);
    this.storage.compact(log.applied - keep);
  }

  private send(outgoing: readonly Outgoing[]): void {
    const { self, peer } = this.options;
    const { engine } = self;
    const outer = engine.span;
    for (const { message, cause } of outgoing) {
      const to = this.members.find(({ id }) => id === message.to);
      const receiver = to && peer(to.host);
      if (!receiver) continue;
      engine.span = cause;
      engine.network.post(self, receiver, this.kindOf(message, cause), message.type, '', message);
    }
    engine.span = outer;
  }

  /**
   * Classifies a message for the trace. Raft heartbeats, and entries that replicate other heartbeats, are `heartbeat`.
   */
  private kindOf({ type, entries, context }: RaftMessage, cause: SpanId): MessageKind {
    if ((type === 'MsgHeartbeat' || type === 'MsgHeartbeatResp') && context === '') return 'heartbeat';
    if (entries.length > 0)
      return entries.every(({ data }) => (data as Proposal | undefined)?.entry.kind === 'heartbeat')
        ? 'heartbeat'
        : 'raft';
    return this.options.self.engine.trace.kindOf(cause) === 'heartbeat' ? 'heartbeat' : 'raft';
  }

  private noteLeader(): void {
    const { self, onLeader } = this.options;
    const { leader, term } = this.raft;
    this.leaderKnown = leader;
    if (leader !== NOBODY) this.leaderSinceUs = self.engine.nowUs;
    if (this.leads) self.why('etcd.elected', '', { member: self.machine.name, term });
    this.reads.askAgain();
    if (leader !== NOBODY) for (const proposal of this.unled.splice(0)) this.submit(proposal);
    onLeader();
    self.touch();
  }
}

function newsOf(change: MemberChange): string {
  if (change.op === 'memberAdd') return change.isLearner ? 'etcd.learner' : 'etcd.added';
  if (change.op === 'memberRemove') return 'etcd.removed';
  return change.op === 'memberPromote' ? 'etcd.promoted' : 'etcd.joined';
}

const isChange = (command: Command): command is MemberChange => command.op.startsWith('member');

/** Summarizes an entry, such as `put /registry/pods/default/web`. */
function describe({ data }: LogEntry): string {
  if (data === undefined) return '';
  const { command } = (data as Proposal).entry;
  if (command.op !== 'txn') return command.op;
  const [first] = command.request.success;
  return first ? `${first.op} ${first.key}` : command.op;
}

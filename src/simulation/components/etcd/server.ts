import type { EtcdInspection } from '../../../protocol/insides/etcd.ts';
import {
  type Actor,
  type CallContext,
  type Future,
  type Process,
  Signal,
  type Stream,
  type Task,
} from '../../engine/index.ts';
import type {
  EtcdCall,
  EtcdError,
  EtcdMember,
  MemberCall,
  MemberStatus,
  TxnRequest,
  WatchRequest,
  WatchResponse,
} from '../../contracts/etcd.ts';
import type { ClusterMember, Peer } from './cluster-member.ts';
import {
  type Command,
  type Consensus,
  type Entry,
  type FsyncLatency,
  type Outcome,
  SingleMember,
} from './consensus.ts';
import type { DiskSnapshot, EtcdDisk } from './disk.ts';
import { leaseNotFound, noLeader, notLeader, refused } from './errors.ts';
import { founded, type MemberChange, refusalOf } from './membership.ts';
import { type StoreWatcher, WatchableStore } from './mvcc/watchable-store.ts';
import { RaftStorage } from './raft/storage.ts';
import { raftModule } from './lazy.ts';

/** The response to `watch`. Batches of events arrive on `stream`. */
export interface WatchAnswer {
  readonly stream: Stream;
  readonly revision: number;
}

const MICROSECONDS = 1_000_000;
/** Source: etcd 3.5 server/etcdserver/api/v3rpc/interceptor.go, maxNoLeaderCnt election timeouts. */
const NO_LEADER_US = 3_000_000;
/** How long a removed member keeps running. */
const LEAVE_US = 1_000_000;
/** The term of a single member, which has elected itself once. */
const FIRST_TERM = 2;
const isRead = (request: TxnRequest): boolean =>
  request.success.every(({ op }) => op === 'range') && request.failure.every(({ op }) => op === 'range');

const isMemberCall = (call: EtcdCall): call is MemberCall =>
  call.method !== 'memberStatus' && call.method.startsWith('member');

function* none(): Process<undefined> {}

function* passOn(from: Future<Outcome>, to: Future<Outcome>): Process<void> {
  to.resolve(yield* from.wait());
}

/**
 * Turns calls into proposals and reads, and applies committed entries. Source: etcd 3.5 server/etcdserver/v3_server.go.
 */
export class EtcdServer {
  readonly watches: WatchableStore;
  /** Notified when a watcher needs to catch up from the history. */
  readonly unsyncedArrived = new Signal();
  private consensus: Consensus;
  /** The same object as `consensus` if the cluster has or had several members. */
  private member: ClusterMember | undefined;
  private expiry: Task | undefined;
  private readonly self: Actor;
  private readonly disk: EtcdDisk;
  private readonly fsync: FsyncLatency;
  private readonly peer: Peer;
  private leaving = false;

  /** Runs as part of a multi-member cluster if the disk has a membership. Then `raftModule` must be loaded. */
  constructor(self: Actor, disk: EtcdDisk, fsync: FsyncLatency, peer: Peer) {
    this.self = self;
    this.disk = disk;
    this.fsync = fsync;
    this.peer = peer;
    this.watches = new WatchableStore(disk.store);
    this.member = disk.membership && this.becomeMember();
    this.consensus = this.member ?? new SingleMember(self, (entry) => this.apply(entry), fsync);
  }

  private becomeMember(): ClusterMember {
    const { self, disk, fsync, peer } = this;
    return new (raftModule.get().ClusterMember)({
      self,
      disk,
      apply: (entry) => this.apply(entry),
      fsync,
      peer,
      snapshot: () => disk.snapshot(),
      restore: (snapshot) => this.restore(snapshot as DiskSnapshot),
      onLeader: () => this.onLeader(),
      onRemoved: () => this.leave(),
    });
  }

  /**
   * Stops after a delay, so that the other members learn of the removal first. Source: etcd 3.5
   * server/etcdserver/server.go, stopWithDelay.
   */
  private leave(): void {
    if (this.leaving) return;
    this.leaving = true;
    this.disk.memberId = 0;
    this.self.spawn(this.end(), 0);
  }

  private *end(): Process<void> {
    yield LEAVE_US;
    this.self.crash();
  }

  inspection(): EtcdInspection {
    const { store, lessor } = this.disk;
    return {
      revision: store.revision,
      compactRevision: store.compactRevision,
      keys: store.keyCount,
      entries: store.entryCount,
      leases: lessor.size,
      watchers: this.watches.watcherCount,
      pending: this.consensus.pending,
      ...(this.member ? { raft: this.member.inspection() } : {}),
    };
  }

  *handle(call: EtcdCall, context: CallContext): Process<unknown> {
    if (call.method === 'memberStatus') return this.status();
    if (call.method === 'snapshot') return this.disk.backup();
    if (call.method === 'moveLeader') return this.member?.handOver(call.request.to) ? {} : notLeader();
    if (isMemberCall(call)) return yield* this.askMembers(call, context);
    const command = this.toPropose(call);
    // Proposals first: they are most of the traffic.
    if (command !== undefined) return yield this.consensus.propose({ command, span: context.span, kind: context.kind });
    if (this.member !== undefined) {
      const answer = yield* this.ask(this.member, call);
      if (answer !== undefined) return answer;
    }
    switch (call.method) {
      case 'range':
        return this.disk.store.range(call.request);
      // A read-only transaction needs no consensus, and a single member is always up to date.
      case 'txn':
        return this.disk.store.txn(call.request).response;
      case 'watch':
        return this.watch(call.request, context);
      case 'leaseKeepAlive':
        return this.keepAlive(call.request.lease);
      default:
        return { revision: this.disk.store.revision };
    }
  }

  /** Lists or changes the members. A single member switches to raft when the first new member is added. */
  private *askMembers(call: MemberCall, context: CallContext): Process<unknown> {
    const { self, peer } = this;
    if (call.method === 'memberList') {
      const problem = call.request.local ? undefined : yield* this.member?.catchUp() ?? none();
      return problem ?? { members: this.members };
    }
    const { method: op, request } = call;
    const change = { op, ...request } as MemberChange;
    const refusal = refusalOf(change, this.members, ({ host }) => {
      if (host === self.machine.name) return true;
      const other = peer(host);
      return other?.state === 'running' && other.alive && !self.engine.network.isCut(self, other);
    });
    if (refusal) return refusal;
    const member = this.member ?? (yield* this.openUp());
    if (call.method === 'memberPromote') {
      const { leader } = member;
      if (!leader) return noLeader();
      if (leader !== self) return yield* self.engine.network.call(self, leader, 'etcd', 'etcd MemberPromote', call);
      if (!member.isCaughtUp(call.request.id))
        return refused('can only promote a learner member which is in sync with leader');
    }
    return yield member.propose({ command: change, span: context.span, kind: context.kind });
  }

  /** Whether this member has announced to the cluster that it started. */
  get isPublished(): boolean {
    return this.members.every(({ id, name }) => id !== this.disk.memberId || name !== '');
  }

  /** Announces this member's name to the cluster. Source: etcd 3.5 server/etcdserver/server.go, publishV3. */
  *publish(): Process<void> {
    const command = { op: 'memberPublish', id: this.disk.memberId, name: this.self.machine.name } as const;
    while (!this.isPublished) yield* this.member!.propose({ command, span: 0, kind: 'request' }).wait();
  }

  private get members(): readonly EtcdMember[] {
    return (this.disk.membership ?? founded([this.self.machine.name])).members;
  }

  /**
   * Switches from single-member mode to raft. Earlier writes aren't in the log, so new members get them as a snapshot.
   */
  private *openUp(): Process<ClusterMember> {
    const { disk, self } = this;
    yield* raftModule.load();
    const rest = yield* (this.consensus as SingleMember).retire();
    // A concurrent call has already made the switch.
    if (this.member) return this.member;
    disk.membership = founded([self.machine.name]);
    disk.memberId = 1;
    disk.appliedIndex = disk.store.revision;
    disk.raft = new RaftStorage();
    disk.raft.before = { index: disk.appliedIndex, term: FIRST_TERM - 1 };
    disk.raft.hardState = { term: FIRST_TERM - 1, vote: 0, commit: disk.appliedIndex };
    const member = (this.consensus = this.member = this.becomeMember());
    for (const { entry, outcome } of rest) self.spawn(passOn(member.propose(entry), outcome), entry.span);
    return member;
  }

  private status(): MemberStatus {
    const { store } = this.disk;
    const raft = this.member?.inspection();
    return {
      revision: store.revision,
      keys: store.keyCount,
      size: store.sizeOfValues(),
      leader: raft ? raft.leader : this.self.machine.name,
      term: raft?.term ?? FIRST_TERM,
      index: raft?.lastIndex ?? store.revision,
      applied: raft?.appliedIndex ?? store.revision,
      member: this.members.find(({ id }) => id === (this.disk.memberId || 1)),
    };
  }

  /**
   * Prepares a call in a multi-member cluster. Reads wait until they're linearizable, watches need a leader or they
   * would never get events, and lease renewals go to the leader. Returns a response, or undefined to continue locally.
   */
  private *ask(member: ClusterMember, call: EtcdCall): Process<unknown> {
    if (call.method !== 'watch' && call.method !== 'leaseKeepAlive') return yield* member.catchUp();
    if (member.leader === undefined) return noLeader();
    if (call.method === 'watch' || member.leads) return undefined;
    return yield* this.self.engine.network.call(this.self, member.leader, 'etcd', 'etcd LeaseKeepAlive', call);
  }

  /** Schedules the next lease expiry. Called at startup and whenever the leases or the leader change. */
  scheduleExpiry(): void {
    const soonest = this.consensus.leads ? this.disk.lessor.soonest : undefined;
    this.expiry?.cancel();
    this.expiry = soonest && this.self.spawn(this.expireAt(soonest.expiresAtUs), 0);
  }

  /** Returns the command to replicate, or undefined for a call that this member handles locally. */
  private toPropose(call: EtcdCall): Command | undefined {
    switch (call.method) {
      case 'txn':
        return isRead(call.request) ? undefined : { op: 'txn', request: call.request };
      case 'compact':
        return { op: 'compact', revision: call.request.revision };
      case 'leaseGrant':
        return { op: 'leaseGrant', ttlUs: call.request.ttlSeconds * MICROSECONDS };
      case 'leaseRevoke':
        return { op: 'leaseRevoke', lease: call.request.lease };
      default:
        return undefined;
    }
  }

  private watch(request: WatchRequest, context: CallContext): WatchAnswer {
    const stream = context.openStream();
    const watcher: StoreWatcher = this.watches.watch(request, (response) => this.send(stream, watcher, response));
    stream.onClosed = () => {
      this.watches.cancel(watcher);
      this.self.touch();
    };
    if (this.watches.hasUnsynced) this.unsyncedArrived.notify();
    this.self.touch();
    return { stream, revision: this.disk.store.revision };
  }

  /**
   * Handles a leader change. A new leader renews all leases because it can't know their remaining time. A member that
   * has no leader for long closes its watches.
   */
  private onLeader(): void {
    if (this.consensus.leads) this.disk.lessor.renewAll(this.self.engine.nowUs);
    this.scheduleExpiry();
    if (this.member!.leader === undefined) this.self.spawn(this.endWatches(), 0);
  }

  private *endWatches(): Process<void> {
    yield NO_LEADER_US;
    if (this.member!.leader !== undefined) return;
    for (const stream of [...this.self.streams]) {
      if (stream.server !== this.self) continue;
      const { onClosed } = stream;
      stream.end();
      onClosed?.();
    }
  }

  private restore(snapshot: DiskSnapshot): void {
    const seen = this.disk.store.revision;
    this.disk.become(snapshot);
    this.watches.resync(seen);
    if (this.watches.hasUnsynced) this.unsyncedArrived.notify();
  }

  private kindNow: 'watch' | 'heartbeat' = 'watch';

  private send(stream: Stream, watcher: StoreWatcher, response: WatchResponse): void {
    stream.send(
      this.kindNow,
      'etcd watch',
      response.events.length === 1 ? response.events[0].kv.key : watcher.from,
      response,
    );
    if (response.compactRevision !== undefined) stream.end();
  }

  private apply(entry: Entry): Outcome {
    const outcome = this.carryOut(entry);
    this.self.touch();
    return outcome;
  }

  private carryOut(entry: Entry): Outcome {
    const { command } = entry;
    switch (command.op) {
      case 'txn':
        return this.applyTxn(command.request, entry);
      case 'compact':
        return this.disk.store.compact(command.revision) ?? { revision: this.disk.store.revision };
      case 'leaseGrant':
        return this.grant(command.ttlUs);
      case 'leaseRevoke':
        return this.revoke(command.lease, entry);
      default:
        return { members: this.members };
    }
  }

  private applyTxn(request: TxnRequest, entry: Entry): Outcome {
    const { engine } = this.self;
    const { response, events } = this.disk.store.txn(request);
    if (events.length === 0) return response;
    this.kindNow = entry.kind === 'heartbeat' ? 'heartbeat' : 'watch';
    const told = entry.commits;
    if (this.member && !told) entry.commits = [];
    for (const [index, event] of events.entries()) {
      const commit =
        told?.[index] ??
        engine.trace.mark(entry.span, 'commit', this.self.id, event.type, event.kv.key, engine.nowUs, {
          revision: event.kv.modRevision,
        }).id;
      if (!told) entry.commits?.push(commit);
      // Trace the effects of a commit to the commit, not just to the request.
      engine.task!.follow(commit);
      for (const listener of this.disk.store.commitListeners) listener(event, commit, engine.nowUs);
    }
    this.watches.notify(events);
    this.kindNow = 'watch';
    return response;
  }

  private grant(ttlUs: number): Outcome {
    const lease = this.disk.lessor.grant(ttlUs, this.self.engine.nowUs);
    this.scheduleExpiry();
    return { lease: lease.id, ttlSeconds: ttlUs / MICROSECONDS };
  }

  private keepAlive(id: number): EtcdError | { lease: number; ttlSeconds: number } {
    const lease = this.disk.lessor.renew(id, this.self.engine.nowUs);
    if (lease === undefined) return leaseNotFound();
    this.scheduleExpiry();
    return { lease: id, ttlSeconds: lease.ttlUs / MICROSECONDS };
  }

  private revoke(id: number, entry: Entry): Outcome {
    if (this.disk.lessor.remove(id) === undefined) return leaseNotFound();
    const keys = [...this.disk.store.attachments.keysOf(id)].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
    this.applyTxn({ compare: [], success: keys.map((key) => ({ op: 'delete', key })), failure: [] }, entry);
    this.scheduleExpiry();
    return { revision: this.disk.store.revision };
  }

  private *expireAt(atUs: number): Process<void> {
    yield Math.max(0, atUs - this.self.engine.nowUs);
    const due = this.disk.lessor.soonest;
    this.expiry = undefined;
    if (due === undefined || due.expiresAtUs > this.self.engine.nowUs) return this.scheduleExpiry();
    yield* this.consensus.propose({ command: { op: 'leaseRevoke', lease: due.id }, span: 0, kind: 'request' }).wait();
  }
}

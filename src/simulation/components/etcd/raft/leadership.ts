import type { LogEntry, MemberId, RaftMessage } from './messages.ts';
import { Progress } from './progress.ts';
import type { Raft } from './raft.ts';
import { type PendingRead, ReadOnly } from './read-only.ts';

/** The leader's state and logic: each follower's progress and the pending work. */
export class Leadership {
  readonly progress = new Map<MemberId, Progress>();
  private readonly reads = new ReadOnly();
  /** Reads received before the first commit of this term. Until then, the leader doesn't know the true commit index. */
  private early: { readonly context: string; readonly from: MemberId }[] = [];
  /** The index of the latest possible membership change. No other change is accepted until it's applied. */
  private change: number;
  private readonly raft: Raft;

  constructor(raft: Raft) {
    this.raft = raft;
    this.change = raft.log.lastIndex;
    this.reconfigure();
  }

  /**
   * Appends entries and sends them to the followers. A membership change proposed while another is pending is dropped
   * without a reply.
   */
  append(proposed: readonly Pick<LogEntry, 'data' | 'change'>[]): void {
    const { log, term, quorum } = this.raft;
    for (const one of proposed) {
      const index = log.lastIndex + 1;
      const isEarly = one.change && this.change > log.applied;
      if (one.change && !isEarly) this.change = index;
      log.append([
        { index, term, data: isEarly ? undefined : one.data, ...(one.change && !isEarly ? { change: true } : {}) },
      ]);
    }
    if (quorum === 1) this.commit();
    this.sendAll();
  }

  /** Tracks progress for exactly the current members. A smaller quorum may allow more entries to commit. */
  reconfigure(): void {
    const { id, log, members, learners } = this.raft;
    const others = [...members, ...learners].filter((member) => member !== id);
    for (const member of [...this.progress.keys()]) if (!others.includes(member)) this.progress.delete(member);
    for (const member of others)
      if (!this.progress.has(member)) this.progress.set(member, new Progress(log.lastIndex + 1));
    if (this.commit()) this.sendAll(true);
  }

  heartbeat(context = this.reads.last): void {
    const { log } = this.raft;
    // Cap the commit index at `match`, because the follower's entries beyond it may differ from the leader's.
    for (const [to, { match }] of this.progress)
      this.raft.send('MsgHeartbeat', to, { commit: Math.min(match, log.committed), context });
  }

  read(context: string, from: MemberId): void {
    const { log, term, id, quorum } = this.raft;
    if (log.termOf(log.committed) !== term) return void this.early.push({ context, from });
    const read = { context, from, index: log.committed, acks: new Set([id]) };
    if (quorum === 1) return this.confirm(read);
    this.reads.add(read);
    this.heartbeat(context);
  }

  /** Returns whether a quorum was active since the last call, and resets the activity flags. */
  countActive(): boolean {
    let active = 1;
    for (const [member, progress] of this.progress) {
      if (progress.active && this.raft.members.includes(member)) active++;
      progress.giveUpSnapshot();
      progress.active = false;
    }
    return active >= this.raft.quorum;
  }

  step(received: RaftMessage): void {
    const progress = this.progress.get(received.from);
    if (!progress) return;
    progress.active = true;
    switch (received.type) {
      case 'MsgProp':
        return this.append(received.entries);
      case 'MsgReadIndex':
        return this.read(received.context, received.from);
      case 'MsgAppResp':
        return received.reject ? this.onRefusal(progress, received) : this.onAcknowledgement(progress, received);
      case 'MsgHeartbeatResp':
        return this.onHeartbeat(progress, received);
      default:
    }
  }

  private onHeartbeat(progress: Progress, { from, context }: RaftMessage): void {
    progress.paused = false;
    // Send even if everything was sent already. If a message was lost, the follower's rejection reveals it.
    if (progress.match < this.raft.log.lastIndex) this.sendTo(from, progress, true);
    if (context === '' || !this.raft.members.includes(from)) return;
    for (const read of this.reads.acknowledge(context, from, this.raft.quorum)) this.confirm(read);
  }

  private confirm({ context, from, index }: PendingRead): void {
    if (from === this.raft.id) this.raft.confirmedReads.push({ context, index });
    else this.raft.send('MsgReadIndexResp', from, { context, index });
  }

  private onRefusal(progress: Progress, { from, index, rejectHint, logTerm }: RaftMessage): void {
    const hint = logTerm > 0 ? this.raft.log.lastWithTerm(rejectHint, logTerm) : rejectHint;
    if (!progress.refuse(index, hint)) return;
    if (progress.state === 'replicate') progress.probe();
    this.sendTo(from, progress);
  }

  private onAcknowledgement(progress: Progress, { from, index }: RaftMessage): void {
    const wasPaused = progress.paused;
    if (!progress.acknowledge(index) && (progress.state !== 'probe' || progress.match !== index)) return;
    if (progress.state === 'probe' || (progress.state === 'snapshot' && progress.match >= progress.snapshot))
      progress.replicate();
    if (this.commit()) this.sendAll(true);
    else if (wasPaused || progress.next <= this.raft.log.lastIndex) this.sendTo(from, progress);
  }

  /** Commits the entries that a quorum has. Only an entry from the current term can be committed this way. */
  private commit(): boolean {
    const { id, log, members, term, quorum } = this.raft;
    const matches = members.map((member) => (member === id ? log.lastIndex : (this.progress.get(member)?.match ?? 0)));
    const agreed = matches.sort((a, b) => b - a)[quorum - 1];
    if (agreed <= log.committed || log.termOf(agreed) !== term) return false;
    log.commitTo(agreed);
    for (const { context, from } of this.early.splice(0)) this.read(context, from);
    return true;
  }

  private sendAll(evenIfEmpty = false): void {
    for (const [to, progress] of this.progress) this.sendTo(to, progress, evenIfEmpty);
  }

  /** Sends the entries that the follower lacks, or just the commit index if it lacks none. */
  private sendTo(to: MemberId, progress: Progress, evenIfEmpty = false): void {
    const { log } = this.raft;
    if (progress.paused || progress.state === 'snapshot') return;
    const index = progress.next - 1;
    const logTerm = log.termOf(index);
    if (logTerm === undefined) return this.sendSnapshot(to, progress);
    const entries = log.slice(progress.next, log.lastIndex + 1);
    if (entries.length === 0 && !evenIfEmpty && progress.state === 'replicate') return;
    this.raft.send('MsgApp', to, { index, logTerm, entries, commit: log.committed });
    if (progress.state === 'probe') progress.paused = true;
    else progress.next = log.lastIndex + 1;
  }

  private sendSnapshot(to: MemberId, progress: Progress): void {
    const snapshot = this.raft.snapshot();
    this.raft.send('MsgSnap', to, { snapshot });
    progress.sendSnapshot(snapshot.index);
  }
}

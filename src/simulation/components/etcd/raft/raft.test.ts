import { describe, expect, it } from 'vitest';
import { RandomStream } from '../../../engine/index.ts';
import type { LogEntry, RaftMessage, Snapshot } from './messages.ts';
import { Raft } from './raft.ts';
import { RaftStorage } from './storage.ts';

/** A log entry that sets the voters. All other members become learners. */
interface Change {
  readonly voters: readonly number[];
}
const isChange = (data: unknown): data is Change => typeof data === 'object' && data !== null && 'voters' in data;

/** A member with its disk. Its state machine is a list of the data of all applied entries. */
class Member {
  raft!: Raft;
  alive = false;
  applied = 0;
  state: unknown[] = [];
  readonly storage = new RaftStorage();
  readonly id: number;
  /** Also persisted on disk. */
  private voters: readonly number[];
  private readonly ids: readonly number[];
  private readonly random: RandomStream;

  constructor(id: number, ids: readonly number[], random: RandomStream) {
    this.id = id;
    this.ids = ids;
    this.voters = ids;
    this.random = random;
    this.start();
  }

  start(): void {
    this.alive = true;
    this.raft = new Raft({
      id: this.id,
      members: this.voters,
      learners: this.learners,
      storage: this.storage,
      applied: this.applied,
      random: (bound) => this.random.int(bound),
      snapshot: () => [...this.state],
    });
  }

  private get learners(): readonly number[] {
    return this.ids.filter((id) => !this.voters.includes(id));
  }

  private follow(data: unknown): void {
    if (!isChange(data)) return;
    this.voters = data.voters;
    this.raft.reconfigure(this.voters, this.learners);
  }

  /** Promotes a learner, or demotes a voter. */
  toggle(id: number): void {
    const { members } = this.raft;
    const voters = members.includes(id) ? members.filter((member) => member !== id) : [...members, id];
    if (voters.length > 0) this.raft.propose({ voters } satisfies Change, true);
  }

  /** Loses everything that isn't on disk. */
  crash(): void {
    this.alive = false;
  }

  /** Processes the Ready and returns the outgoing messages. */
  work(): RaftMessage[] {
    const messages = this.raft.messages.splice(0);
    const ready = this.raft.ready();
    this.storage.save(ready);
    if (ready.snapshot) this.restore(ready.snapshot);
    for (const { index, data } of ready.committed) {
      expect(index).toBe(this.applied + 1);
      this.applied = index;
      if (data !== undefined) this.state.push(data);
      this.follow(data);
    }
    this.raft.advance(ready);
    return messages;
  }

  /** Discards all but the last `keep` applied entries. */
  compact(keep: number): void {
    this.raft.log.compact(this.applied - keep);
    this.storage.compact(this.applied - keep);
  }

  private restore({ index, data }: Snapshot): void {
    this.applied = index;
    this.state = [...(data as unknown[])];
    this.follow(this.state.findLast(isChange));
  }
}

class Few {
  readonly members: readonly Member[];
  /** Messages in flight. */
  wire: RaftMessage[] = [];
  readonly away = new Set<number>();
  readonly leaders = new Map<number, number>();

  constructor(count: number, seed: string) {
    const ids = Array.from({ length: count }, (_, index) => index + 1);
    this.members = ids.map((id) => new Member(id, ids, new RandomStream(`${seed}/${id}`)));
  }

  member = (id: number): Member => this.members[id - 1];

  /** Runs every member and delivers each message unless `lost` returns true for it. */
  settle(lost: (message: RaftMessage) => boolean = () => false): void {
    for (let round = 0; round < 50; round++) {
      for (const member of this.members) if (member.alive) this.wire.push(...member.work());
      if (this.wire.length === 0) return;
      for (const message of this.wire.splice(0)) if (!lost(message)) this.deliver(message);
    }
  }

  deliver(message: RaftMessage): void {
    const to = this.member(message.to);
    if (to.alive && !this.away.has(message.to) && !this.away.has(message.from)) to.raft.step(message);
    this.watchLeaders();
  }

  tick(times = 1): void {
    for (let i = 0; i < times; i++) {
      for (const member of this.members) if (member.alive) member.raft.tick();
      this.settle();
    }
  }

  /** Raft promises at most one leader for each term. */
  watchLeaders(): void {
    for (const { alive, raft, id } of this.members) {
      if (!alive || raft.role !== 'leader') continue;
      expect(this.leaders.get(raft.term) ?? id).toBe(id);
      this.leaders.set(raft.term, id);
    }
  }

  get leader(): Member {
    const [first, ...others] = this.members.filter(
      ({ alive, raft, id }) => alive && raft.role === 'leader' && !this.away.has(id),
    );
    expect(others).toEqual([]);
    return first;
  }
}

function elected(seed = 'raft', count = 3): Few {
  const few = new Few(count, seed);
  few.tick(40);
  return few;
}

describe('Raft', () => {
  it('elects a leader whom all follow, and commits what any member proposes', () => {
    const few = elected();
    const { leader } = few;
    expect(few.members.map(({ raft }) => raft.leader)).toEqual([leader.id, leader.id, leader.id]);
    few.members.forEach(({ raft, id }) => expect(raft.propose(`from ${id}`)).toBe(true));
    few.settle();
    for (const { state } of few.members) expect([...state].sort()).toEqual(['from 1', 'from 2', 'from 3']);
  });

  it('elects another leader when the first one is gone, and loses nothing that was committed', () => {
    const few = elected();
    const old = few.leader;
    old.raft.propose('kept');
    few.settle();
    old.alive = false;
    few.tick(60);
    expect(few.leader.id).not.toBe(old.id);
    few.leader.raft.propose('next');
    few.settle();
    old.start();
    few.tick(5);
    expect(old.raft.role).toBe('follower');
    expect(old.state).toEqual(['kept', 'next']);
  });

  it('commits nothing without a quorum: a leader that is cut off steps down, and what it wrote alone is replaced', () => {
    const few = elected();
    const old = few.leader;
    few.away.add(old.id);
    old.raft.propose('alone');
    few.tick(60);
    expect(old.raft.role).not.toBe('leader');
    expect(old.state).toEqual([]);
    few.leader.raft.propose('together');
    few.settle();
    few.away.clear();
    few.tick(5);
    expect(old.state).toEqual(['together']);
  });

  it('does not let a member that was cut off depose the leader when it returns', () => {
    const few = elected();
    const { leader } = few;
    const { term } = leader.raft;
    const lonely = few.members.find(({ id }) => id !== leader.id)!;
    few.away.add(lonely.id);
    few.tick(100);
    // With pre-vote, the isolated member keeps campaigning without increasing its term.
    expect(lonely.raft.role).toBe('pre-candidate');
    expect(lonely.raft.term).toBe(term);
    few.away.clear();
    few.tick(25);
    expect(few.leader.id).toBe(leader.id);
    expect(lonely.raft.leader).toBe(leader.id);
  });

  it('confirms a read only while a quorum answers', () => {
    const few = elected();
    const follower = few.members.find(({ id }) => id !== few.leader.id)!;
    few.leader.raft.propose('a');
    few.settle();
    follower.raft.readIndex('one');
    few.settle();
    expect(follower.raft.confirmedReads).toEqual([{ context: 'one', index: few.leader.applied }]);
    const { leader } = few;
    few.away.add(leader.id);
    leader.raft.readIndex('two');
    few.settle();
    expect(leader.raft.confirmedReads).toEqual([]);
  });

  it('sends the whole state to a member whose entries are forgotten, again if that gets lost', () => {
    const few = elected();
    const late = few.members.find(({ id }) => id !== few.leader.id)!;
    late.alive = false;
    for (let i = 0; i < 20; i++) few.leader.raft.propose(i);
    few.settle();
    for (const member of few.members) if (member.alive) member.compact(3);
    late.start();
    let lost = 0;
    for (let i = 0; i < 60; i++) {
      for (const member of few.members) member.raft.tick();
      few.settle(({ type }) => type === 'MsgSnap' && lost++ === 0);
    }
    expect(lost).toBe(2);
    expect(late.state).toEqual(few.leader.state);
    few.leader.raft.propose('after');
    few.settle();
    expect(late.state.at(-1)).toBe('after');
  });
});

/** Crashes and partitions members and drops, duplicates and reorders messages, then restores the cluster. */
function storm(seed: string, count: number, changes = false): Few {
  const few = new Few(count, seed);
  const random = new RandomStream(`${seed}/storm`);
  let proposed = 0;
  for (let step = 0; step < 1_200 * count; step++) {
    const member = random.pick(few.members);
    const dice = random.int(100);
    if (!member.alive && dice < 20) member.start();
    else if (dice < 25) member.raft.tick();
    else if (dice < 26)
      few.members[random.chance(1, 3) ? few.members.findIndex(({ raft }) => raft.role === 'leader') : -1]?.crash();
    else if (dice < 27) few.away.add(member.id);
    else if (dice < 33) few.away.clear();
    else if (dice < 35 && member.alive) member.compact(random.int(5));
    else if (changes && dice < 38 && member.alive && member.raft.role === 'leader')
      member.toggle(random.pick(few.members).id);
    else if (dice < 50 && member.alive) member.raft.propose(proposed++);
    for (const each of few.members) if (each.alive && random.chance(1, 2)) few.wire.push(...each.work());
    for (let i = random.int(16); i > 0 && few.wire.length > 0; i--) {
      const at = random.int(few.wire.length);
      const [message] = random.chance(1, 30) ? [few.wire[at]] : few.wire.splice(at, 1);
      if (!random.chance(1, 15)) few.deliver(message);
    }
    checkLogs(few.members);
  }
  few.away.clear();
  few.wire = [];
  for (const member of few.members) if (!member.alive) member.start();
  few.tick(80);
  return few;
}

const longest = new WeakMap<readonly Member[], unknown[]>();

/** Checks that all members apply the same entries in the same order. */
function checkLogs(members: readonly Member[]): void {
  let most = longest.get(members) ?? [];
  for (const { state } of members) {
    const common = Math.min(state.length, most.length);
    for (let i = Math.max(0, common - 8); i < common; i++) if (state[i] !== most[i]) expect(state).toEqual(most);
    if (state.length > most.length) most = [...state];
  }
  longest.set(members, most);
}

it.each(['a', 'b', 'c', 'd', 'e', 'f'])('keeps its promises while who votes changes: seed %s', (seed) => {
  const few = storm(seed, 5, true);
  const before = longest.get(few.members)!;
  few.leader.raft.propose('at last');
  few.settle();
  checkLogs(few.members);
  for (const { state } of few.members)
    expect([state.slice(0, before.length), state.at(-1)]).toEqual([before, 'at last']);
  expect(before.filter(isChange).length).toBeGreaterThan(5);
  expect(new Set(before.filter(isChange).map(({ voters }) => voters.length)).size).toBeGreaterThan(2);
});

describe('Raft under random faults', () => {
  it.each([
    ['a', 3],
    ['b', 3],
    ['c', 3],
    ['d', 5],
    ['e', 5],
    ['f', 5],
    ['g', 3],
    ['h', 5],
  ] as const)('keeps its promises: seed %s, %i members', (seed, count) => {
    const few = storm(seed, count);
    const { leader } = few;
    const before = longest.get(few.members)!;
    leader.raft.propose('at last');
    few.settle();
    for (const { state } of few.members) {
      expect(state.slice(0, before.length)).toEqual(before);
      expect(state.at(-1)).toBe('at last');
    }
    expect(before.length).toBeGreaterThan(20);
    expect(few.leaders.size).toBeGreaterThan(1);
    expect(sameLogs(few.members.map(({ raft }) => raft))).toBe(true);
  });
});

/** Checks log matching: entries with the same index and term are identical, and so are all entries before them. */
function sameLogs(rafts: readonly Raft[]): boolean {
  const [one, ...others] = rafts;
  const at = (raft: Raft, index: number): LogEntry | undefined => raft.log.entry(index);
  for (const other of others) {
    for (let index = Math.max(one.log.firstIndex, other.log.firstIndex); index <= one.log.lastIndex; index++)
      if (at(one, index)?.data !== at(other, index)?.data) return false;
  }
  return true;
}

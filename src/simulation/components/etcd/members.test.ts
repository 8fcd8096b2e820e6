import { expect, it } from 'vitest';
import type { EtcdCall, EtcdError, EtcdMembers } from '../../contracts/etcd.ts';
import type { EtcdInspection } from '../../../protocol/insides/etcd.ts';
import { Actor, Engine, Machine, type Process } from '../../engine/index.ts';
import { EtcdDisk, etcdProgram } from './index.ts';

const SECOND = 1_000_000;

/**
 * Machines `m-1`, `m-2` and so on, and a client. `first` members found the cluster, and the others join when started.
 */
class World {
  readonly engine = new Engine({ seed: 'members' });
  readonly members: readonly Actor[];
  readonly user = new Actor(this.engine, new Machine('user', 'zone'), 'user', function* () {});

  constructor(count: number, first: number) {
    const peer = (name: string): Actor | undefined => this.members.find(({ machine }) => machine.name === name);
    const founders = (): readonly Actor[] => this.members.slice(0, first);
    this.members = Array.from({ length: count }, (_, index) => {
      const begins = index < first;
      const program = etcdProgram({
        peer,
        ...(begins && first > 1 ? { members: founders } : {}),
        ...(begins ? {} : { joins: () => founders().map(({ machine }) => machine.name) }),
      });
      return new Actor(this.engine, new Machine(`m-${index + 1}`, 'zone'), 'etcd', program);
    });
    for (const actor of [...founders(), this.user]) actor.start();
    this.run(3);
  }

  run(seconds: number): void {
    this.engine.runUntil(this.engine.nowUs + seconds * SECOND);
  }

  /** Returns a member's response, or undefined if none arrives within `seconds`. */
  ask<T>(index: number, call: EtcdCall, seconds = 10): T | EtcdError | undefined {
    const { engine, user, members } = this;
    let answer: T | EtcdError | undefined;
    user.spawn(
      (function* (): Process<void> {
        answer = (yield* engine.network.call(user, members[index - 1], 'etcd', call.method, call)) as T;
      })(),
    );
    this.run(seconds);
    return answer;
  }

  add = (at: number, host: string, isLearner = false) =>
    this.ask<EtcdMembers>(at, { method: 'memberAdd', request: { host, isLearner } });

  put = (at: number, value: string) =>
    this.ask(at, {
      method: 'txn',
      request: { compare: [], success: [{ op: 'put', key: 'key', value }], failure: [] },
    });

  valueAt = (index: number): unknown => EtcdDisk.of(this.members[index - 1].machine).store.get('key')?.value;

  role = (index: number): string =>
    (this.members[index - 1].inspect?.() as EtcdInspection | undefined)?.raft?.role ?? 'none';
}

const timedOut = { message: 'etcdserver: request timed out' };

it('one that is alone takes in a second, and agrees on nothing until that is there', () => {
  const world = new World(2, 1);
  world.put(1, 'before');
  expect(world.add(1, 'm-2')).toMatchObject({ members: [{ name: 'm-1' }, { id: 2, name: '', host: 'm-2' }] });
  expect(world.put(1, 'alone')).toMatchObject(timedOut);
  world.members[1].start();
  world.run(3);
  expect(world.put(2, 'together')).toMatchObject({ succeeded: true });
  expect([world.valueAt(1), world.valueAt(2)]).toEqual(['together', 'together']);
  expect(world.ask(2, { method: 'memberList', request: {} })).toMatchObject({
    members: [{ name: 'm-1' }, { name: 'm-2' }],
  });
});

it('a learner gets everything and costs no majority, and has its vote when it is as far as the others', () => {
  const world = new World(2, 1);
  world.put(1, 'before');
  expect(world.add(1, 'm-2', true)).toMatchObject({ members: [{}, { isLearner: true }] });
  expect(world.put(1, 'alone')).toMatchObject({ succeeded: true });
  const promote: EtcdCall = { method: 'memberPromote', request: { id: 2 } };
  expect(world.ask(1, promote)).toMatchObject({ message: expect.stringMatching(/in sync with leader$/) });
  world.members[1].start();
  world.run(2);
  expect(world.valueAt(2)).toBe('alone');
  expect(world.ask(2, promote)).toMatchObject({ members: [{}, { isLearner: false, name: 'm-2' }] });
  world.members[0].crash();
  expect(world.put(2, 'lost')).toMatchObject(timedOut);
});

it('one that was taken out ends, and the others agree without it', () => {
  const world = new World(3, 3);
  const leader = [1, 2, 3].find((index) => world.role(index) === 'leader')!;
  const remove: EtcdCall = { method: 'memberRemove', request: { id: leader } };
  expect(world.ask(leader, remove)).toMatchObject({ members: { length: 2 } });
  expect(world.members[leader - 1].state).toBe('stopped');
  const others = [1, 2, 3].filter((index) => index !== leader);
  expect(world.put(others[0], 'two')).toMatchObject({ succeeded: true });
  // A removed member exits on restart until it's added to the cluster again.
  world.members[leader - 1].start();
  world.run(5);
  expect(world.members[leader - 1].state).toBe('stopped');
  expect(world.add(others[0], `m-${leader}`)).toMatchObject({ members: [{}, {}, { id: 4, name: '' }] });
  world.members[leader - 1].start();
  world.run(3);
  expect(world.valueAt(leader)).toBe('two');
});

it('one that slept through its removal hears of it from the others', () => {
  const world = new World(3, 3);
  world.members[2].crash();
  world.run(1);
  expect(world.ask(1, { method: 'memberRemove', request: { id: 3 } })).toMatchObject({ members: { length: 2 } });
  world.members[2].start();
  world.run(10);
  expect(world.members[2].state).toBe('stopped');
});

it('refuses what would leave too few who agree', () => {
  const world = new World(3, 3);
  const remove = (id: number): EtcdCall => ({ method: 'memberRemove', request: { id } });
  expect(world.add(1, 'm-2')).toMatchObject({ message: 'etcdserver: Peer URLs already exists' });
  expect(world.ask(1, remove(9))).toMatchObject({ message: 'etcdserver: member not found' });
  world.members[2].crash();
  expect(world.add(1, 'm-4')).toMatchObject({ message: 'etcdserver: unhealthy cluster' });
  expect(world.ask(1, remove(2))).toMatchObject({ message: 'etcdserver: unhealthy cluster' });
  expect(world.ask(1, remove(3))).toMatchObject({ members: { length: 2 } });
  expect(world.ask(1, remove(2))).toMatchObject({ members: { length: 1 } });
  expect(world.put(1, 'alone')).toMatchObject({ succeeded: true });
  expect(world.ask(1, remove(1))).toMatchObject({
    message: 'etcdserver: re-configuration failed due to not enough started members',
  });
});

import { describe, expect, it } from 'vitest';
import {
  isEtcdError,
  type EtcdCall,
  type EtcdError,
  type RangeResponse,
  type TxnResponse,
  type WatchResponse,
} from '../../contracts/etcd.ts';
import { Actor, Engine, isNetworkFailure, Machine, powerOff, powerOn, type Process } from '../../engine/index.ts';
import type { EtcdInspection } from '../../../protocol/insides/etcd.ts';
import { EtcdDisk, etcdProgram, type WatchAnswer } from './index.ts';

const SECOND = 1_000_000;

/** Three members in three zones, and a client. */
class World {
  readonly engine = new Engine({ seed: 'members' });
  readonly members: readonly Actor[];
  readonly user: Actor;

  constructor(count = 3) {
    const program = etcdProgram({ members: () => this.members });
    this.members = Array.from(
      { length: count },
      (_, index) => new Actor(this.engine, new Machine(`etcd-${index + 1}`, `zone-${index}`), 'etcd', program),
    );
    this.user = new Actor(this.engine, new Machine('control-plane', 'zone-0'), 'kube-apiserver', function* () {});
    for (const actor of [...this.members, this.user]) actor.start();
    this.run(3);
  }

  run(seconds: number): void {
    this.engine.runUntil(this.engine.nowUs + seconds * SECOND);
  }

  inspect = (member: Actor): EtcdInspection => member.inspect!() as EtcdInspection;

  get leader(): Actor {
    const leaders = this.members.filter(
      (member) => member.state === 'running' && this.inspect(member).raft!.role === 'leader',
    );
    expect(leaders).toHaveLength(1);
    return leaders[0];
  }

  get followers(): readonly Actor[] {
    const { leader } = this;
    return this.members.filter((member) => member !== leader);
  }

  /** Sends a call to a member. The returned object gets the response and its latency in seconds when it arrives. */
  ask<T>(member: Actor, call: EtcdCall): { answer?: T | EtcdError; seconds?: number } {
    const asked: { answer?: T | EtcdError; seconds?: number } = {};
    const { engine, user } = this;
    user.spawn(
      (function* (): Process<void> {
        const start = engine.nowUs;
        const answer = yield* engine.network.call<T>(user, member, 'etcd', call.method, call);
        if (!isNetworkFailure(answer)) asked.answer = answer;
        asked.seconds = (engine.nowUs - start) / SECOND;
      })(),
    );
    return asked;
  }
}

const put = (key: string, value: unknown): EtcdCall => ({
  method: 'txn',
  request: { compare: [], success: [{ op: 'put', key, value }], failure: [] },
});
const get = (key: string): EtcdCall => ({ method: 'range', request: { key } });

describe('etcd with three members', () => {
  it('writes through any member, and each has it', () => {
    const world = new World();
    for (const [index, member] of world.members.entries()) {
      const { answer } = ((asked) => (world.run(0.1), asked))(world.ask<TxnResponse>(member, put(`k${index}`, index)));
      expect(answer).toMatchObject({ succeeded: true, revision: 2 + index });
    }
    world.run(1);
    for (const member of world.members)
      expect([...EtcdDisk.of(member.machine).store.stateAt(4).keys()]).toEqual(['k0', 'k1', 'k2']);
  });

  it('reads what was written elsewhere a moment ago', () => {
    const world = new World();
    const [one, other] = world.followers;
    const { engine, user } = world;
    const seen: unknown[] = [];
    user.spawn(
      (function* (): Process<void> {
        for (let i = 0; i < 20; i++) {
          yield* engine.network.call(user, one, 'etcd', 'txn', put('a', i));
          const { kvs } = (yield* engine.network.call<RangeResponse>(
            user,
            other,
            'etcd',
            'range',
            get('a'),
          )) as RangeResponse;
          seen.push(kvs[0].value);
        }
      })(),
    );
    world.run(2);
    expect(seen).toEqual(Array.from({ length: 20 }, (_, i) => i));
  });

  it('elects another leader when the first one dies; a write in between waits for it', () => {
    const world = new World();
    const dead = world.leader;
    const [follower] = world.followers;
    const before = world.inspect(follower).raft!.term;
    powerOff(dead.machine);
    // Until a follower notices that its leader is gone, the writes that it forwards are lost.
    world.engine.runUntil(Infinity, Infinity, () => world.inspect(follower).raft!.leader === '');
    const asked = world.ask<TxnResponse>(follower, put('a', 1));
    world.run(3);
    expect(asked.answer).toMatchObject({ succeeded: true });
    expect(asked.seconds).toBeGreaterThan(0.001);
    expect(world.leader).not.toBe(dead);
    expect(world.inspect(world.leader).raft!.term).toBeGreaterThan(before);
    powerOn(dead.machine);
    dead.start();
    world.run(3);
    expect(EtcdDisk.of(dead.machine).store.get('a')?.value).toBe(1);
  });

  it('answers neither writes nor reads without a quorum, ends its watches, and goes on when a member returns', () => {
    const world = new World();
    const [last, other] = world.followers;
    const watch = world.ask<WatchAnswer>(last, { method: 'watch', request: { key: 'a' } });
    world.run(0.1);
    let ended = false;
    const { stream } = watch.answer as WatchAnswer;
    stream.onClose = () => (ended = true);
    powerOff(world.leader.machine);
    powerOff(other.machine);
    world.run(5);
    expect(ended).toBe(true);
    const asked = [put('a', 1), get('a'), { method: 'watch', request: { key: 'a' } } as EtcdCall].map((call) =>
      world.ask(last, call),
    );
    world.run(8);
    expect(asked.map(({ answer }) => isEtcdError(answer) && answer.message)).toEqual([
      'etcdserver: request timed out',
      'etcdserver: request timed out',
      'etcdserver: no leader',
    ]);
    expect(asked[0].seconds).toBeCloseTo(7, 0);
    powerOn(other.machine);
    other.start();
    world.run(4);
    const again = world.ask<TxnResponse>(last, put('a', 2));
    world.run(1);
    expect(again.answer).toMatchObject({ succeeded: true });
  });

  it('expires a lease once, by its leader, also when that changes', () => {
    const world = new World();
    const granted = world.ask<{ lease: number }>(world.followers[0], {
      method: 'leaseGrant',
      request: { ttlSeconds: 10 },
    });
    world.run(0.1);
    const { lease } = granted.answer as { lease: number };
    world.ask(world.followers[1], {
      method: 'txn',
      request: { compare: [], success: [{ op: 'put', key: 'a', value: 1, lease }], failure: [] },
    });
    world.run(5);
    const dead = world.leader;
    dead.crash();
    world.run(8);
    const [alive] = world.followers;
    expect(EtcdDisk.of(alive.machine).store.keyCount).toBe(1);
    world.run(6);
    expect(EtcdDisk.of(alive.machine).store.keyCount).toBe(0);
  });

  it('gives a member that slept long the whole state, and its watches what they missed', () => {
    const world = new World();
    const [late, other] = world.followers;
    const { engine, user } = world;
    const seen: number[] = [];
    const watch = world.ask<WatchAnswer>(late, { method: 'watch', request: { key: 'a' } });
    world.run(0.1);
    (watch.answer as WatchAnswer).stream.onMessage = (body) =>
      seen.push(...(body as WatchResponse).events.map(({ kv }) => kv.value as number));
    late.freeze();
    user.spawn(
      (function* (): Process<void> {
        for (let i = 0; i < 15_100; i++)
          engine.network.request(
            user,
            other,
            'etcd',
            'txn',
            put(i % 5_000 === 0 ? 'a' : 'b', i),
            'request',
            '',
            10 * SECOND,
          );
        yield 0;
      })(),
    );
    world.run(2);
    late.thaw();
    world.run(2);
    expect(EtcdDisk.of(late.machine).store.get('b')?.value).toBe(15_099);
    expect(seen).toEqual([0, 5_000, 10_000, 15_000]);
    expect(engine.trace.range(1, engine.trace.next).some((span) => span.method === 'MsgSnap')).toBe(true);
  });
});

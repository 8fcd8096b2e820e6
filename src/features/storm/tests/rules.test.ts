import { describe, expect, it } from 'vitest';
import { SHOP_IMAGE, solution, stormOf } from '../logic/draw.ts';
import { linesBetween, type Plan, planOf, precautions } from '../logic/plan.ts';
import { foulOf, isForged } from '../logic/rules.ts';
import { costOf } from '../logic/score.ts';
import {
  givenBefore,
  parseSessionFile,
  type SessionFile,
  shop,
  type SimulationCommand,
} from '../../../protocol/index.ts';
import { World } from '../../../../tests/harness/world.ts';
import { played } from './storm-run.ts';

const session = stormOf('2026-12-22', solution);
const { topology } = session;
const storm = topology.storm!;

describe('a storm in a link', () => {
  it('is that of its day after it has travelled, and other sessions are not asked', () => {
    const read = parseSessionFile(JSON.parse(JSON.stringify(session)));
    expect(read.ok ? isForged(read.value) : read.refusal).toBe(false);
    expect(isForged({ ...shop, seed: session.seed })).toBe(false);
  });

  it('loses the same requests as in 0.4.0, if it was saved then', () => {
    expect(played({ ...stormOf('2026-12-22'), revision: 5 }).at(-2)).toMatchObject({ answered: 707, failed: 71 });
  });

  it.each<[string, Partial<SessionFile>]>([
    ['milder weather', { topology: { ...topology, storm: { ...storm, events: storm.events.slice(1) } } }],
    ['the weather of another day', { seed: 'storm 2026-12-23' }],
    ['a day that there is not', { seed: 'storm 2026-02-30' }],
    ['a quicker Kubernetes', { topology: { ...topology, timings: { nodeMonitorGracePeriodMs: 15_000 } } }],
  ])('is forged with %s', (_, changes) => expect(isForged({ ...session, ...changes })).toBe(true));
});

describe('a result', () => {
  const powerOn = { type: 'fault', fault: 'power-on', target: 'node-1' } as const;
  const crowd = { type: 'traffic', service: 'shop', requestsPerSecond: 1_000 } as const;

  it.each<[string, number, SimulationCommand, string | undefined]>([
    ['a machine that was added in the storm', storm.fromUs, { ...powerOn, fault: 'add-node' }, undefined],
    ['a rehearsal', storm.fromUs - 1, powerOn, undefined],
    ['play after the end', storm.toUs, crowd, undefined],
    ['a machine that was plugged in again', storm.fromUs, powerOn, 'weather'],
    ['a behavior', storm.fromUs - 1, { type: 'behavior', behaviors: [{ image: SHOP_IMAGE }] }, 'shop'],
    ['a stand-in for the shop', storm.fromUs - 1, { type: 'stand-in', images: [SHOP_IMAGE] }, 'shop'],
    ['users of its own', storm.fromUs - 1, crowd, 'users'],
  ])('with %s', (_, atUs, command, foul) =>
    expect(foulOf({ ...session, commands: [...session.commands, { atUs, command }] }, [[SHOP_IMAGE]])).toBe(foul),
  );

  it('does not count with another shop, or another beginning', () => {
    expect(foulOf(session, [[SHOP_IMAGE, 'busybox'], ['nginx']])).toBe('shop');
    expect(foulOf({ ...session, commands: session.commands.slice(1) }, [])).toBe('forged');
    expect(session.commands.length - givenBefore(session)).toBe(solution.length);
  });
});

describe('preparing', () => {
  function opened(): World {
    const world = new World('');
    world.create(topology, session.seed);
    world.execute(session.commands[0].command);
    return world;
  }

  it('comes to each plan, and back', () => {
    const world = opened();
    const now = (): Plan =>
      planOf(
        { object: world.cluster.object('deployments/default/shop')! },
        world.cluster.objects('poddisruptionbudgets').length > 0,
      );
    const first = now();
    for (const plan of [...precautions.map((name) => ({ ...first, copies: 3, [name]: true })), first]) {
      for (const line of linesBetween(now(), plan)) world.printed(line);
      world.printed('rollout status deployment/shop');
      expect(now()).toEqual(plan);
    }
    expect(linesBetween(first, first)).toEqual([]);
  });

  it('costs what the pods may use, and a whole machine without a limit', () => {
    const world = opened();
    const cost = (): number => (world.advance(120_000_000), costOf(world.cluster.assembly.visits.report!.ready()));
    expect(cost()).toBe(5.3);
    world.printed('set resources deployment/shop --limits=cpu=600m');
    expect(cost()).toBe(5.9);
    world.printed(
      `patch deployment shop --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/resources/limits"}]'`,
    );
    expect(cost()).toBeGreaterThan(12);
  });
});

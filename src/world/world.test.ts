import { expect, test } from 'vitest';
import type { WireChange } from '../protocol/index.ts';
import { type Lane, World } from './world.ts';

const change = (key: string, atUs: number): WireChange => ({ atUs, table: 'objects', key, after: null, span: 0 });
const lanes: readonly Lane[] = ['nodes', 'pods', 'control'];

test('tells how much changed on each lane, without what beats all the time; a fork forgets what came after it', () => {
  const world = new World();
  world.append(
    [
      change('nodes/node-1', 0),
      change('pods/default/web', 5),
      change('leases/kube-node-lease/node-1', 6),
      change('events/default/x', 7),
    ],
    true,
  );
  world.append([change('deployments/default/web', 9), change('pods/default/web', 12)], true);
  const counts = (): number[] => lanes.map((lane) => world.countBetween(lane, -1, 20));
  expect(counts()).toEqual([1, 2, 1]);
  expect(world.countBetween('pods', 5, 12)).toBe(1);
  world.truncate(9);
  expect(counts()).toEqual([1, 1, 1]);
});

test('knows how the pods are that somebody asked for, through every change and backwards', () => {
  const pod = (name: string, atUs: number, phase: string, ready = 'False', namespace = 'default'): WireChange => ({
    ...change(`pods/${namespace}/${name}`, atUs),
    after: {
      resource: 'pods',
      object: { metadata: { name, namespace }, status: { phase, conditions: [{ type: 'Ready', status: ready }] } },
    } as unknown as NonNullable<WireChange['after']>,
  });
  const world = new World();
  const counts = (): number[] => [world.pendingPods, world.ownPods, world.readyPods].map((pods) => pods.count(''));
  world.append([pod('web', 1, 'Pending'), pod('dns', 1, 'Running', 'True', 'kube-system')], true);
  expect(counts()).toEqual([1, 0, 0]);
  world.append([pod('web', 2, 'Running'), pod('web', 3, 'Running', 'True')], true);
  expect(counts()).toEqual([0, 1, 1]);
  world.seekTo(2);
  expect(counts()).toEqual([0, 1, 0]);
  world.seekTo(Infinity);
  world.append([pod('web', 4, 'Failed')], true);
  expect(counts()).toEqual([0, 0, 0]);
});

import { expect, test } from 'vitest';
import type { WireChange } from '../../../protocol/index.ts';
import { keyOf } from '../../../read-cluster/objects.ts';
import { podsOf } from '../../../read-cluster/workloads.ts';
import { World } from '../../../world/world.ts';
import { lineageRows } from './owner-levels.ts';

const made = (kind: string, name: string, owner?: readonly [kind: string, name: string]): WireChange => {
  const resource = `${kind.toLowerCase()}s`;
  const ownerReferences = owner && [
    { apiVersion: 'v1', kind: owner[0], name: owner[1], uid: owner.join(), controller: true },
  ];
  const metadata = { name, namespace: 'default', uid: `${kind},${name}`, ...(owner ? { ownerReferences } : {}) };
  const object = { apiVersion: 'v1', kind, metadata } as never;
  return {
    atUs: 0,
    table: 'objects',
    key: `${resource}/default/${name}`,
    after: { resource, cells: {}, object },
    span: 0,
  };
};

test('a Deployment, its ReplicaSet in use and its pods are one chain, whichever of them is chosen', () => {
  const world = new World();
  const changes = [
    made('Deployment', 'shop'),
    made('ReplicaSet', 'shop-old', ['Deployment', 'shop']),
    made('ReplicaSet', 'shop-new', ['Deployment', 'shop']),
    made('Pod', 'shop-new-a', ['ReplicaSet', 'shop-new']),
    made('Pod', 'shop-new-b', ['ReplicaSet', 'shop-new']),
    made('Pod', 'alone'),
  ];
  world.append(changes, true);
  const chain = [
    { depth: 0, keys: ['deployments/default/shop'] },
    { depth: 1, keys: ['replicasets/default/shop-new'] },
    { depth: 2, keys: ['pods/default/shop-new-a', 'pods/default/shop-new-b'] },
  ];
  for (const key of chain.flatMap(({ keys }) => keys)) expect(lineageRows(world, key)).toEqual(chain);
  expect(lineageRows(world, 'replicasets/default/shop-old')).toContainEqual({
    depth: 1,
    keys: ['replicasets/default/shop-old'],
  });
  expect(lineageRows(world, 'pods/default/alone')).toEqual([]);
});

test('during a rollout, each ReplicaSet has only its own pods', () => {
  const world = new World();
  const changes = [
    made('Deployment', 'shop'),
    made('ReplicaSet', 'shop-1', ['Deployment', 'shop']),
    made('ReplicaSet', 'shop-2', ['Deployment', 'shop']),
    made('Pod', 'shop-1-a', ['ReplicaSet', 'shop-1']),
    made('Pod', 'shop-1-b', ['ReplicaSet', 'shop-1']),
    made('Pod', 'shop-2-a', ['ReplicaSet', 'shop-2']),
  ];
  world.append(changes, true);
  expect(lineageRows(world, 'pods/default/shop-2-a')).toEqual([
    { depth: 0, keys: ['deployments/default/shop'] },
    { depth: 1, keys: ['replicasets/default/shop-1'] },
    { depth: 2, keys: ['pods/default/shop-1-a', 'pods/default/shop-1-b'] },
    { depth: 1, keys: ['replicasets/default/shop-2'] },
    { depth: 2, keys: ['pods/default/shop-2-a'] },
  ]);
  expect(podsOf(world, world.object('replicasets/default/shop-2')!).map(keyOf)).toEqual(['pods/default/shop-2-a']);
  expect(podsOf(world, world.object('deployments/default/shop')!).map(keyOf)).toHaveLength(3);
});

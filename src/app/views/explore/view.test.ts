import { expect, test } from 'vitest';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { arrange } from './arrange.ts';
import { relationKinds } from './relations.ts';
import { exploreGraph, type Filters } from './view.ts';

type Loose = ObjectRecord['object'][string];

const all: Filters = {
  own: false,
  namespaces: [],
  kinds: [],
  relations: relationKinds,
  labels: '',
  name: '',
  around: '',
};
const record = (resource: string, name: string, more: Loose = {}): [string, ObjectRecord] => {
  const { metadata, ...rest } = more;
  const cluster = resource === 'nodes' || resource === 'persistentvolumes';
  const object = {
    kind: resource,
    metadata: { name, uid: `${resource}-${name}`, ...(cluster ? {} : { namespace: 'default' }), ...metadata },
    ...rest,
  } as ObjectRecord['object'];
  return [cluster ? `${resource}/${name}` : `${resource}/default/${name}`, { resource, cells: {}, object }];
};
const ownedBy = (resource: string, name: string): Loose => ({
  ownerReferences: [{ uid: `${resource}-${name}`, name, controller: true }],
});
const pod = (name: string, owner: string, spec: Loose = {}): [string, ObjectRecord] =>
  record('pods', name, { metadata: { labels: { app: 'web' }, ...ownedBy('replicasets', owner) }, spec });

const world = new Map([
  record('deployments', 'web'),
  record('replicasets', 'web-1', { metadata: ownedBy('deployments', 'web') }),
  pod('web-1-a', 'web-1', {
    nodeName: 'node-1',
    volumes: [{ configMap: { name: 'settings' } }, { persistentVolumeClaim: { claimName: 'data' } }],
    containers: [{ envFrom: [{ secretRef: { name: 'key' } }] }],
  }),
  record('services', 'web', { spec: { selector: { app: 'web' } } }),
  record('services', 'other', { spec: { selector: { app: 'other' } } }),
  record('configmaps', 'settings'),
  record('secrets', 'key'),
  record('persistentvolumeclaims', 'data', { spec: { volumeName: 'disk' } }),
  record('persistentvolumes', 'disk'),
  record('nodes', 'node-1'),
  record('leases', 'quiet'),
  record('pods', 'stranger', { spec: { nodeName: 'node-1' } }),
]);

test('owners, selectors, references and bindings', () => {
  const { relations } = exploreGraph(world, all)!;
  expect(relations.map(({ kind, from, to }) => `${from} ${kind} ${to}`).sort()).toEqual([
    'deployments/default/web owner replicasets/default/web-1',
    'persistentvolumeclaims/default/data binding persistentvolumes/disk',
    'pods/default/stranger binding nodes/node-1',
    'pods/default/web-1-a binding nodes/node-1',
    'pods/default/web-1-a reference configmaps/default/settings',
    'pods/default/web-1-a reference persistentvolumeclaims/default/data',
    'pods/default/web-1-a reference secrets/default/key',
    'replicasets/default/web-1 owner pods/default/web-1-a',
    'services/default/web selector pods/default/web-1-a',
  ]);
});

test('it begins with what a person made and what came of it', () => {
  const [, beginning] = record('namespaces', 'default', { metadata: { creationTimestamp: '2025-01-01T00:00:00Z' } });
  const cluster = (resource: string, name: string, second: string): [string, ObjectRecord] => {
    const [, { object }] = record('nodes', name, { metadata: { creationTimestamp: `2025-01-01T00:00:${second}Z` } });
    return [`${resource}/${name}`, { resource, cells: {}, object }];
  };
  const more = new Map([
    ...world,
    ['namespaces/default', beginning] as const,
    cluster('storageclasses', 'standard', '01'),
    cluster('storageclasses', 'fast', '50'),
    record('services', 'kubernetes'),
  ]);
  const shown = (own: boolean): readonly string[] => exploreGraph(more, { ...all, own })!.boxes.map(({ id }) => id);
  const rest = ['nodes/node-1', 'services/default/kubernetes', 'storageclasses/standard'];
  expect(shown(false)).toEqual(expect.arrayContaining(rest));
  expect(shown(true).filter((id) => rest.includes(id))).toEqual([]);
  expect(shown(true)).toEqual(
    expect.arrayContaining(['deployments/default/web', 'pods/default/web-1-a', 'storageclasses/fast']),
  );
});

test('filters: kinds, names, labels, relations, and what is connected with one object but not through a shared node', () => {
  const names = (filters: Partial<Filters>): string[] =>
    exploreGraph(world, { ...all, ...filters })!.boxes.map(({ id }) => id);
  expect(names({})).not.toContain('leases/default/quiet');
  expect(names({ kinds: ['leases'] })).toEqual(['leases/default/quiet']);
  expect(names({ name: 'strang' })).toEqual(['pods/default/stranger']);
  expect(names({ labels: 'app=web' })).toEqual(['pods/default/web-1-a']);
  expect(names({ labels: 'app in (web,db)' })).toEqual(['pods/default/web-1-a']);
  expect(names({ labels: '!app', kinds: ['pods'] })).toEqual(['pods/default/stranger']);
  expect(exploreGraph(world, { ...all, labels: 'a=b=c' })).toBeNull();
  expect(exploreGraph(world, { ...all, relations: ['binding'] })!.relations.map(({ kind }) => kind)).toEqual([
    'binding',
    'binding',
    'binding',
  ]);
  const near = names({ around: 'deployments/default/web' });
  expect(near).toContain('nodes/node-1');
  expect(near).toContain('persistentvolumes/disk');
  expect(near).not.toContain('pods/default/stranger');
  expect(near).not.toContain('services/default/other');
});

test('many siblings are one box, and their relations are one line', () => {
  const many = new Map([
    ...world,
    ...Array.from({ length: 9 }, (_, i) => pod(`web-1-${i}`, 'web-1', { nodeName: 'node-1' })),
  ]);
  const { boxes, relations } = exploreGraph(many, all)!;
  const pile = boxes.find(({ keys }) => keys.length > 1)!;
  expect(pile).toMatchObject({ resource: 'pods', name: 'web-1-…' });
  expect(pile.keys).toHaveLength(10);
  expect(
    relations
      .filter(({ to }) => to === pile.id)
      .map(({ kind }) => kind)
      .sort(),
  ).toEqual(['owner', 'selector']);
});

test('the same graph stands in the same places, nothing over anything, whatever it was asked before', () => {
  const { boxes, relations } = exploreGraph(world, all)!;
  const request = {
    number: 1,
    boxes: boxes.map(({ id }) => id),
    edges: relations.map(({ from, to }) => [from, to] as const),
  };
  const places = arrange(request);
  expect(arrange({ ...request, number: 2 })).toEqual(places);
  for (const [i, [x, y]] of places.entries())
    for (const [otherX, otherY] of places.slice(i + 1))
      expect(Math.abs(x - otherX) >= 208 || Math.abs(y - otherY) >= 46).toBe(true);
});

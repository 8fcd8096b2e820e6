import { expect, test } from 'vitest';
import { type Anything, Bench } from '../../../../../tests/harness/controller-bench.ts';

const service = (spec: object = {}): Anything => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'db', namespace: 'default' },
  spec: { ports: [{ port: 80 }], ...spec },
});
const endpoints = (subsets: object[], metadata: object = {}): Anything => ({
  apiVersion: 'v1',
  kind: 'Endpoints',
  metadata: { name: 'db', namespace: 'default', ...metadata },
  subsets,
});
const one = { addresses: [{ ip: '192.0.2.1' }], notReadyAddresses: [{ ip: '192.0.2.2' }], ports: [{ port: 5432 }] };
const slices = (bench: Bench): Anything[] => bench.api.all('endpointslices');

function bench(...objects: [string, Anything][]): Bench {
  const made = new Bench(['endpointslicemirroring']);
  for (const [resource, object] of objects) made.api.put(resource, object);
  made.run(2);
  return made;
}

test('hand-made Endpoints of a Service without a selector become a slice', () => {
  const world = bench(
    ['services', service()],
    [
      'endpoints',
      endpoints([one], {
        labels: { tier: 'data' },
        annotations: { note: 'x', 'kubectl.kubernetes.io/last-applied-configuration': '{}' },
      }),
    ],
  );
  expect(slices(world)).toHaveLength(1);
  expect(slices(world)[0]).toMatchObject({
    addressType: 'IPv4',
    metadata: {
      annotations: { note: 'x' },
      labels: {
        tier: 'data',
        'kubernetes.io/service-name': 'db',
        'endpointslice.kubernetes.io/managed-by': 'endpointslicemirroring-controller.k8s.io',
      },
      ownerReferences: [{ kind: 'Endpoints', name: 'db', controller: true }],
    },
    endpoints: [
      { addresses: ['192.0.2.1'], conditions: { ready: true } },
      { addresses: ['192.0.2.2'], conditions: { ready: false } },
    ],
    ports: [{ name: '', port: 5432, protocol: 'TCP' }],
  });
  expect(slices(world)[0].metadata.annotations).toEqual({ note: 'x' });
});

test('the slice follows the Endpoints: changed in place, recycled for other ports, one for each family', () => {
  const world = bench(['services', service()], ['endpoints', endpoints([one])]);
  const { name } = slices(world)[0].metadata;
  world.api.change('endpoints', 'default/db', (old) => ({ ...old, subsets: [{ ...one, ports: [{ port: 5433 }] }] }));
  world.run(2);
  expect(slices(world)).toMatchObject([{ metadata: { name }, ports: [{ port: 5433 }] }]);
  world.api.change('endpoints', 'default/db', (old) => ({
    ...old,
    subsets: [{ addresses: [{ ip: '192.0.2.1' }, { ip: '2001:db8::1' }], ports: [{ port: 1 }] }],
  }));
  world.run(2);
  expect(
    slices(world)
      .map(({ addressType }) => addressType)
      .sort(),
  ).toEqual(['IPv4', 'IPv6']);
  world.api.change('endpoints', 'default/db', (old) => ({ ...old, subsets: [] }));
  world.run(2);
  expect(slices(world)).toEqual([]);
});

test.each<[string, Anything | undefined, Anything]>([
  ['a Service with a selector', service({ selector: { app: 'db' } }), endpoints([one])],
  ['no Service', undefined, endpoints([one])],
  [
    'Endpoints that say so',
    service(),
    endpoints([one], { labels: { 'endpointslice.kubernetes.io/skip-mirror': 'true' } }),
  ],
  [
    'the lock of a leader',
    service(),
    endpoints([one], { annotations: { 'control-plane.alpha.kubernetes.io/leader': '{}' } }),
  ],
])('nothing is mirrored for %s', (_what, of, object) => {
  expect(
    slices(bench(...(of === undefined ? [] : [['services', of] as [string, Anything]]), ['endpoints', object])),
  ).toEqual([]);
});

test('a selector that comes later takes the mirrored slices away, and so does the end of the Endpoints', () => {
  const world = bench(['services', service()], ['endpoints', endpoints([one])]);
  world.api.change('services', 'default/db', (old) => ({ ...old, spec: { ...old.spec, selector: { app: 'db' } } }));
  world.run(2);
  expect(slices(world)).toEqual([]);
  world.api.change('services', 'default/db', (old) => ({ ...old, spec: { ports: [{ port: 80 }] } }));
  world.run(2);
  expect(slices(world)).toHaveLength(1);
  world.api.remove('endpoints', 'default/db');
  world.run(2);
  expect(slices(world)).toEqual([]);
});

test('what is no address is told of', () => {
  const world = bench(
    ['services', service()],
    ['endpoints', endpoints([{ addresses: [{ ip: 'nonsense' }, { ip: '192.0.2.9' }], ports: [{ port: 1 }] }])],
  );
  expect(world.events()).toEqual([
    'Warning InvalidIPAddress: Skipped 1 invalid IP addresses when mirroring to EndpointSlices',
  ]);
  expect(slices(world)[0].endpoints).toHaveLength(1);
});

import { expect, test } from 'vitest';
import type { WireChange } from '../../../protocol/index.ts';
import { World } from '../../../world/world.ts';
import { listenerOf, missingSecrets, routesOf } from './ingress.ts';
import { visitsTo } from './visits.ts';

/** Builds the wire change for an object. `name` is `namespace/name` or a bare name. */
function object(resource: string, name: string, more: object, metadata: object = {}): WireChange {
  const [own, namespace] = name.split('/').reverse();
  const record = { resource, object: { kind: resource, metadata: { name: own, namespace, ...metadata }, ...more } };
  return { atUs: 1, table: 'objects', key: `${resource}/${name}`, span: 0, after: record as never };
}

const backend = (name: string, number = 80) => ({ service: { name, port: { number } } });
const path = (text: string, name: string, number?: number) => ({
  path: text,
  pathType: 'Prefix',
  backend: backend(name, number),
});

const ingress = (name: string, second: number, ...paths: readonly object[]): WireChange =>
  object(
    'ingresses',
    `default/${name}`,
    {
      spec: {
        ingressClassName: 'nginx',
        rules: [{ host: 'shop.example', http: { paths } }],
        tls: [{ secretName: 'tls' }],
      },
    },
    { creationTimestamp: `2025-01-01T00:00:0${second}Z` },
  );

const service = (name: string) => object('services', `default/${name}`, { spec: { ports: [{ port: 80 }] } });
const slice = (name: string, ...ready: readonly boolean[]) =>
  object(
    'endpointslices',
    `default/${name}-1`,
    {
      ports: [{ port: 8080 }],
      endpoints: ready.map((one) => ({ addresses: ['10.0.0.1'], conditions: { ready: one } })),
    },
    { labels: { 'kubernetes.io/service-name': name } },
  );

const controller = [
  object('ingressclasses', 'nginx', { spec: { controller: 'k8s.io/ingress-nginx' } }),
  object('services', 'ingress-nginx/door', {
    spec: { selector: { app: 'door' }, ports: [{ port: 80 }, { port: 443 }] },
  }),
  object(
    'pods',
    'ingress-nginx/door-1',
    {
      spec: { containers: [{ image: 'registry.k8s.io/ingress-nginx/controller:v1.12.0' }] },
      status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
    },
    { labels: { app: 'door' } },
  ),
];

function worldOf(...changes: readonly WireChange[]): World {
  const world = new World();
  world.append([...changes], true);
  return world;
}

test('each path says where it leads, and why a user would see an error there', () => {
  const paths = [
    path('/', 'web'),
    path('/b', 'asleep'),
    path('/c', 'nobody'),
    path('/d', 'web', 81),
    path('/e', 'web'),
  ];
  const world = worldOf(
    ...[ingress('shop', 2, ...paths), ingress('older', 1, path('/e', 'web'))],
    ...[service('web'), slice('web', true, true, false), service('asleep'), slice('asleep', false)],
  );
  const found = routesOf(world.object('ingresses/default/shop')!, world);
  expect(found.map(({ from, to, state, pods }) => `${from} ${to} ${state} ${pods}`)).toEqual([
    'shop.example/ web:80 works 2',
    'shop.example/b asleep:80 noPods 0',
    'shop.example/c nobody:80 noService 0',
    'shop.example/d web:81 noPort 0',
    'shop.example/e web:80 taken 2',
  ]);
  expect(missingSecrets(world.object('ingresses/default/shop')!, world)).toEqual(['tls']);
});

test('somebody listens when the class is there and its controller runs; then users can come in by the host', () => {
  const shop = ingress('shop', 1, path('/cart', 'web'));
  const heard = (...changes: readonly WireChange[]): string => {
    const world = worldOf(shop, ...changes);
    return listenerOf(world.object('ingresses/default/shop')!, world);
  };
  expect([heard(), heard(controller[0]!), heard(...controller)]).toEqual(['noController', 'noController', 'runs']);
  const world = worldOf(shop, ...controller);
  expect(visitsTo(world.object('ingresses/default/shop')!, world)).toEqual({
    type: 'traffic',
    service: 'ingress-nginx/door',
    port: 443,
    host: 'shop.example',
    path: '/cart',
    requestsPerSecond: 20,
  });
});

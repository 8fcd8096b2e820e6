import { expect, test } from 'vitest';
import type { WireChange } from '../../../protocol/index.ts';
import { World } from '../../../world/world.ts';
import { gatewayVerdict, routeVerdict, rulesOf, shiftLine, visitsBy } from './gateway.ts';

/** `name` is `namespace/name`, or a name alone. */
function object(resource: string, name: string, more: object, metadata: object = {}): WireChange {
  const [own, namespace] = name.split('/').reverse();
  const record = { resource, object: { kind: resource, metadata: { name: own, namespace, ...metadata }, ...more } };
  return { atUs: 1, table: 'objects', key: `${resource}/${name}`, span: 0, after: record as never };
}

const condition = (type: string, status: string, reason = type) => ({ type, status, reason, message: `${reason}.` });
const gateway = (...conditions: readonly object[]) =>
  object('gateways', 'default/door', {
    spec: { gatewayClassName: 'nginx', listeners: [{ name: 'http', port: 80, protocol: 'HTTP' }] },
    status: { conditions },
  });
const route = (...conditions: readonly object[]) =>
  object('httproutes', 'default/shop', {
    spec: {
      parentRefs: [{ name: 'door' }],
      hostnames: ['shop.example'],
      rules: [
        {
          matches: [{ path: { value: '/cart' }, headers: [{ name: 'X-Version', value: 'next' }] }],
          backendRefs: [
            { name: 'shop', port: 80, weight: 90 },
            { name: 'canary', port: 80, weight: 10 },
            { name: 'secret', namespace: 'team', port: 80, weight: 0 },
          ],
        },
      ],
    },
    status: { parents: conditions.length === 0 ? [] : [{ conditions }] },
  });
const service = (name: string) => object('services', name, { spec: { ports: [{ port: 80 }] } });
const slice = object(
  'endpointslices',
  'default/shop-1',
  { ports: [{ port: 80 }], endpoints: [{ conditions: { ready: true } }, { conditions: { ready: true } }] },
  { labels: { 'kubernetes.io/service-name': 'shop' } },
);
const controller: readonly WireChange[] = [
  object('services', 'nginx-gateway/gate', { spec: { selector: { app: 'gate' }, ports: [{ port: 80 }] } }),
  object(
    'pods',
    'nginx-gateway/gate-1',
    { spec: { nodeName: 'node-1', containers: [{ image: 'ghcr.io/nginx/nginx-gateway-fabric:1.6.2' }] } },
    { labels: { app: 'gate' } },
  ),
  {
    atUs: 1,
    table: 'actors',
    key: 'node-1/nginx-gateway',
    span: 0,
    after: {
      component: 'nginx-gateway',
      inspection: { sent: { 'default/shop/0/0': 181, 'default/shop/0/1': 19 } },
    } as never,
  },
];

function worldOf(...changes: readonly WireChange[]): World {
  const world = new World();
  world.append([...changes], true);
  return world;
}
const shopIn = (world: World) => world.object('httproutes/default/shop')!;

test('each backend has its part of the requests, the number that it had, and why users see an error there', () => {
  const refused = [condition('Accepted', 'True'), condition('ResolvedRefs', 'False', 'RefNotPermitted')];
  const world = worldOf(route(...refused), service('default/shop'), slice, service('team/secret'), ...controller);
  const [rule] = rulesOf(shopIn(world), world);
  expect(rule!.from).toBe('shop.example/cart · X-Version: next');
  expect(rule!.shares.map((one) => [one.to, one.percent, one.state, one.pods, one.requests])).toEqual([
    ['shop:80', 90, 'works', 2, 181],
    ['canary:80', 10, 'noService', 0, 19],
    ['secret:80', 0, 'notGranted', 0, 0],
  ]);
});

test('what nobody has looked at is unheard; else the controller says yes, or why not', () => {
  const said = (...conditions: readonly object[]) => {
    const world = worldOf(route(...conditions), gateway(...conditions));
    const verdicts = [routeVerdict(shopIn(world)), gatewayVerdict(world.object('gateways/default/door')!)];
    return verdicts.map(({ state, reason }) => `${state} ${reason}`.trim());
  };
  expect(said()).toEqual(['unheard', 'unheard']);
  expect(said(condition('Accepted', 'True'), condition('Programmed', 'Unknown', 'Pending'))).toEqual([
    'yes Accepted',
    'unheard',
  ]);
  expect(
    said(condition('Accepted', 'False', 'NotAllowedByListeners'), condition('Programmed', 'False', 'Invalid')),
  ).toEqual(['no NotAllowedByListeners', 'no Invalid']);
});

test('users come in by the host and the path of the first rule, and a slider writes both weights', () => {
  const world = worldOf(route(condition('Accepted', 'True')), gateway(), ...controller);
  expect(visitsBy(shopIn(world), world)).toEqual({
    type: 'traffic',
    service: 'nginx-gateway/gate',
    port: 80,
    host: 'shop.example',
    path: '/cart',
    requestsPerSecond: 20,
  });
  expect(shiftLine(shopIn(world), 0, 50)).toBe(
    `kubectl patch httproute shop --type=json -p '[{"op":"add","path":"/spec/rules/0/backendRefs/0/weight","value":50},{"op":"add","path":"/spec/rules/0/backendRefs/1/weight","value":50}]'`,
  );
  expect(visitsBy(shopIn(world), worldOf(route(), gateway()))).toBeUndefined();
});

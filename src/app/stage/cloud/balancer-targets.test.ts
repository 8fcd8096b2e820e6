import { expect, test } from 'vitest';
import { layoutTraffic } from '../layout/traffic.ts';
import { balancerTargets } from './balancer-targets.ts';

const SHOP = 'services/default/shop';
const nodes = new Map(['a', 'b'].map((name, at) => [name, { x: 400 * at, y: 0, width: 400, height: 80 }]));
const input = {
  entries: [{ key: SHOP, service: SHOP }],
  hasCloud: true,
  users: false,
  expectsUsers: false,
  outside: [],
};
const cards = (...services: string[]) => ({ nodes, ...layoutTraffic({ ...input, services }, 800, 100, false, false) });
const balancer = { service: 'default/shop', address: '203.0.113.1', healthy: ['b'], unhealthy: ['a'] };

test('a ready load balancer leads to its healthy nodes, unless a Service is drawn between them', () => {
  expect(balancerTargets(cards(), [balancer])).toEqual([{ service: SHOP, node: 'b', x: 600, top: 80, bottom: 140 }]);
  expect(balancerTargets(cards(), [{ ...balancer, address: '' }])).toEqual([]);
  expect(balancerTargets(cards(SHOP), [balancer])).toEqual([]);
});

test('a load balancer is under its own Service only', () => {
  const { services, entries } = cards('services/default/blog', SHOP, 'services/default/stock');
  const { x, width } = services.get(SHOP)!;
  expect([...entries]).toMatchObject([[SHOP, { x, width }]]);
});

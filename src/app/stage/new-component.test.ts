import { expect, test } from 'vitest';
import { components, componentsAt, type ComponentDescriptor } from '../kit/components/index.ts';
import { graphOf } from './graph.ts';
import { layoutStage } from './layout/layout.ts';
import { Routes } from './layout/route.ts';

const added: readonly ComponentDescriptor[] = [
  { id: 'ticket-manager', place: 'above', textKey: 'registry' },
  { id: 'shop', place: 'outside', textKey: 'registry' },
  { id: 'tickets', place: 'outside', textKey: 'registry' },
];
const registry = [...components, ...added];

test.each([
  [800, ['control-plane']],
  [378, ['control-plane']],
  [800, ['control-plane', 'control-plane-2']],
])('a registry entry is enough for a card, a wire and messages (%i px, %o)', (width, controlPlanes) => {
  const above = componentsAt('above', 'control-plane', ['control-plane/ticket-manager'], registry);
  const layout = layoutStage({
    size: { width, height: 600 },
    workers: [{ name: 'node-1', zone: 'a' }],
    controlPlanes,
    components: above.filter(({ always }) => !always).map(({ id }) => id),
    etcd: [],
    detailed: false,
    services: [],
    users: true,
    expectsUsers: true,
    outside: componentsAt('outside', 'outside', ['outside/shop', 'outside/tickets'], registry),
  });
  const routes = new Routes(layout);
  for (const machine of controlPlanes)
    expect(routes.between(`${machine}/ticket-manager`, `${machine}/kube-apiserver`)).toBeDefined();
  expect(graphOf(layout, '').map(({ ariaLabel }) => ariaLabel)).toEqual(expect.arrayContaining(['shop', 'tickets']));
  expect(routes.between('control-plane/ticket-manager', 'outside/shop')).toBeDefined();
});

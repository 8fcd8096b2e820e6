import { expect, test } from 'vitest';
import { openCluster } from '../../../../tests/harness/cluster-tab.ts';
import { openStore } from '../../../../tests/harness/component.ts';
import { shop, workers } from '../../../protocol/index.ts';
import { bottomOf } from '../../kit/look/geometry.ts';
import { layoutStage } from '../layout/layout.ts';
import { entriesOf, routeOf, rulesFor } from '../../kit/traffic/entries.ts';
import { legsOf } from './request-paths.ts';

const CONTROLLER = 'ingress-nginx/ingress-nginx-controller';
const [WEB, CART] = ['services/default/web', 'services/default/cart'];

async function open(addOn: { readonly ingress: true; readonly cloud?: false } | { readonly gateway: true }) {
  const tab = await openStore();
  const { playback } = tab.store;
  tab.store.start({
    ...shop,
    topology: workers({ count: 2, cloud: true, ...addOn }),
    commands: [],
    playheadUs: 60_000_000,
  });
  await tab.until(() => playback.getState().nowUs >= 60_000_000 && !playback.getState().progress);
  const cluster = openCluster(tab);
  await cluster.kubectl('create service loadbalancer web --tcp=80');
  await cluster.kubectl('create service clusterip cart --tcp=80');
  return { ...cluster, world: tab.store.world, store: tab.store };
}

test('requests pass through the load balancer, or through the Ingress to the Service that its rules name', async () => {
  const { kubectl, wait, world } = await open({ ingress: true });
  await kubectl("create ingress doors --rule='/cart*=cart:80' --rule='/*=web:80'");
  await wait(90);
  const entries = entriesOf(world);
  const addressOf = (object: string) => kubectl(`get ${object} -o jsonpath='{.status.loadBalancer.ingress[0].ip}'`);
  expect(entries.map(({ kind, address }) => [kind, address || 'none'])).toEqual([
    ['Ingress', await addressOf('ingress doors')],
    ['LoadBalancer', await addressOf('service web')],
  ]);
  const layout = layoutStage({
    size: { width: 796, height: 571 },
    workers: [],
    controlPlanes: ['control-plane'],
    components: [],
    etcd: [],
    detailed: false,
    services: [CART, WEB, `services/${CONTROLLER}`],
    entries: entries.map(({ key, rules }) => ({ key, service: rules[0]!.service })),
    users: true,
    expectsUsers: true,
    outside: [],
  });
  const way = (service: string, path: string) => legsOf(layout, entries, { service, path })[0]!;
  expect(['/cart', '/cart/1', '/cartoon'].map((path) => way(CONTROLLER, path).service)).toEqual([CART, CART, WEB]);
  for (const [leg, key] of [
    [way(CONTROLLER, '/cart'), 'ingresses/default/doors'],
    [way('default/web', '/'), WEB],
  ] as const) {
    const entry = layout.entries.get(key)!;
    expect([leg.wires[0]!.at(-1)!.y, leg.wires[1]![0]!.y]).toEqual([bottomOf(entry), entry.y]);
    expect(leg.wires.at(-1)!.at(-1)!.y).toBe(bottomOf(layout.services.get(leg.service)!));
  }

  expect(entries[0]!.balanced).toBe(true);
  expect(rulesFor(entries, { service: 'default/web', via: 'NodePort' })).toEqual([]);
  await kubectl('scale deployment -n ingress-nginx ingress-nginx-controller --replicas=0');
  await wait(5);
  expect([entries[0]!.works, entriesOf(world)[0]!.works]).toEqual([true, false]);
  expect(rulesFor(entriesOf(world), { service: CONTROLLER })).toEqual([]);
});

test("a Gateway leads to the backends of its HTTPRoutes, for the routes' host names", async () => {
  const { apply, wait, world } = await open({ gateway: true });
  await apply(`apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: main }
spec: { gatewayClassName: nginx, listeners: [{ name: http, port: 80, protocol: HTTP }] }
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: split }
spec:
  parentRefs: [{ name: main }]
  hostnames: [shop.example]
  rules: [{ backendRefs: [{ name: web, port: 80, weight: 9 }, { name: cart, port: 80 }] }]`);
  await wait(5);
  const route = (host: string) => routeOf(entriesOf(world), 'services/nginx-gateway/nginx-gateway', host);
  expect(route('shop.example')).toMatchObject([
    { entry: 'gateways/default/main', service: WEB, weight: 9 },
    { entry: 'gateways/default/main', service: CART, weight: 1 },
  ]);
  expect(route('other.example')).toEqual([]);
});

test("without a cloud, an Ingress's address isn't called a load balancer", async () => {
  const { kubectl, wait, world } = await open({ ingress: true, cloud: false });
  await kubectl(`patch service -n ${CONTROLLER.replace('/', ' ')} -p '{"spec":{"type":"LoadBalancer"}}'`);
  await kubectl("create ingress doors --rule='/*=web:80'");
  await wait(90);
  expect(entriesOf(world)[0]).toMatchObject({ address: expect.stringMatching(/^172\./), balanced: false });
});

test('requests through a load balancer are counted for the pod that answers, so that they can be drawn', async () => {
  const { kubectl, wait, store } = await open({ ingress: true });
  await kubectl('create deployment web --image=nginx:1.27');
  await wait(60);
  await store.act({ type: 'traffic', service: 'default/web', requestsPerSecond: 4 });
  await wait(3);
  const ip = await kubectl("get pods -o jsonpath='{.items[0].status.podIP}'");
  expect(store.tallies.between(0, Infinity).at(-1)!.targets).toEqual([{ ip, answered: 4, failed: 0 }]);
});

import { afterAll, expect, test } from 'vitest';
import { changeLanguage, loadTexts } from '../../src/app/i18n/index.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { accessFigure } from '../../src/app/views/network/draw-access.ts';
import { routesFigure } from '../../src/app/views/network/draw-routes.ts';
import { serviceFigure } from '../../src/app/views/network/draw-service.ts';
import { unexposedFigure, unexposedSubject } from '../../src/app/views/network/draw-unexposed.ts';
import { outcomeOf } from '../../src/app/views/network/requests.ts';
import { networkTexts } from '../../src/app/views/network/text/index.ts';
import { workers } from '../../src/protocol/index.ts';
import { itemsOf, textsOf } from '../harness/drawing.ts';
import { fitAndOpen } from '../harness/fit-and-open.ts';
import { followedFigure, followNow } from '../harness/network-view.ts';
import { startCluster } from '../harness/random-cluster.ts';

await changeLanguage('en');
await Promise.all([loadTexts(), networkTexts.load()]);
const cluster = await startCluster({ ...workers({ count: 2, dns: true }), networkPlugin: 'policy' });
afterAll(() => cluster.close());
const { store } = cluster;
for (const line of [
  'run db --image=redis:7',
  'expose pod db --port=80 --target-port=6379 --cluster-ip=10.96.0.80',
  'run shop --image=busybox:1.36 -- sleep 9999',
  'create deployment cart --image=nginx:1.27 --replicas=2',
])
  await cluster.kubectl(`kubectl ${line}`);
await cluster.wait(40);

const inNamespace = (name: string) => ({ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } } });

test.for([
  [{ ports: [{ port: 53 }] }, {}, 'Blocked (egress)'],
  [
    { ports: [{ port: 6000, endPort: 7000 }] },
    { from: [{ podSelector: { matchLabels: { run: 'shop' } } }] },
    'Allowed',
  ],
  [{ to: [inNamespace('default')] }, { ports: [{ port: 80 }] }, 'Blocked (ingress)'],
  [{ to: [inNamespace('other')] }, { ports: [{ protocol: 'UDP' }] }, 'Blocked (egress, ingress)'],
  [{ to: [{ ipBlock: { cidr: '10.0.0.0/8' } }] }, {}, 'Allowed'],
  [{}, { from: [{ podSelector: { matchLabels: { run: 'blog' } } }] }, 'Blocked (ingress)'],
] as const)('the grid agrees with a connection under egress %j and ingress %j', async ([egress, ingress, verdict]) => {
  const spec = { podSelector: {}, egress: [egress], ingress: [ingress] };
  const policy = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'all' }, spec };
  await cluster.run({ type: 'apply', manifest: JSON.stringify(policy) });
  await cluster.wait(2);
  expect(fitAndOpen(accessFigure(snapshotOf(store))!).sentences).toContain(`shop → db:6379: ${verdict}.`);
  await cluster.run({ type: 'terminal', terminal: 'network', input: 'kubectl exec shop -- nc -z -w1 10.96.0.80 80\n' });
  expect(outcomeOf((await followNow(cluster)).request!).label).toBe(verdict === 'Allowed' ? 'Connected' : 'Blocked');
});

test('the grid has one column for DNS, and names a selector that matches no pod', () => {
  const texts = textsOf(fitAndOpen(accessFigure(snapshotOf(store))!));
  expect(texts.filter((text) => text === 'DNS:53')).toHaveLength(1);
  expect(texts).toContain('No pod matches run=blog');
});

test('a workload without a Service is drawn instead of an unrelated Service', async () => {
  store.navigate({ view: 'network', subject: 'deployment/cart' });
  const snapshot = snapshotOf(store);
  const drawing = fitAndOpen(unexposedFigure(snapshot, unexposedSubject(snapshot)!));
  expect(textsOf(drawing)).toContain('Pod labels: app=cart');
  expect(itemsOf(drawing, 'pod')).toHaveLength(2);
  await cluster.kubectl('kubectl expose deployment cart --port=80');
  expect(unexposedSubject(snapshotOf(store))).toBeUndefined();
});

test('replicas of one workload get a verdict for their own Service, and a single pod gets none', () => {
  const parts = itemsOf(fitAndOpen(accessFigure(snapshotOf(store))!), 'thing').map(({ part }) => part);
  expect(parts).toContain('network/cart-to-cart');
  expect(parts).not.toContain('network/db-to-db');
});

test.for([
  [8080, 'Listens on 80', 'bad'],
  ['http', 'No named port', 'bad'],
  [80, 'Listens on 80', 'ink-soft'],
] as const)('with the target port %s, the pods share the caption "%s"', async ([targetPort, caption, paint]) => {
  const patch = JSON.stringify({ spec: { ports: [{ port: 80, targetPort }] } });
  await cluster.kubectl(`kubectl patch service cart -p '${patch}'`);
  await cluster.wait(2);
  const snapshot = { ...snapshotOf(store), subjects: store.world.byResource.keys('endpointslices') };
  const texts = itemsOf(fitAndOpen(serviceFigure(snapshot, 'services/default/cart')), 'text');
  expect(texts.filter(({ text }) => text === caption)).toMatchObject([{ paint }]);
});

test('a step can leave the nodes’ rules open', () => {
  const snapshot = { ...snapshotOf(store), shown: ['hide/kube-proxy'] };
  const { sentences } = fitAndOpen(serviceFigure(snapshot, 'services/default/db'));
  expect(sentences).toEqual(expect.arrayContaining(['Rules on node-1: ?.', 'Rules on node-2: ?.']));
});

test('rules that are a choice aren’t explained', () => {
  const snapshot = { ...snapshotOf(store), shown: ['rules', 'network/rules-node-1', 'network/proxy-node-1'] };
  const drawing = fitAndOpen(serviceFigure(snapshot, 'services/default/db'));
  expect(itemsOf(drawing, 'thing').map(({ part }) => part)).toContain('network/rules-node-1');
  expect(drawing.sentences.join()).not.toContain('In iptables mode');
});

test('a step’s Service is drawn beside an Ingress that has no rule for it', async () => {
  await cluster.kubectl('kubectl create ingress store --rule=/=cart:80');
  const figure = routesFigure(store.world, 'ingresses/default/store', ['services/default/cart', 'services/default/db']);
  expect(fitAndOpen(figure).sentences.filter((one) => one.includes('No rule'))).toEqual([
    'Service db: No rule leads here.',
  ]);
});

test('an endpoint that was removed during a step stays in the list, struck out', async () => {
  const stepFromUs = snapshotOf(store).atUs;
  const ip = await cluster.kubectl('kubectl get pod db -o jsonpath={.status.podIP}');
  await cluster.kubectl('kubectl set selector service db run=other');
  await cluster.wait(2);
  const snapshot = { ...snapshotOf(store), stepFromUs, subjects: store.world.byResource.keys('endpointslices') };
  const drawing = fitAndOpen(serviceFigure(snapshot, 'services/default/db'));
  expect(itemsOf(drawing, 'pod').map(({ name }) => name)).toEqual(['db']);
  expect(drawing.sentences).toContain(`EndpointSlice: No endpoints, ${ip} removed.`);
  expect(drawing.sentences).toContain('db: run=db. This doesn’t match the Service.');
});

test('without a Service, the grid has the ports that policies name', async () => {
  const ingress = [{ from: [{ podSelector: { matchLabels: { run: 'shop' } } }], ports: [{ port: 6379 }] }];
  const spec = { podSelector: { matchLabels: { run: 'db' } }, ingress };
  const policy = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'db' }, spec };
  await cluster.kubectl('kubectl delete services,networkpolicies --all');
  await cluster.run({ type: 'apply', manifest: JSON.stringify(policy) });
  await cluster.wait(2);
  expect(fitAndOpen(accessFigure(snapshotOf(store))!).sentences).toEqual(
    expect.arrayContaining(['shop → db:6379: Allowed.', 'Allowed by db.', 'cart → db:6379: Blocked (ingress).']),
  );
});

test('pods with one name are told apart by their namespaces', async () => {
  await cluster.kubectl('kubectl create namespace b');
  await cluster.wait(2);
  await cluster.kubectl('kubectl run shop -n b --image=nginx:1.27');
  await cluster.wait(20);
  const ip = await cluster.kubectl('kubectl get pod shop -n b -o jsonpath={.status.podIP}');
  store.navigate({ subject: 'pod/b/shop' });
  await cluster.run({ type: 'terminal', terminal: 'network', input: `kubectl exec shop -- nc -z ${ip} 80\n` });
  const texts = textsOf(fitAndOpen(followedFigure(cluster, await followNow(cluster))));
  expect(texts).toEqual(expect.arrayContaining(['default/shop', 'b/shop']));
});

test('a selector that matches only pods of other namespaces names its own', async () => {
  await cluster.kubectl('kubectl label pod shop run=other --overwrite');
  expect(fitAndOpen(accessFigure(snapshotOf(store))!).sentences.join()).toContain(
    'No pod in namespace default has run=shop',
  );
});

test('a StatefulSet’s pod keeps its ordinal on a request’s path', async () => {
  const labels = { app: 'cache' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'redis', image: 'redis:7' }] } };
  const spec = { selector: { matchLabels: labels }, template };
  await cluster.apply(
    JSON.stringify({ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'cache' }, spec }),
  );
  await cluster.wait(20);
  const ip = await cluster.kubectl('kubectl get pod cache-0 -o jsonpath={.status.podIP}');
  store.navigate({ subject: 'pod/cache-0' });
  await cluster.run({ type: 'terminal', terminal: 'network', input: `kubectl exec shop -- nc -z ${ip} 6379\n` });
  expect(textsOf(fitAndOpen(followedFigure(cluster, await followNow(cluster))))).toContain('cache-0');
});

test('port names that differ are both drawn, even if the container can’t start', async () => {
  const ports = [{ name: 'web', containerPort: 80 }];
  const containers = [{ name: 'pay', image: 'nginx:1.27', ports, envFrom: [{ secretRef: { name: 'missing' } }] }];
  const metadata = { name: 'pay', labels: { app: 'pay' } };
  await cluster.apply(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers } }));
  await cluster.kubectl('kubectl expose pod pay --port=80 --target-port=http');
  await cluster.wait(15);
  const snapshot = { ...snapshotOf(store), subjects: store.world.byResource.keys('endpointslices') };
  expect(textsOf(fitAndOpen(serviceFigure(snapshot, 'services/default/pay'))).join()).toMatch(/:http.*Port name: web/);
});

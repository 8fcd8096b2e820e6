import { afterAll, expect, test } from 'vitest';
import { changeLanguage, loadTexts } from '../../src/app/i18n/index.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { accessFigure } from '../../src/app/views/network/draw-access.ts';
import { unexposedFigure, unexposedSubject } from '../../src/app/views/network/draw-unexposed.ts';
import { outcomeOf } from '../../src/app/views/network/requests.ts';
import { networkTexts } from '../../src/app/views/network/text/index.ts';
import { workers } from '../../src/protocol/index.ts';
import { itemsOf, textsOf } from '../harness/drawing.ts';
import { fitAndOpen } from '../harness/fit-and-open.ts';
import { followNow } from '../harness/network-view.ts';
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

test('a workload without a Service is drawn instead of an unrelated Service', async () => {
  store.view.setState({ name: 'network', subject: 'deployment/cart' });
  const snapshot = snapshotOf(store);
  const drawing = fitAndOpen(unexposedFigure(snapshot, unexposedSubject(snapshot)!));
  expect(textsOf(drawing)).toContain('Pod labels: app=cart');
  expect(itemsOf(drawing, 'pod')).toHaveLength(2);
  await cluster.kubectl('kubectl expose deployment cart --port=80');
  expect(unexposedSubject(snapshotOf(store))).toBeUndefined();
});

test('without a Service, the grid has the ports that policies name', async () => {
  const ingress = [{ from: [{ podSelector: { matchLabels: { run: 'shop' } } }], ports: [{ port: 6379 }] }];
  const spec = { podSelector: { matchLabels: { run: 'db' } }, ingress };
  const policy = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'db' }, spec };
  await cluster.kubectl('kubectl delete services,networkpolicies --all');
  await cluster.run({ type: 'apply', manifest: JSON.stringify(policy) });
  await cluster.wait(2);
  expect(fitAndOpen(accessFigure(snapshotOf(store))!).sentences).toEqual(
    expect.arrayContaining(['shop → db:6379: Allowed.', 'cart → db:6379: Blocked (ingress).']),
  );
});

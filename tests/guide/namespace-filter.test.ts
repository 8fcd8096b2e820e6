import { beforeAll, beforeEach, expect, test } from 'vitest';
import { listedWorkloads } from '../../src/app/stage/desired-state/workloads.ts';
import { chooseNamespace, watchNamespaceFilter } from '../../src/app/state/world/choose-namespace.ts';
import { appFacts } from '../../src/app/views/app/facts.ts';
import { readCapacity } from '../../src/app/views/capacity/facts.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { subjectOf as historySubject } from '../../src/app/views/history/subject.ts';
import { subjectService } from '../../src/app/views/network/services.ts';
import { subjectOf as podSubject } from '../../src/app/views/pod/subject.ts';
import { shop } from '../../src/protocol/index.ts';
import type { TestCluster } from '../harness/random-cluster.ts';
import { openShop, statusOf } from '../harness/status.ts';

let cluster: TestCluster;

// A second shop, in staging, calls the cart in default.
beforeAll(async () => {
  cluster = await openShop();
  const behavior = { workload: 'staging/shop', calls: ['cart.default:6379'] };
  await cluster.run({ type: 'behavior', behaviors: [behavior] });
  await cluster.kubectl('create namespace staging');
  await cluster.kubectl('create deployment shop -n staging --image=nginx:1.27 --replicas=2');
  await cluster.kubectl('expose deployment shop -n staging --port=80');
  await cluster.wait(30);
  await cluster.run({ type: 'traffic', service: 'staging/shop', requestsPerSecond: 5 });
  await cluster.wait(20);
});
beforeEach(() => chooseNamespace(cluster.store, ''));

const labels = (): string[] => listedWorkloads(cluster.store.world).map(({ label }) => label);

test('workloads with equal names show their namespace, unless the filter leaves one of them', async () => {
  expect(cluster.store.world.filter.choices).toEqual(['default', 'staging']);
  expect(labels()).toEqual(['default/shop', 'cart', 'staging/shop']);
  await cluster.kubectl('scale deployment shop -n staging --replicas=3');
  await cluster.wait(20);
  expect((await statusOf(cluster.store)).headline.eyebrow).toBe('You scaled staging/shop to 3');
  chooseNamespace(cluster.store, 'staging');
  expect(labels()).toEqual(['shop']);
});

test.each(['default', 'staging'])('every view picks its subject in %s', (namespace) => {
  chooseNamespace(cluster.store, namespace);
  const snapshot = snapshotOf(cluster.store);
  expect(appFacts(snapshot)?.namespaces.map(({ name }) => name)).toEqual([namespace]);
  expect(appFacts(snapshot)?.users?.rate).toBe(namespace === 'default' ? 12 : 5);
  expect(subjectService(snapshot)).toContain(`/${namespace}/`);
  for (const subject of [historySubject(snapshot), podSubject(snapshot), readCapacity(snapshot).subject?.pod])
    expect(subject?.object.metadata.namespace).toBe(namespace);
});

test('Capacity still counts the hidden pods', () => {
  const bins = () => readCapacity(snapshotOf(cluster.store)).bins;
  const requested = bins().map((bin) => bin.requested);
  chooseNamespace(cluster.store, 'staging');
  expect(bins().map((bin) => bin.requested)).toEqual(requested);
  // The pods in staging request nothing.
  expect(bins().map((bin) => bin.hidden)).toEqual(requested);
  expect(bins().flatMap(({ blocks }) => blocks)).toHaveLength(3);
});

test("the guide leaves out another namespace's problem, but names a cause in it", async () => {
  await cluster.kubectl('run broken --image=nginx:oops');
  await cluster.wait(30);
  expect((await statusOf(cluster.store)).problems).toHaveLength(1);
  chooseNamespace(cluster.store, 'staging');
  const calm = await statusOf(cluster.store);
  expect(calm.problems).toEqual([]);
  expect(calm.facts).toMatchObject({ pods: { ready: 3, total: 3 }, filtered: { hiddenPods: 6 } });

  await cluster.kubectl('scale deployment cart --replicas=0');
  await cluster.wait(20);
  const { title, text } = (await statusOf(cluster.store)).headline;
  expect(title).toBe('Every request fails, because cart has no pods.');
  expect(text).toContain('That is in the namespace `default`, which the filter hides.');
});

test('the filter ends with its namespace, and with its cluster', async () => {
  const { store, until, kubectl, wait } = cluster;
  const stop = watchNamespaceFilter(store);
  chooseNamespace(store, 'staging');
  await kubectl('delete namespace staging --wait=false');
  await wait(60);
  expect(store.world.filter.namespace).toBe('');
  expect((await statusOf(store)).facts.twins).toContain('shop');
  chooseNamespace(store, 'default');
  store.start({ ...shop, seed: 'another' });
  await until(() => store.playback.getState().seed === 'another');
  expect(store.world.filter.namespace).toBe('');
  stop();
});

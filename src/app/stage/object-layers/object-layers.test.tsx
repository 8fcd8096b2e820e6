import { expect, test } from 'vitest';
import { openCluster } from '../../../../tests/harness/cluster-tab.ts';
import { openStore } from '../../../../tests/harness/component.ts';
import { quietShop } from '../../../../tests/harness/quiet-shop.ts';
import { budgetFacts, isRefusal, operatorRequests, ownedBy, selectedPods, specLines } from './facts.ts';
import { readLabels } from './read-labels.ts';
import { namedObjectLayer, neededObjectLayer } from './choose-layer.ts';

/** Adds `web`, with three replicas and a Service, to the shop. */
async function open() {
  const tab = await openStore({ first: quietShop });
  const { playback, world, marks } = tab.store;
  const cluster = openCluster(tab);
  await cluster.kubectl('create deployment web --image=nginx:1.27 --replicas=3');
  await cluster.kubectl('expose deployment web --port=80');
  await cluster.wait(20);
  const field = (path: string) => cluster.kubectl(`get pods -l app=web -o jsonpath='{.items[0].${path}}'`);
  return { ...cluster, world, field, now: () => ({ world, marks, nowUs: playback.getState().nowUs }) };
}

test('a pod shows only the labels that a selector reads, also those that it lacks', () => {
  const matchExpressions = [{ key: 'canary', operator: 'DoesNotExist' as const }];
  expect(
    readLabels([{ matchLabels: { app: 'shop', tier: 'web' }, matchExpressions }], { app: 'debug', zone: 'a' }),
  ).toEqual([
    { key: 'app', value: 'debug', isMatch: false },
    { key: 'tier', value: undefined, isMatch: false },
    { key: 'canary', value: undefined, isMatch: true },
  ]);
});

test('selectors appear when a label changes what they find, until the next change', async () => {
  const { kubectl, wait, field, world, now } = await open();
  const pod = await field('metadata.name');
  await kubectl(`label pod ${pod} team=a`);
  expect(neededObjectLayer(now())).toBeUndefined();
  await kubectl(`label pod ${pod} pod-template-hash-`);
  await wait(5);
  await kubectl('get pods');
  const keys = [`replicasets/default/${pod.slice(0, -6)}`, 'services/default/web'];
  expect(neededObjectLayer(now())).toEqual({ name: 'selectors', keys: [keys[0]] });
  expect(namedObjectLayer(['deployment/web', 'service/web', 'selector'], world)).toEqual({ name: 'selectors', keys });
  expect(keys.map((key) => selectedPods(world, world.object(key)!).length)).toEqual([3, 4]);
  await kubectl('set selector service web app=typo');
  expect(neededObjectLayer(now())).toEqual({ name: 'selectors', keys: [keys[1]] });
  await kubectl('scale deployment web --replicas=2');
  expect(neededObjectLayer(now())).toBeUndefined();
});

test('a budget appears when it refuses an eviction, and names the pod until it would allow that', async () => {
  const { kubectl, wait, field, world, now } = await open();
  const key = 'poddisruptionbudgets/default/web';
  const facts = () => budgetFacts(now(), world.object(key)!);
  await kubectl('create pdb web --selector=app=web --min-available=3');
  await kubectl(`drain ${await field('spec.nodeName')} --ignore-daemonsets --timeout=3s`);
  expect(neededObjectLayer(now())).toEqual({ name: 'budget', keys: [key] });
  const refused = [`pods/default/${await field('metadata.name')}`];
  expect(facts()).toMatchObject({ floor: 3, ready: 3, state: 'none', refused });
  await wait(40);
  expect(neededObjectLayer(now())).toBeUndefined();
  await kubectl(`patch pdb web -p '{"spec":{"minAvailable":"50%"}}'`);
  await wait(1);
  expect(facts()).toMatchObject({ floor: 2, allowed: 1, state: 'spare', refused: [] });
  await kubectl(`patch pdb web -p '{"spec":{"minAvailable":4}}'`);
  await wait(1);
  expect(facts()).toMatchObject({ state: 'below', slots: [{}, {}, {}, undefined] });
});

const DEFINITION = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: websites.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: websites, kind: Website}
  versions:
  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}`;

test("a custom resource appears with what it owns, and with a pod's requests for as long as the pod exists", async () => {
  const { kubectl, apply, wait, world, now } = await open();
  const key = 'websites/default/blog';
  const sent = () => operatorRequests(now())?.requests.map((one) => [one.verb, one.resource, one.code, isRefusal(one)]);
  await apply(DEFINITION);
  await wait(2);
  await apply('apiVersion: example.com/v1\nkind: Website\nmetadata: {name: blog}\nspec: {replicas: 2}');
  expect(neededObjectLayer(now())).toEqual({ name: 'operator', keys: [key] });
  const site = world.object(key)!;
  expect([specLines(site), ownedBy(world, site), sent()]).toEqual([['replicas: 2'], [], undefined]);
  const ownerReferences = [
    { apiVersion: 'example.com/v1', kind: 'Website', name: 'blog', uid: site.object.metadata.uid },
  ];
  await kubectl(`patch deployment web -p '${JSON.stringify({ metadata: { ownerReferences } })}'`);
  expect(ownedBy(world, site)).toEqual(['deployments/default/web']);
  await kubectl(`run loop --image=bitnami/kubectl --command -- sh -c 'while sleep 2; do kubectl get websites; done'`);
  await wait(25);
  expect(sent()).toEqual([['list', 'websites', 403, true]]);
  await kubectl('create rolebinding loop --clusterrole=cluster-admin --serviceaccount=default:default');
  await wait(5);
  expect([neededObjectLayer(now())?.name, sent()]).toEqual(['operator', [['list', 'websites', 200, false]]]);
  await kubectl('delete pod loop --now');
  await wait(5);
  expect([neededObjectLayer(now()), sent()]).toEqual([undefined, undefined]);
});

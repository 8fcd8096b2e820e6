import { afterAll, expect, test } from 'vitest';
import { changeLanguage } from '../../src/app/i18n/index.ts';
import { appFigure } from '../../src/app/views/app/figure.ts';
import { drawAll } from '../../src/app/views/drawing/fit.ts';
import { appFacts } from '../../src/app/views/app/facts.ts';
import { appViewTexts } from '../../src/app/views/app/text/index.ts';
import type { Drawing, Room } from '../../src/app/views/drawing/model.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { workers } from '../../src/protocol/scenarios/topology.ts';
import { fitEverywhere, itemsOf, rooms, textsOf } from '../harness/drawing.ts';
import { startCluster } from '../harness/random-cluster.ts';

await changeLanguage('en');
await appViewTexts.load();
const zones = ['zone-a', 'zone-b'];
const { store, apply, kubectl, run, wait, close } = await startCluster(workers({ count: 2, zones, storage: true }));
afterAll(close);

const PREFIX = 'bookshop-prod-';
const CLAIM = '{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}';

function workload(short: string, zone: string, kind = 'Deployment'): string {
  const [name, labels] = [PREFIX + short, `{app: ${short}}`];
  const term = `{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [${zone}]}]}`;
  const affinity = `{nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference: ${term}}]}}`;
  return `---
apiVersion: apps/v1
kind: ${kind}
metadata: {name: ${name}}
spec:
  selector: {matchLabels: ${labels}}
  template: {metadata: {labels: ${labels}}, spec: {affinity: ${affinity}, containers: [{name: a, image: nginx}]}}
  ${kind === 'StatefulSet' ? `volumeClaimTemplates: [${CLAIM}]` : ''}
---
{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {selector: ${labels}, ports: [{port: 80}]}}
`;
}

function draw(room: Room = rooms.laptopWithTerminal, isUnfolded = false): Drawing {
  const figure = appFigure(appFacts(snapshotOf(store))!, store.world, {});
  return isUnfolded ? drawAll(figure, room) : fitEverywhere(figure, room);
}

const namesOf = (drawing: Drawing, kinds: RegExp): string[] =>
  itemsOf(drawing, 'thing').flatMap(({ name }) => (kinds.test(name) ? name.replace(PREFIX, '') : []));

const others = Array.from({ length: 10 }, (_, at) => `storage-replica-${at}`);

test('a cluster without workloads has nothing to draw', () => {
  expect(appFacts(snapshotOf(store))).toBeUndefined();
});

test('a shared prefix is shown once, and every workload and Service can be reached', async () => {
  const inZoneB = workload('web', 'zone-b') + workload('db', 'zone-b', 'StatefulSet');
  await apply(others.map((name) => workload(name, 'zone-a')).join('') + inZoneB);
  await wait(40);
  expect(textsOf(draw()).filter((text) => text.includes(PREFIX))).toEqual([`Names start with “${PREFIX}”`]);
  expect(namesOf(draw(), /^(Deployment|StatefulSet) /)).toHaveLength(12);
  const services = itemsOf(draw(rooms.phone, true), 'thing').filter(({ name }) => name.startsWith('Service '));
  expect(new Set(services.flatMap(({ children }) => textsOf({ items: children }))).size).toBe(12);
});

test('a zone with one node names it', () => {
  expect(textsOf(draw(rooms.desktop))).toEqual(expect.arrayContaining(['zone-a', 'node-1', 'zone-b', 'node-2']));
});

test('after a zone fails, the rows keep their order, and only the workload with a disk there stays down', async () => {
  const order = () => namesOf(draw(rooms.desktop, true), /^(Deployment|StatefulSet) /);
  const before = order();
  await run({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await wait(1);
  expect(draw().sentences[0]).toBe("No power in zone-b. Kubernetes hasn't noticed yet. 12 workloads: 2 down, 10 up.");
  expect(order()).toEqual(before);
  const first = namesOf(draw(), /^(Deployment|StatefulSet) /).slice(0, 2);
  expect(first.sort()).toEqual(['Deployment web', 'StatefulSet db']);
  await wait(380);
  expect(draw().sentences[0]).toBe('No power in zone-b. 12 workloads: 1 down, 1 recovered, 10 up.');
  expect(textsOf(draw())).toEqual(expect.arrayContaining(['Disk in zone-b', '10 workloads are up']));
  await kubectl(`kubectl scale deployment ${PREFIX}web --replicas=0`);
  await wait(5);
  expect(draw().sentences[0]).toBe('No power in zone-b. 12 workloads: 1 down, 11 up.');
});

test('a namespace shows its quota, the pods that it rejects, and who may do what', async () => {
  await kubectl('kubectl create namespace team');
  await kubectl('kubectl create quota small -n team --hard=pods=1');
  await kubectl('kubectl create role reader -n team --verb=get --resource=pods');
  await kubectl('kubectl create rolebinding ann -n team --role=reader --user=ann');
  await wait(2);
  await kubectl('kubectl create deployment api -n team --image=nginx --replicas=2');
  await wait(10);
  const texts = ['pods 1/1', 'Exceeded quota', 'ann', 'reader', 'get: pods'];
  expect(textsOf(draw(rooms.desktop))).toEqual(expect.arrayContaining(texts));
});

test('pods and disks keep their names in a taller room', async ({ onTestFinished }) => {
  const small = await startCluster(workers({ count: 3, storage: true }));
  onTestFinished(small.close);
  await small.apply(workload('db', 'zone-a', 'StatefulSet').replaceAll(PREFIX, ''));
  await small.wait(20);
  const figure = appFigure(appFacts(snapshotOf(small.store))!, small.store.world, {});
  expect(textsOf(fitEverywhere(figure, { ...rooms.laptopWithTerminal, height: 570 }))).toContain('data-db-0');
});

test.for([
  ['nfs: {server: files, path: /data}', true],
  ['hostPath: {path: /data}', false],
] as const)('a volume with %s is drawn outside the nodes: %s', async ([source, isOutside], { onTestFinished }) => {
  const small = await startCluster(workers({ count: 3 }));
  onTestFinished(small.close);
  const spec = `{capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], ${source}}`;
  await small.apply(`---\n{apiVersion: v1, kind: PersistentVolume, metadata: {name: data}, spec: ${spec}}`);
  await small.apply(workload('db', 'zone-a', 'StatefulSet').replaceAll(PREFIX, ''));
  await small.wait(20);
  const things = itemsOf(fitEverywhere(appFigure(appFacts(snapshotOf(small.store))!, small.store.world, {})), 'thing');
  const [row, disk] = ['StatefulSet db', 'PersistentVolumeClaim data-db-0'].map((name) =>
    things.find((one) => one.name === name)!,
  );
  expect(disk!.description).toContain('Bound');
  expect(disk!.y > row!.y + row!.height).toBe(isOutside);
});

test('only users inside the cluster are drawn reaching a ClusterIP', async ({ onTestFinished }) => {
  const small = await startCluster(workers({ count: 2 }));
  onTestFinished(small.close);
  await small.kubectl('create deployment web --image=nginx');
  const facts = () => appFacts(snapshotOf(small.store))!;
  const labelsAfterTraffic = async (service: string, type: string) => {
    await small.kubectl(`expose deployment web --port=80 --name=${service} --type=${type}`);
    await small.run({ type: 'traffic', service, requestsPerSecond: 5 });
    await small.wait(15);
    const drawing = fitEverywhere(appFigure(facts(), small.store.world, {}), rooms.desktop);
    return textsOf(drawing)
      .join(' ')
      .match(/Users( in the cluster)?/g)!
      .sort();
  };
  expect(await labelsAfterTraffic('private', 'ClusterIP')).toEqual(['Users in the cluster']);
  expect(await labelsAfterTraffic('public', 'NodePort')).toEqual(['Users', 'Users in the cluster']);
  expect(facts().users).toMatchObject({
    entrances: ['services/default/public'],
    internalEntrances: ['services/default/private'],
  });
});

test('requests are drawn only on the way that they take, and no kind is shortened', async ({ onTestFinished }) => {
  const small = await startCluster({ ...workers({ count: 2 }), ingress: true });
  onTestFinished(small.close);
  await small.kubectl('create deployment web --image=nginx');
  await small.kubectl('expose deployment web --port=80 --type=LoadBalancer');
  for (const name of ['used', 'idle'])
    await small.kubectl(`create ingress ${name} --class=nginx --rule=${name}/*=web:80`);
  await small.run({
    type: 'traffic',
    service: 'ingress-nginx/ingress-nginx-controller',
    host: 'used',
    requestsPerSecond: 5,
  });
  await small.wait(30);
  const figure = appFigure(appFacts(snapshotOf(small.store))!, small.store.world, {});
  const drawing = fitEverywhere(figure, { ...rooms.desktop, width: 676 });
  const used = itemsOf(drawing, 'thing').find(({ name }) => name === 'Ingress used')!;
  const y = used.y + used.height / 2;
  const [leaves, enters, ...others] = itemsOf(drawing, 'line').filter(({ flows }) => flows);
  expect([enters!.points.at(-1), leaves!.points[0], others]).toEqual([
    { x: used.x, y },
    { x: used.x + used.width, y },
    [],
  ]);
  expect(textsOf(drawing)).toContain('LoadBalancer');
});

test('in a small window, the words that explain a failure are whole', async ({ onTestFinished }) => {
  const small = await startCluster({ ...workers({ count: 2 }), ingress: true });
  onTestFinished(small.close);
  await small.kubectl('create deployment web --image=nginx');
  await small.kubectl('expose deployment web --port=80');
  await small.kubectl('create ingress web --class=nginx --rule=/*=web:80');
  await small.kubectl('cordon node-1 node-2');
  await small.kubectl('scale deployment web --replicas=2');
  await small.kubectl('scale deployment ingress-nginx-controller -n ingress-nginx --replicas=0');
  await small.wait(60);
  const figure = appFigure(appFacts(snapshotOf(small.store))!, small.store.world, {});
  const texts = textsOf(fitEverywhere(figure, { ...rooms.desktop, width: 700 }));
  expect(texts.join(' ')).toMatch(/No node.*Pending.*Ingress Down/);
});

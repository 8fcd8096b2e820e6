import { afterAll, expect, test } from 'vitest';
import { changeLanguage } from '../../src/app/i18n/index.ts';
import * as commands from '../../src/app/views/stored-state/commands.ts';
import { configFacts } from '../../src/app/views/stored-state/config-facts.ts';
import { configFigure } from '../../src/app/views/stored-state/draw-config.ts';
import { desiredFacts } from '../../src/app/views/stored-state/desired-facts.ts';
import { desiredFigure, desiredViewFigure } from '../../src/app/views/stored-state/draw-desired.ts';
import { encodingFigure } from '../../src/app/views/stored-state/draw-encoding.ts';
import { storageFigure } from '../../src/app/views/stored-state/draw-storage.ts';
import { storageFacts } from '../../src/app/views/stored-state/storage-facts.ts';
import { dataViewTexts } from '../../src/app/views/stored-state/text/index.ts';
import type { Drawing, Figure } from '../../src/app/views/drawing/model.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { workers } from '../../src/protocol/scenarios/topology.ts';
import { fitEverywhere, itemsOf, rooms, textsOf } from '../harness/drawing.ts';
import { fitAndOpen } from '../harness/fit-and-open.ts';
import { startCluster } from '../harness/random-cluster.ts';

await changeLanguage('en');
await dataViewTexts.load();
const topology = workers({ count: 2, zones: ['zone-a'], storage: true });
const { store, apply, kubectl, wait, close } = await startCluster(topology);
afterAll(close);
const { world } = store;

const inEveryRoom = (figure: Figure): Drawing => fitAndOpen(figure, rooms.laptopWithTerminal);

const claim = () => storageFacts(snapshotOf(store))!;
const settings = () => configFacts(snapshotOf(store))!;
const storage = () => inEveryRoom(storageFigure(claim(), world));
const config = () => inEveryRoom(configFigure(settings(), world));
const filesIn = (drawing: Drawing) =>
  itemsOf(drawing, 'text').flatMap(({ text, struck }) => (text.endsWith('.txt') ? `${struck ? '-' : ''}${text}` : []));
const held = () =>
  settings().readers.map(({ holdings }) => holdings.map((one) => `${one.name} ${one.value} ${one.state}`));

test('a new cluster has nothing to draw', () => {
  expect([claim(), settings()]).toEqual([undefined, undefined]);
});

test("a disk follows its pod with its files, and an emptyDir doesn't", async () => {
  const withCache = commands.STORAGE_EXAMPLE.replace('volumeMounts: [', '$&{name: cache, mountPath: /cache}, ');
  await apply(withCache.replace('volumes: [', '$&{name: cache, emptyDir: {}}, '));
  await wait(20);
  await kubectl(commands.writeCommand(claim())!);
  await kubectl('kubectl exec deploy/notes -- touch /cache/draft.txt');
  await wait(1);
  const [from, beforeUs] = [claim().pods[0]!.node, store.playback.getState().nowUs];
  const to = from === 'node-1' ? 'node-2' : 'node-1';
  const before = storage();
  expect(before.sentences[0]).toBe(`The disk is attached to ${from}.`);
  expect(filesIn(before)).toEqual(['draft.txt', 'note-1.txt', 'note-1.txt']);
  expect(before.omitted).toEqual({});

  await kubectl(`kubectl cordon ${from}`);
  await kubectl('kubectl delete pod -l app=notes --wait=false');
  await wait(40);
  expect(storage().sentences[0]).toBe(`The disk was detached from ${from} and attached to ${to}, with its files.`);
  expect(filesIn(storage()).sort()).toEqual(['-draft.txt', 'note-1.txt', 'note-1.txt']);
  // On a phone, the disk and the node that has it are in sight.
  const onPhone = itemsOf(fitAndOpen(storageFigure(claim(), world), rooms.phone), 'thing');
  const inSight = onPhone.filter(({ y, height }) => y + height <= rooms.phone.height).map(({ name }) => name);
  expect(inSight).toEqual(expect.arrayContaining(['Disk', to]));

  world.seekTo(beforeUs);
  const past = storageFacts({ ...snapshotOf(store), atUs: beforeUs })!;
  expect(fitAndOpen(storageFigure(past, world), rooms.laptopWithTerminal).sentences).toEqual(before.sentences);
  world.seekTo(Infinity);
});

test('files and pods that have no room are counted', async () => {
  await kubectl('kubectl exec deploy/notes -- touch /data/a /data/b /data/c /data/d /data/e /data/f /data/g');
  await kubectl('kubectl scale deploy/notes --replicas=6');
  await wait(10);
  const drawing = fitAndOpen(storageFigure(claim(), world), rooms.phone);
  expect(itemsOf(drawing, 'pod').length + drawing.omitted.pods!).toBe(claim().pods.length);
  expect(textsOf(drawing).filter((text) => /^([a-g]|note-1.txt)$/.test(text)).length + drawing.omitted.files!).toBe(8);
});

test('a step that names only a claim shows the StorageClass instead of the reclaim policy', () => {
  const textsFor = (...shown: string[]) =>
    textsOf(inEveryRoom(storageFigure(storageFacts({ ...snapshotOf(store), shown })!, world)));
  expect(textsFor('pvc/data')).toContain('StorageClass: standard');
  expect(textsFor('pvc/data', 'pv')).toContain('Reclaim policy: Delete');
});

test('deleting the claim deletes the disk', async () => {
  await kubectl('kubectl delete deploy/notes pvc/data --wait=false');
  await wait(40);
  expect(storage().sentences[0]).toBe('The PersistentVolume was deleted.');
  expect(textsOf(storage())).not.toContain('note-1.txt');
  await apply(
    '---\n{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: other}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}',
  );
  expect(claim().claim?.name).toBe('other');
  expect(storageFacts({ ...snapshotOf(store), shown: ['pvc/data'] })!.claim?.name).toBe('data');
  await kubectl('kubectl delete pvc other');
});

test.for([
  ['name: drafts', 'PVC drafts'],
  ['name: data, subPath: drafts', 'On the disk'],
])('a second folder on a claim is drawn (%s)', async ([mount, caption]) => {
  await apply(commands.STORAGE_EXAMPLE.split('---')[0]!.replace('name: data', 'name: drafts'));
  const mounted = commands.STORAGE_EXAMPLE.replace('/data}', `$&, {${mount}, mountPath: /drafts}`);
  await apply(mounted.replace('volumes: [', '$&{name: drafts, persistentVolumeClaim: {claimName: drafts}}, '));
  await wait(20);
  await kubectl('kubectl exec deploy/notes -- touch /drafts/idea.txt');
  await wait(1);
  const facts = storageFacts({ ...snapshotOf(store), subjects: ['persistentvolumeclaims/default/data'] })!;
  expect(inEveryRoom(storageFigure(facts, world)).sentences.join('\n')).toMatch(
    new RegExp(`/drafts: ${caption}.*idea.txt`),
  );
  expect(commands.writeCommand(facts)).toContain('/data/note-1.txt');
  await kubectl('kubectl delete deploy/notes pvc/data pvc/drafts --wait=false');
  await wait(40);
});

test('a changed ConfigMap reaches a file later, and a variable only after a restart', async () => {
  await apply(commands.CONFIG_EXAMPLE);
  await wait(10);
  expect(held()).toEqual([['COLOR blue current', '/config/color blue current']]);
  await kubectl(commands.patchCommand(settings(), 'color', "it's red"));
  await wait(0.5);
  expect(held()).toEqual([['COLOR blue old', '/config/color blue old']]);
  await wait(95);
  expect(held()).toEqual([['COLOR blue old', "/config/color it's red current"]]);
  expect(await kubectl('kubectl exec deploy/site -- printenv COLOR')).toBe('blue\n');
  expect(textsOf(config())).toContain('Old until the container restarts');
  await kubectl(commands.restartCommand(world, settings())!);
  await wait(15);
  expect(config().sentences[0]).toBe('The ConfigMap theme changed, and every pod now has the new value.');
});

test("a Secret's values are hidden, even when a pod has an old one", async () => {
  await kubectl('kubectl create secret generic db --from-literal=PASSWORD=first-pass');
  await kubectl('kubectl set env deployment/site --from=secret/db');
  await wait(15);
  store.navigate({ subject: 'secret' });
  expect(held()).toEqual([['PASSWORD •••••• current']]);
  await kubectl(`kubectl patch secret db -p '{"stringData":{"PASSWORD":"other-pass"}}'`);
  await wait(1);
  expect(held()).toEqual([['PASSWORD •••• (old) old']]);
  expect(settings().entries).toMatchObject([{ value: '•••• (new)', change: { from: '•••• (old)' } }]);
  expect(JSON.stringify(config())).not.toMatch(new RegExp(`-pass|${btoa('first-')}|${btoa('other-')}`));
  await kubectl('kubectl rollout restart deployment site');
  await wait(15);
  expect(held()).toEqual([['PASSWORD •••• (new) current']]);
});

test("a step can ask for a Secret's encoding, which is decoded only outside a question", () => {
  const figure = (...shown: string[]) => encodingFigure(settings(), { ...snapshotOf(store), shown });
  const names = ['secret/db', 'kube-apiserver', 'kubectl'];
  expect([figure(), figure('secret/db'), figure('secret', ...names.slice(1))].filter(Boolean)).toEqual([]);
  expect(textsOf(inEveryRoom(figure(...names)!))).toEqual(expect.arrayContaining([btoa('other-pass'), 'other-pass']));
  const question = inEveryRoom(figure(...names, 'config/user')!);
  expect(itemsOf(question, 'thing').map(({ part }) => part)).toEqual(['config/server', 'config/user']);
  expect(JSON.stringify(question)).not.toMatch(/other-pass|base64/);
});

test('a workload that was scaled by hand differs from its file until the file is applied again', async () => {
  const manifest = await kubectl('kubectl create deployment drift --image=nginx --replicas=2 --dry-run=client -o yaml');
  const said = () => inEveryRoom(desiredFigure(desiredFacts(snapshotOf(store))!, world)).sentences;
  store.navigate({ subject: 'deployment/drift' });
  await apply(manifest);
  await kubectl('kubectl scale deployment drift --replicas=5');
  await wait(20);
  expect(said()).toEqual([
    'The Deployment drift was changed after its file was applied.',
    'Your file: kind: Deployment, name: drift, replicas: 2, image: nginx',
    'Desired state: kind: Deployment, name: drift, replicas: 5, image: nginx',
    'Actual state: 5 of 5 Ready',
  ]);
  await apply(manifest);
  await wait(5);
  expect(said()[0]).toBe('The file, the desired state and the pods agree on replicas and images.');
  await kubectl('kubectl annotate deployment drift --overwrite kubectl.kubernetes.io/last-applied-configuration=1');
  await kubectl('kubectl set image deployment/drift nginx=nginx:no-such-tag');
  await wait(5);
  expect(said()).toContain('Your file: No file was applied to this workload.');
  expect(said()[0]).toMatch(/^The pod drift-\w+ is failing with ErrImagePull\.$/);
  expect(said()).toContain('Actual state: 0 of 2 updated');
  await kubectl('kubectl set image deployment/drift nginx=nginx');
  await kubectl('kubectl set resources deployment/drift --requests=cpu=100');
  await wait(5);
  expect(said()[0]).toBe("The Deployment drift asks for 2 pods, and the actual state doesn't match yet.");
});

test('a step that explains a change keeps the earlier count, the deleted pods and the deleted file', async () => {
  await apply(await kubectl('kubectl create deployment less --image=nginx --replicas=3 --dry-run=client -o yaml'));
  await wait(20);
  const fromUs = store.playback.getState().nowUs;
  await kubectl('kubectl scale deployment less --replicas=1');
  await wait(10);
  const drawn = (explainsFromUs?: number) => {
    const snapshot = { ...snapshotOf(store), subjects: ['deployments/default/less'], explainsFromUs };
    return inEveryRoom(desiredViewFigure(snapshot, { name: 'less.yaml', isDeleted: true })!);
  };
  expect(drawn(fromUs).sentences.slice(1, 3)).toEqual([
    'Your file: less.yaml was deleted.',
    'Desired state: kind: Deployment, name: less, replicas: 3 → 1, image: nginx',
  ]);
  const states = [drawn(fromUs), drawn()].map((drawing) => itemsOf(drawing, 'pod').map(({ state }) => state));
  expect(states).toEqual([['ok', 'gone', 'gone'], ['ok']]);
});

test('a disk is in use while only a sidecar runs with it', async () => {
  const volumeMounts = [{ name: 'data', mountPath: '/data' }];
  const spec = {
    containers: [{ name: 'main', image: 'nginx:no-such-tag', volumeMounts }],
    initContainers: [{ name: 'sidecar', image: 'nginx', restartPolicy: 'Always', volumeMounts }],
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
  };
  await apply(commands.STORAGE_EXAMPLE.split('---')[0]!);
  await apply(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'helped' }, spec }));
  await wait(20);
  await kubectl(commands.writeCommand(claim())!);
  await wait(1);
  expect(claim().pods.at(-1)!.folders).toMatchObject([
    { container: 'sidecar', listing: { files: [{ name: 'lost+found/' }, { name: 'note-1.txt' }] } },
  ]);
});

test("a bare pod's manifest stands beside its stored object and the running pod", async () => {
  const figureOf = (key: string) => desiredViewFigure({ ...snapshotOf(store), subjects: [key] })!;
  const said = (name: string) => inEveryRoom(figureOf(`pods/default/${name}`)).sentences;
  await apply('apiVersion: v1\nkind: Pod\nmetadata: {name: hello}\nspec: {containers: [{name: web, image: nginx}]}');
  await kubectl(`kubectl run waiting --image=nginx --overrides='{"spec":{"schedulerName":"none"}}'`);
  await wait(20);
  await kubectl('kubectl label pod hello --overwrite topology.kubernetes.io/zone=a');
  const node = await kubectl('kubectl get pod hello -o jsonpath={.spec.nodeName}');
  const fields = 'apiVersion: v1 kind: Pod metadata: name: hello spec: containers: - name: web image: nginx';
  expect(said('hello').slice(0, 3)).toEqual([
    `Manifest: ${fields}`,
    `Object in etcd, /registry/pods/default/hello: ${fields} nodeName: ${node} status: phase: Running`,
    `hello: Running, ${node}`,
  ]);
  expect(said('waiting')[2]).toBe('waiting: Pending, No node yet');
  await kubectl('kubectl annotate pod hello --overwrite kubectl.kubernetes.io/last-applied-configuration=1');
  expect(said('hello')[0]).toBe(`Manifest: ${fields}`);
  expect(figureOf('deployments/default/drift').subject).toBe('deployments/default/drift');
});

test('a step that names two pods draws them alike, each under its own key', () => {
  const shown = ['etcd/keys', 'pod/hello', 'pod/waiting'];
  const figure = desiredViewFigure({ ...snapshotOf(store), subjects: ['pods/default/waiting'], shown })!;
  for (const room of Object.values(rooms)) {
    const drawing = fitEverywhere(figure, room);
    const keys = itemsOf(drawing, 'thing').filter(({ name }) => name.startsWith('/registry'));
    const texts = keys.map(({ children }) => textsOf({ items: children }).join(''));
    expect(texts.toSorted()).toEqual(['/registry/pods/default/hello', '/registry/pods/default/waiting']);
    const [first, second] = itemsOf(drawing, 'pod').map(({ y, width, height }) => ({ y, width, height }));
    expect(first).toEqual(second);
  }
});

test("three pods with a variable fit above the terminal and the users' requests", async () => {
  await kubectl('kubectl create secret generic login --from-literal=PASSWORD=a');
  await kubectl('kubectl create deployment login --image=nginx:1.27 --replicas=3');
  await kubectl('kubectl set env deployment/login --from=secret/login');
  await wait(30);
  const facts = configFacts({ ...snapshotOf(store), subjects: ['secrets/default/login'] })!;
  const drawing = fitAndOpen(configFigure(facts, world), { ...rooms.laptopWithTerminal, height: 360 });
  expect([facts.readers.length, drawing.omitted]).toEqual([3, {}]);
});

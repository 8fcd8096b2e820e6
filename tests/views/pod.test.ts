import { afterAll, expect, test } from 'vitest';
import { changeLanguage } from '../../src/app/i18n/index.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { readPod } from '../../src/app/views/pod/facts.ts';
import { podFigure } from '../../src/app/views/pod/layout.ts';
import { podTexts } from '../../src/app/views/pod/text/index.ts';
import { fitEverywhere, textsOf } from '../harness/drawing.ts';
import { startCluster } from '../harness/random-cluster.ts';

await changeLanguage('en');
await podTexts.load();
const { store, apply, kubectl, run, wait, close } = await startCluster();
afterAll(close);

const pod = (name: string, container: string, more = '') =>
  `---\n{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {terminationGracePeriodSeconds: 2, ${more} containers: [{name: app, ${container}}]}}`;

const read = (name: string) => readPod(snapshotOf(store), { kept: `pods/default/${name}` })!;

function texts(name: string): string[] {
  return textsOf(fitEverywhere(podFigure(store.world, read(name))));
}

test('a hung container fails its liveness probe three times and is restarted', async () => {
  await apply(pod('web', 'image: nginx, livenessProbe: {httpGet: {port: 80}, periodSeconds: 5}'));
  await wait(25);
  await run({ type: 'fault', fault: 'hang-container', target: 'default/web/app' });
  while (read('web').focus.probes[0]!.last?.passed) await wait(1);
  expect(texts('web')).toEqual(expect.arrayContaining(['Hanging', '2 more failures, and the kubelet kills it.']));
  await wait(25);
  expect(read('web').focus.phases.map(({ state }) => state)).toEqual(['running', 'hanging', 'stopping', 'running']);
  expect(texts('web')).toContain('3 liveness failures → the kubelet kills it');
});

test('a container on a node without power is not drawn as running, and a deleted pod stays for a while', async () => {
  const target: string = read('web').pod.object['spec'].nodeName;
  await run({ type: 'fault', fault: 'power-off', target });
  await wait(2);
  expect(read('web').focus.phase?.state).toBe('noPower');
  await kubectl('kubectl delete pod web --force --grace-period=0');
  await run({ type: 'fault', fault: 'power-on', target });
  await wait(30);
  expect(texts('web')).toContain('Deleted');
});

test('a container that outgrows its limit is OOM-killed, and then waits longer each time', async () => {
  await apply(
    pod(
      'hog',
      "image: polinux/stress, command: [stress, --vm, '1', --vm-bytes, 250M], resources: {limits: {memory: 100Mi}}",
    ),
  );
  await wait(35);
  expect(texts('hog')).toEqual(expect.arrayContaining(['Limit 100Mi', 'Back-off 10 s', 'Back-off 20 s']));
  expect(texts('hog')).toContain('Over its memory limit → OOMKilled (137)');
  await kubectl('kubectl delete pod hog');
});

test("a changed ConfigMap reaches the file but not the variable, and a Secret's value is hidden", async () => {
  await kubectl('kubectl create configmap theme --from-literal=COLOR=blue');
  await kubectl('kubectl create secret generic key --from-literal=TOKEN=hunter2');
  const mounts =
    'volumeMounts: [{name: work, mountPath: /work}, {name: theme, mountPath: /theme}, {name: key, mountPath: /key}]';
  await apply(
    pod(
      'site',
      `image: nginx, envFrom: [{configMapRef: {name: theme}}, {secretRef: {name: key}}], ${mounts}`,
      'volumes: [{name: work, emptyDir: {}}, {name: theme, configMap: {name: theme}}, {name: key, secret: {secretName: key}}],',
    ),
  );
  await wait(15);
  await kubectl(`kubectl exec site -- sh -c 'echo Hello > /work/note'`);
  await kubectl(`kubectl patch configmap theme -p '{"data":{"COLOR":"green"}}'`);
  expect(texts('site')).toEqual(expect.arrayContaining(['COLOR=blue', 'COLOR: blue', 'note: Hello', 'TOKEN=••••']));
  await kubectl('kubectl exec site -- rm /work/note');
  await wait(95);
  expect(texts('site')).toEqual(expect.arrayContaining(['COLOR=blue', 'COLOR: green', 'No files']));
  expect(read('site').variables.get('app')![0]).toEqual({ name: 'COLOR', value: 'blue', newer: 'green' });
  expect(JSON.stringify(fitEverywhere(podFigure(store.world, read('site'))))).not.toContain('hunter2');
});

test('a step leaves out the chart of a low memory use, unless it names `usage`', async () => {
  await apply(pod('quiet', 'image: nginx'));
  await wait(20);
  const hasChart = (shown: string[]): boolean => {
    const facts = readPod({ ...snapshotOf(store), shown }, { kept: 'pods/default/quiet' })!;
    return textsOf(fitEverywhere(podFigure(store.world, facts))).includes('Memory');
  };
  expect([[], ['containers'], ['usage']].map(hasChart)).toEqual([true, false, true]);
});

test('a failed pod keeps the variables of its spec, and shows its last error', async () => {
  const container = "image: busybox, command: [sh, -c, 'echo no $HOST; exit 1'], env: [{name: HOST, value: db}]";
  await apply(pod('once', container, 'restartPolicy: Never,'));
  await wait(20);
  expect(texts('once')).toEqual(expect.arrayContaining(['HOST=db', 'no db']));
});

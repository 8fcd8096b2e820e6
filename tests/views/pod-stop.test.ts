import { afterAll, expect, test } from 'vitest';
import { changeLanguage } from '../../src/app/i18n/index.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { readPod } from '../../src/app/views/pod/facts.ts';
import { podFigure } from '../../src/app/views/pod/layout.ts';
import { podTexts } from '../../src/app/views/pod/text/index.ts';
import { workers } from '../../src/protocol/index.ts';
import { fitEverywhere, textsOf } from '../harness/drawing.ts';
import { startCluster } from '../harness/random-cluster.ts';

await changeLanguage('en');
await podTexts.load();
const { store, apply, kubectl, run, wait, close } = await startCluster(workers({ count: 2 }));
afterAll(close);

const pod = (name: string, container: string, { metadata = '', spec = '' } = {}) =>
  `---\n{apiVersion: v1, kind: Pod, metadata: {name: ${name}, ${metadata}}, spec: {${spec} containers: [{name: app, ${container}}]}}`;
const served = { metadata: 'labels: {app: shop}' };
const IGNORES_SIGTERM = "image: busybox, command: [sleep, '9999']";

/** Starts a pod, deletes it, and returns each lane's words `seconds` later. */
async function stop(name: string, manifest: string, seconds: number, shown?: string[]) {
  await apply(manifest);
  await wait(20);
  await kubectl(`kubectl delete pod ${name} --wait=false`);
  await wait(seconds);
  return lanesOf(name, shown);
}

function lanesOf(name: string, shown: string[] = []) {
  const facts = readPod({ ...snapshotOf(store), shown }, { kept: `pods/default/${name}` })!;
  const { sentences } = fitEverywhere(podFigure(store.world, facts));
  return { facts, lanes: Object.fromEntries(sentences.map((one) => one.split(/: (.*)/))) };
}

test('requests fail from the exit until a slow node has new rules, and the picture counts all of them', async () => {
  await apply(pod('other', 'image: nginx', served));
  await kubectl('kubectl expose pod other --name=shop --port=80');
  await wait(20);
  await run({ type: 'fault', fault: 'slow', target: 'node-2/kube-proxy', extraMs: 3000 });
  await run({ type: 'traffic', service: 'default/shop', requestsPerSecond: 20 });
  const { lanes } = await stop('quick', pod('quick', 'image: nginx', served), 15);
  expect(lanes['node-1’s rules']).toBe('Send requests here; 0 s: Updated');
  expect(lanes['node-2’s rules']).toBe('Send requests here; 0 s: Still send requests here; 3 s: Updated');
  const failed = store.tallies.between(0, Infinity).reduce((total, one) => total + one.failed, 0);
  expect(failed).toBeGreaterThan(0);
  expect(lanes['Requests to it']).toBe(`${failed} failed at this pod`);
});

test('a hook that outlasts the slow node loses none, also after that node is quick again', async () => {
  await stop('patient', pod('patient', 'image: nginx, lifecycle: {preStop: {sleep: {seconds: 5}}}', served), 15);
  await run({ type: 'fault', fault: 'heal', target: 'node-2/kube-proxy' });
  await wait(1);
  expect(lanesOf('patient').lanes).toMatchObject({
    Container: expect.stringMatching(/0 s: preStop: still running; .*5 s: Exited with code 0; 5 s: SIGTERM$/),
    EndpointSlice: 'Ready; 0 s: Terminating; 5.1 s: Removed',
    'node-2’s rules': 'Send requests here; 3 s: Updated',
    'Requests to it': 'None failed',
  });
});

test('the rules keep a terminating pod that is the last one of its Service', async () => {
  await kubectl('kubectl delete pod other');
  const { lanes } = await stop(
    'last',
    pod('last', 'image: nginx, lifecycle: {preStop: {sleep: {seconds: 6}}}', served),
    3,
  );
  expect(lanes['node-1’s rules']).toBe('Send requests here');
  await run({ type: 'traffic', service: 'default/shop', requestsPerSecond: 0 });
});

test.each([
  ['no hook', '', 0, 10],
  ['a sleep', 'lifecycle: {preStop: {sleep: {seconds: 4}}}', 4, 10],
  ['a script', "lifecycle: {preStop: {exec: {command: [sh, -c, 'sleep 1; sleep 2; true']}}}", 3, 10],
  ['a command that fails', "lifecycle: {preStop: {exec: {command: [/missing/sleep, '4']}}}", 0, 10],
  ['a hook that is too long', "lifecycle: {preStop: {exec: {command: [sleep, '60']}}}", 10, 12],
])('with %s, SIGTERM is marked at StopContainer', async (title, hook, termS, killS) => {
  const name = title.replaceAll(' ', '-');
  const manifest = pod(name, `${IGNORES_SIGTERM}, ${hook}`, { spec: 'terminationGracePeriodSeconds: 10,' });
  const { lanes } = await stop(name, manifest, 14);
  expect(lanes['Container']).toContain(`${termS} s: SIGTERM; ${killS} s: SIGKILL`);
});

test("a lesson's timeline doesn't announce SIGTERM while the hook runs", async () => {
  const manifest = pod('hooked', `${IGNORES_SIGTERM}, lifecycle: {preStop: {sleep: {seconds: 8}}}`);
  expect((await stop('hooked', manifest, 4, ['containers'])).lanes['Container app']).not.toContain('SIGTERM');
  await wait(6);
  expect(lanesOf('hooked', ['containers']).lanes['Container app']).toContain('SIGTERM');
});

test('a finalizer holds the object after the container has exited', async () => {
  const { lanes } = await stop('held', pod('held', 'image: nginx', { metadata: 'finalizers: [a.example/b]' }), 40);
  expect(lanes['Pod object']).toBe('In the API; 0 s: Terminating; 0 s: Held by the finalizer a.example/b');
  const { facts } = lanesOf('held');
  expect(textsOf(fitEverywhere(podFigure(store.world, facts)))).not.toContain('← Terminating');
});

test('a pod on a node without power stays Terminating, and gets no signal', async () => {
  await apply(pod('lost', 'image: nginx', { ...served, spec: 'nodeName: node-2,' }));
  await wait(20);
  await run({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await kubectl('kubectl delete pod lost --wait=false');
  await wait(40);
  const { lanes } = lanesOf('lost');
  expect(lanes['Pod object']).toBe('In the API; 0 s: Terminating');
  expect(lanes['Container']).toBe('Running; Node has no power');
  expect(Object.keys(lanes).filter((title) => title.endsWith('rules'))).toEqual(['node-1’s rules']);
});

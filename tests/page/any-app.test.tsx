import { act, fireEvent } from '@testing-library/react';
import { expect, test } from 'vitest';
import type { SimulationCommand } from '../../src/protocol/index.ts';
import { store } from '../../src/app/state/index.ts';
import { openApp } from '../harness/app.tsx';
import { find } from '../harness/app/find.ts';

const all = (selector: string) => [...document.querySelectorAll(`#stage ${selector}`)];
const services = () =>
  all('.service').map(
    (card) =>
      `${card.querySelector('b')!.textContent.replace('Service ', '')} ${card.querySelectorAll('.slot').length}`,
  );
const arrows = () =>
  all('.call')
    .map((arrow) => arrow.textContent)
    .sort();
const wired = () => [
  ...new Set(all('[data-endpoint]').map((socket) => socket.getAttribute('data-endpoint')!.split('-')[0])),
];
/** The node of each of the disk's wires, and that wire's state. */
const diskWires = () =>
  all('.pod-lines .disk-line').map(
    (wire) =>
      `${wire.closest('[role=group]')!.getAttribute('aria-label')} ${/disk-line--(\w+)/.exec(wire.getAttribute('class')!)![1]}`,
  );
const diskStatus = async (name = 'Disk of db-0') => (await find('group', name)).getAttribute('aria-description');

async function open(preset = 'live-tiers') {
  const app = await openApp({ hash: `#start=${preset}@1.37` });
  await find('figure', 'Cluster view');
  const run = async (command: SimulationCommand | string, seconds: number) => {
    act(() => void store().act(typeof command === 'string' ? { type: 'kubectl', line: command } : command));
    await app.advanceBy(seconds * 1_000);
    await app.wait(1_000);
  };
  await app.wait(1_000);
  return { app, run };
}

test('three tiers are one row with an arrow for each call, and one Service at a time has wires', async () => {
  const { app, run } = await open();
  expect([services(), arrows(), wired()]).toEqual([
    ['web 2', 'api 2', 'db 1'],
    ['api calls db', 'web calls api'],
    ['web'],
  ]);
  fireEvent.pointerEnter(all('.service')[1]!);
  expect(wired()).toEqual(['api']);
  fireEvent.pointerLeave(all('.service')[1]!);
  act(() => store().selection.getState().select({ kind: 'object', key: 'pods/default/db-0' }));
  expect(wired()).toEqual(['db']);
  await app.wait(100);

  await run('scale deployment api --replicas=0', 30);
  expect([services(), arrows()]).toEqual([
    ['web 2', 'api 0', 'db 1'],
    ['api calls db', '✕ web → api fails'],
  ]);
  await run('scale deployment api --replicas=2', 30);
  await run('delete service db', 20);
  expect([services(), arrows()]).toEqual([
    ['web 2', 'api 2', 'db 0'],
    ['web calls api', '✕ api → db fails'],
  ]);
  expect(await find('group', 'Service db')).toHaveAttribute('aria-description', 'not found');
  await run('delete service web', 20);
  await run('set selector service api app=typo', 20);
  expect([services(), arrows()]).toEqual([
    ['web 0', 'api 0', 'db 0'],
    ['api calls db', 'web calls api'],
  ]);
}, 60_000);

test("a network disk stays when its pod's node dies, and then attaches to another node", async () => {
  const { run } = await open();
  expect([await diskStatus(), diskWires()]).toEqual(['Outside the nodes', ['node-2 mounted']]);
  await run({ type: 'fault', fault: 'power-off', target: 'node-2' }, 400);
  expect([services(), arrows()]).toEqual([
    ['web 2', 'api 2', 'db 0'],
    ['web calls api', '✕ api → db fails'],
  ]);
  expect([await diskStatus(), diskWires()]).toEqual(['Attached to node-2', ['node-2 dead']]);
  await run('delete pod db-0 --force', 10);
  expect([await diskStatus(), diskWires()]).toEqual(['Attached to node-2', ['node-1 waiting']]);
  await run('taint node node-2 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute', 200);
  expect([await diskStatus(), diskWires()]).toEqual(['Outside the nodes', ['node-1 mounted']]);
  await run('scale statefulset db --replicas=0', 60);
  expect([await diskStatus(), diskWires()]).toEqual(['Not in use', []]);
  act(() => store().highlight.setState({ shown: ['storage'] }));
  expect(await find('group', 'Disk of db-0')).toHaveClass('is-highlighted');
  const volume = store().world.byResource.keys('persistentvolumes')[0]!.split('/')[1];
  await run(`patch pv ${volume} -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'`, 5);
  await run('delete pvc data-db-0', 30);
  expect(await diskStatus('Disk data-db-0')).toBe('Not in use');
}, 60_000);

test('a local volume is drawn inside its node', async () => {
  const { run } = await open('minikube');
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec };
  await run({ type: 'apply', manifest: JSON.stringify(claim) }, 60);
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
  await run(`run notes --image=nginx --overrides='${JSON.stringify({ spec: { volumes } })}'`, 60);
  expect(await find('group', 'minikube')).toContainElement(await find('group', 'Disk of notes'));
  await run('delete pod notes', 60);
  expect(await find('group', 'minikube')).toContainElement(await find('group', 'Disk data'));
}, 60_000);

test('a challenge draws no arrows, disks or CoreDNS, and a lesson leaves out the Services that work', async () => {
  const { app, run } = await open();
  act(() => store().settings.setState({ instruments: false }));
  act(() => store().highlight.setState({ previousSlideUs: 0 }));
  await app.wait(1_000);
  expect(services()).toEqual(['web 2']);
  act(() => store().highlight.setState({ previousSlideUs: undefined }));
  await run({ type: 'behavior', behaviors: [{ workload: 'default/web', image: 'nginx', calls: ['http://api'] }] }, 10);
  await run({ type: 'fault', fault: 'power-off', target: 'control-plane' }, 60);
  const clues = () => ['.call--fails', '.disk', '.dns-pods'].map((selector) => all(selector).length);
  expect(clues()).toEqual([1, 1, 1]);
  act(() => store().concealment.set({ seed: store().playback.getState().seed, fromUs: 0 }));
  await app.wait(1_000);
  expect([clues(), arrows()]).toEqual([[0, 0, 0], []]);
}, 60_000);

// The stage marks as failed only what has failed.
import { screen, waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { store } from '../../src/app/state/index.ts';
import { openApp } from '../harness/app.tsx';
import { shows } from '../harness/app/find.ts';
import { card } from '../harness/app/select.ts';

const LEADERS = ['kube-scheduler', 'kube-controller-manager'];
const LOST_LEASE = "Couldn't renew its Lease through the API server. Restarting.";

/** The names of the cards and bars that are drawn in this way. */
const drawnAs = (look: string): string[] =>
  [...document.querySelectorAll(`.component--${look} .component__title, .api-server--${look} > b`)]
    .map(({ textContent }) => textContent)
    .sort();

async function openShop() {
  const app = await openApp({ first: true, hash: '' });
  await app.command({ type: 'speed', speed: 1 });
  const fault = (name: 'stop' | 'start' | 'crash', component: string) =>
    app.command({ type: 'fault', fault: name, target: `control-plane/${component}` });
  return { app, fault };
}

test('without etcd, the API server and the leaders say why they are affected, and only etcd has failed', async () => {
  const { app, fault } = await openShop();
  await fault('stop', 'etcd');
  await shows("Can't reach etcd, so it can't store changes");
  await app.advanceBy(18_000);
  for (const name of LEADERS) await shows(LOST_LEASE, await card(name));
  expect(drawnAs('stopped')).toEqual(['etcd']);
  expect(drawnAs('affected')).toEqual(['kube-apiserver', 'kube-controller-manager', 'kube-scheduler']);

  await app.advanceBy(15_000);
  for (const name of LEADERS) await shows("Restarted. Can't get its Lease through the API server.", await card(name));
  await fault('start', 'etcd');
  await app.advanceBy(40_000);
  await waitFor(() => expect([...drawnAs('stopped'), ...drawnAs('affected')]).toEqual([]));
});

test('leaders that exited without the API server are not drawn as failed, even after it is back', async () => {
  const { app, fault } = await openShop();
  await fault('stop', 'kube-apiserver');
  await app.advanceBy(12_000);
  for (const name of LEADERS) await shows(LOST_LEASE, await card(name));
  expect(drawnAs('stopped')).toEqual(['kube-apiserver']);
  await fault('start', 'kube-apiserver');
  await app.advanceBy(1_000);
  await waitFor(() => expect(drawnAs('stopped')).toEqual([]));
  expect(drawnAs('affected')).toEqual(['kube-controller-manager', 'kube-scheduler']);
});

test('a scheduler that crashes while etcd is stopped has failed too', async () => {
  const { app, fault } = await openShop();
  await fault('stop', 'etcd');
  await fault('crash', 'kube-scheduler');
  await app.advanceBy(2_000);
  await waitFor(() => expect(drawnAs('stopped')).toEqual(['etcd', 'kube-scheduler']));
  expect(await card('kube-scheduler')).not.toHaveTextContent('renew');
});

test("a healthy node's heartbeats aren't drawn as failed while etcd can't store them", async () => {
  const { app, fault } = await openShop();
  await app.command({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await app.advanceBy(10_000);
  await fault('stop', 'etcd');
  await app.advanceBy(5_000);
  const blocked = () => [...document.querySelectorAll<HTMLElement>('.heartbeat--blocked > span')];
  await waitFor(() => expect(blocked().map(({ dataset }) => dataset['text'])).toEqual(['node-1', 'node-3']));
});

/** Runs a pod on node-1 whose readiness probe is first due after 5 s, and stops 2 s after its container has started. */
async function startProbedPod(port: number) {
  const { app } = await openShop();
  const readinessProbe = { tcpSocket: { port }, initialDelaySeconds: 5, periodSeconds: 2 };
  const spec = { nodeName: 'node-1', containers: [{ name: 'web', image: 'nginx:1.27', readinessProbe }] };
  const manifest = JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec });
  await app.command({ type: 'apply', manifest });
  const { marks } = store();
  while (!marks.about('pods/default/web').some(({ method }) => method === 'kubelet.started-container'))
    await app.advanceBy(500);
  await app.advanceBy(2_000);
  return app;
}

const kubeletSays = (text: string, tone: string) =>
  waitFor(() => expect(screen.getByTitle(`kubelet: ${text}`)).toHaveClass(`tone--${tone}`));

test('the kubelet waits for a new readiness probe, and reports a failure once the pod has been Ready', async () => {
  const app = await startProbedPod(80);
  await kubeletSays('awaiting readiness', 'wait');
  await app.advanceBy(8_000);
  await waitFor(() => expect(document.querySelector('[aria-label=kubelet][aria-description]')).toBeNull());
  await app.command({ type: 'fault', fault: 'hang-container', target: 'default/web' });
  await app.advanceBy(12_000);
  await kubeletSays('readiness failed', 'bad');
});

test('a readiness probe that never passes becomes a failure', async () => {
  const app = await startProbedPod(81);
  await kubeletSays('awaiting readiness', 'wait');
  await app.advanceBy(9_000);
  await kubeletSays('readiness failed', 'bad');
});

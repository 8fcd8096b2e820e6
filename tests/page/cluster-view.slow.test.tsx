import { act, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { store } from '../../src/app/state/index.ts';
import { openApp } from '../harness/app.tsx';
import { press, shows } from '../harness/app/find.ts';
import { card, select } from '../harness/app/select.ts';

const isOpen = (): boolean => document.querySelector('[role=group][aria-label=etcd]') !== null;

test('the control plane stays open while there is room, and stays folded only until the subject changes', async () => {
  const app = await openApp({ first: true, hash: '#start=shop' });
  const show = (...shown: string[]) => act(() => store().highlight.setState({ shown }));
  const plane = await card('Control plane');
  expect(isOpen()).toBe(true);
  show('service/shop');
  expect(isOpen()).toBe(true);
  await press('Control plane', plane);
  expect(isOpen()).toBe(false);

  await app.command({
    type: 'kubectl',
    line: `run big --image=nginx --overrides='{"spec":{"nodeSelector":{"a":"b"}}}'`,
  });
  await shows('→ stays Pending', plane);
  await app.command({ type: 'kubectl', line: 'delete pod big' });
  await waitFor(() => expect(plane).not.toHaveTextContent('stays Pending'));

  await press('Control plane', plane);
  expect(isOpen()).toBe(true);
  show('node/node-1');
  await press('Control plane', plane);
  expect(isOpen()).toBe(false);
  show('deployment/shop');
  expect(isOpen()).toBe(true);
  show('users');
  await press('Control plane', plane);
  await app.command({ type: 'fault', fault: 'stop', target: 'control-plane/kube-scheduler' });
  await card('kube-scheduler');

  act(() => plane.focus());
  await app.user.keyboard('{Enter}');
  await select('figure[aria-label="Control plane view"]');
});

test('a zone is powered off and on, and a control plane machine that runs a pod is drawn with it', async () => {
  const app = await openApp();
  await press('Power off zone-b', await card('Zone zone-b'));
  await card('node-2 (powered off)');
  await press('Power on zone-b', await card('Zone zone-b'));
  await waitFor(() => expect(store().world.get('machines', 'node-2')?.powered).toBe(true));

  const spec = { nodeName: 'control-plane', containers: [{ name: 'agent', image: 'nginx' }] };
  const manifest = JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'agent' }, spec });
  await app.command({ type: 'apply', manifest });
  await select('[role=group][aria-label=control-plane] .pod[aria-label=agent]');
  expect(within(await card('control-plane')).getByRole('button', { name: 'kubelet' })).toBeInTheDocument();
});

test("a zone's control plane machine and etcd member lose power with it", async () => {
  await openApp({ hash: '#start=ha' });
  await press('Power off zone-b', await card('Zone zone-b'));
  await waitFor(() =>
    expect(store().world.poweredOff.keys('').toSorted()).toEqual(['control-plane-2', 'etcd-2', 'node-2', 'node-5']),
  );
});

test('a pod that is evicted from a dead node is marked as terminating', async () => {
  const app = await openApp({ hash: '#start=shop' });
  await app.command({ type: 'fault', fault: 'power-off', target: 'node-1' });
  await waitFor(() => expect(document.querySelector('.pod--dead')).not.toHaveClass('pod--terminating'));
  await app.advanceBy(370_000);
  await waitFor(() => expect(document.querySelector('.pod--dead')).toHaveClass('pod--terminating'));
});

test('workloads have the same colors after a reload', async () => {
  const app = await openApp({ first: true, hash: '#start=shop' });
  const colors = () =>
    [...document.querySelectorAll<HTMLElement>('.pod:not(.pod--gone)')]
      .map((pod) => `${pod.ariaLabel} ${pod.style.getPropertyValue('--workload')}`)
      .sort();
  await app.command({ type: 'kubectl', line: 'delete deployment shop' });
  await app.command({ type: 'kubectl', line: 'create deployment web --image=nginx' });
  await app.advanceBy(40_000);
  await waitFor(() => expect(colors()).toHaveLength(3));
  await app.wait(3_000);
  const before = colors();
  await app.reload('');
  await waitFor(() => expect(colors()).toEqual(before));
});

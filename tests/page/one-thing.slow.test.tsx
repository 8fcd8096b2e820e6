import { act, screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { endpointsOf } from '../../src/read-cluster/endpoints.ts';
import { store } from '../../src/app/state/index.ts';
import { openApp } from '../harness/app.tsx';
import { captionShows, find, press } from '../harness/app/find.ts';

const stage = (): HTMLElement => screen.getByRole('region', { name: 'Stage' });
const all = (selector: string): HTMLElement[] => [...stage().querySelectorAll<HTMLElement>(selector)];
const group = (name: string): HTMLElement => within(stage()).getByRole('group', { name });
const marked = () => all('.is-marked').map((one) => one.closest('[aria-label]')!.getAttribute('aria-label'));
const numbersIn = (name: string) => [...group(name).querySelectorAll('.number')].map(({ textContent }) => textContent);
const sockets = () => all('[data-endpoint]').map(({ dataset }) => dataset['endpoint']!);
const endpoints = () =>
  endpointsOf(store().world, 'services/default/shop').flatMap(({ ready, pod }) => (ready ? pod.split('/')[2]! : []));

test('the controller is marked while it waits, and a result leaves only numbers', async () => {
  const app = await openApp({ first: true, hash: '' });
  await press('Power off node-2');
  await app.advanceBy(20_000);
  await waitFor(() => expect(marked()).toEqual(['kube-controller-manager']));
  expect(all('.number--now').map(({ textContent }) => textContent)).toEqual(['2']);
  expect(screen.getByRole('listitem', { current: 'step' })).toHaveTextContent('will mark it NotReady');
  expect(sockets()).toHaveLength(3);

  await app.advanceBy(335_000);
  await captionShows('its pod was replaced');
  await waitFor(() => expect(marked()).toEqual([]));
  expect(all('.decision, .node-label, .pod__new, .pod__replaced, .pod-trace, .traveler, .number--now')).toEqual([]);
  expect(['node-2', 'kube-scheduler', 'node-3'].map(numbersIn)).toEqual([['1'], ['6'], ['7']]);
  expect(numbersIn('kube-controller-manager').at(-1)).toBe('5');
  expect(sockets().sort()).toEqual(endpoints().sort());
});

test('in a rollout, only endpoints have sockets, no pod moves, and at most one actor is marked', async () => {
  const app = await openApp({ first: true, hash: '' });
  await app.command({ type: 'kubectl', line: 'set image deployment/shop *=nginx:1.29' });
  const places = new Map<string, string>();
  for (let second = 0; second < 24; second++) {
    await app.advanceBy(1_000);
    await waitFor(() => expect(sockets().sort()).toEqual(endpoints().sort()));
    expect(marked().length).toBeLessThanOrEqual(1);
    expect(stage()).not.toHaveTextContent('Earlier:');
    for (const pod of all('.node-card .pod')) {
      const [name, place] = [pod.getAttribute('aria-label')!, pod.parentElement!.style.cssText];
      expect(place).toBe(places.get(name) ?? place);
      places.set(name, place);
    }
  }
  expect(places.size).toBe(8);
});

test("a rollout shows only its own workload's images, unless the user asks for all", async () => {
  const app = await openApp({ first: true, hash: '' });
  await app.command({ type: 'kubectl', line: 'set image deployment/shop *=nginx:nope' });
  await app.advanceBy(20_000);
  await waitFor(() => expect(all('.pod [data-text="nginx:1.27"]')).toHaveLength(3));
  expect(all('.pod [data-text="redis:7"]')).toEqual([]);
  act(() => store().settings.setState({ layers: ['images'] }));
  await waitFor(() => expect(all('.pod [data-text="redis:7"]')).toHaveLength(2));
});

test("a node without power gets no number for kube-proxy's rules", async () => {
  const app = await openApp({ first: true, hash: '' });
  await press('Power off node-2');
  await app.advanceBy(365_000);
  await app.command({ type: 'traffic', service: 'default/shop', requestsPerSecond: 30 });
  await app.advanceBy(5_000);
  await waitFor(() => expect(['node-1', 'node-2', 'node-3'].map(numbersIn)).toEqual([['2'], [], ['2']]));
});

test('a node without its runtime counts down to the eviction', async () => {
  const app = await openApp({ first: true, hash: '' });
  await app.command({ type: 'fault', fault: 'stop', target: 'node-1/containerd' });
  await app.advanceBy(90_000);
  const countdown = await find('progressbar', 'Until the next step', group('node-1'));
  expect(countdown.dataset['text']).toMatch(/^4:\d\d$/);
});

test('a stopped daemon stands out, and a click on its name in the tray puts it back', async () => {
  const app = await openApp({ first: true, hash: '' });
  await app.command({ type: 'fault', fault: 'stop', target: 'node-1/containerd' });
  await app.advanceBy(1_000);
  await waitFor(() => expect(all('.daemon--fault').map(({ ariaLabel }) => ariaLabel)).toEqual(['containerd']));
  await act(async () => document.querySelector<HTMLElement>('.tray__name')!.click());
  await app.advanceBy(2_000);
  await waitFor(() => expect(all('.daemon--stopped')).toEqual([]));
});

test('the marked scheduler says why a pod waits, also after it has placed another', async () => {
  const app = await openApp({ first: true, hash: '#start=live-cloud' });
  await app.command({ type: 'traffic', service: 'default/shop', requestsPerSecond: 300 });
  await app.advanceBy(60_000);
  await waitFor(() => expect(marked()).toEqual(['kube-scheduler']));
  await waitFor(() => expect(group('kube-scheduler')).toHaveTextContent('stays Pending'));
});

test("the ReplicaSet controller's decision doesn't return when its pod becomes an endpoint", async () => {
  const app = await openApp({ first: true, hash: '' });
  await press('Power off node-2');
  await app.advanceBy(335_000);
  while (all('.node-card .pod').length < 6) await app.advanceBy(500);
  while (endpoints().length < 3) await app.advanceBy(100);
  await app.advanceBy(100);
  await waitFor(() => expect(sockets()).toHaveLength(3));
  expect(group('kube-controller-manager')).not.toHaveTextContent('ReplicaSet controller');
});

test("a booting node's pods don't look alive", async () => {
  const app = await openApp({ first: true, hash: '' });
  await press('Power off node-2');
  await app.advanceBy(70_000);
  await app.command({ type: 'fault', fault: 'power-on', target: 'node-2' });
  await app.advanceBy(1_000);
  await find('button', 'kubelet', group('node-2'));
  expect(group('node-2').querySelector('.pod')).toHaveClass('pod--dead');
});

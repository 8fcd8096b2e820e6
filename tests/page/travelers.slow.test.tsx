import { screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { store } from '../../src/app/state/index.ts';
import { openApp } from '../harness/app.tsx';
import { captionShows, find, press, shows } from '../harness/app/find.ts';
import { offer } from '../harness/app/offers.ts';

const NEW = 'shop-66d4c6d7b5-rn8wm';
const traveler = (name: string): HTMLElement | null => document.querySelector(`[data-traveler="${name}"]`);
const stage = (): HTMLElement => screen.getByRole('region', { name: 'Stage' });
const numbers = (): string[] =>
  within(stage())
    .queryAllByRole('button', { name: /^Step \d$/ })
    .map(({ textContent }) => textContent)
    .sort();
const pod = (name: string): HTMLElement => within(stage()).getByRole('button', { name });

test('a new pod travels, appears where it arrives, and goes back with the timeline', async () => {
  const app = await openApp({ first: true, hash: '', moves: true });
  await press('Scale shop up');
  await waitFor(() => expect(traveler('shop')).toHaveTextContent(/^(Deployment|shop)/));
  await waitFor(() => expect(traveler('shop')).toHaveTextContent('new pod'));
  expect(stage().querySelector('.is-marked')).toHaveTextContent('Desired 4, actual 3');
  await waitFor(() => expect(traveler(NEW)).toHaveTextContent('no node yet'));
  await waitFor(() => expect(pod(NEW)).toHaveClass('pod--arriving'));
  await waitFor(() => expect(traveler(NEW)).toHaveTextContent('→ node-2'));
  await press('Pause');
  await app.wait(200);
  const heldUs = store().playback.getState().nowUs;
  await app.wait(1_000);
  expect(traveler(NEW)).toHaveTextContent('→ node-2');
  expect(pod(NEW)).toHaveClass('pod--away');
  // The step that is under way is the current one, and the nodes' verdicts come before the pod arrives.
  expect(stage().querySelector('.number--now')).toHaveTextContent('4');
  expect(screen.getByRole('listitem', { current: 'step' })).toHaveTextContent('Scheduler will pick a node');
  expect(stage()).toHaveTextContent('Chosen for its resources');

  await press('Skip to the result');
  await app.wait(1_500);
  expect(screen.getByRole('status', { name: 'Caption' })).toHaveTextContent('The new pod was serving after');
  expect(pod(NEW)).not.toHaveClass('pod--arriving');
  expect(numbers()).toEqual(['1', '2', '3', '4', '5', '6']);

  await press('Step 3', stage());
  await shows('Watch: ReplicaSet changed');
  await shows('Create pods/shop-rn8wm');
  const listed = within(await find('list', 'What happened')).getByRole('button', { pressed: true });
  expect(listed).toHaveTextContent('3');

  await app.finish(Promise.resolve(store().seek(heldUs)));
  await waitFor(() => expect(traveler(NEW)).toHaveTextContent('→ node-2'));
  expect(numbers()).toEqual(['1', '2', '3']);
});

test('a second click counts, and is not kept waiting by the first', async () => {
  const app = await openApp({ first: true, hash: '', moves: true });
  await press('Scale shop up');
  await press('Scale shop up');
  expect(stage().querySelector('.workload__asked')).toHaveAttribute('data-text', '3 → 5');
  await app.wait(1_500);
  const workload = within(stage()).getByRole('group', { name: 'Deployment shop' });
  expect(workload).toHaveAttribute('aria-description', '3 of 5 ready');
  await waitFor(() => expect(workload).toHaveAttribute('aria-description', '5 of 5 ready'));
  expect(store().notices.getState().notices).toEqual([]);
});

test('in free play, a deleted pod leaves no trace', async () => {
  const app = await openApp({ first: true, hash: '', moves: true });
  await app.command({ type: 'kubectl', line: 'delete pod shop-66d4c6d7b5-rkxfb --wait=false' });
  await app.advanceBy(10_000);
  await find('button', NEW, stage());
  expect(stage().querySelector('.pod-trace, .pod__new')).toBeNull();
});

test('with reduced motion, nothing travels and the numbers tell the story', async () => {
  const before = () => localStorage.setItem('kubeglass.settings', JSON.stringify({ motion: 'reduced' }));
  await openApp({ first: true, hash: '', moves: true, before });
  const seen: unknown[] = [];
  await press('Scale shop up');
  await waitFor(() => {
    seen.push(...document.querySelectorAll('[data-traveler]'));
    expect(numbers()).toHaveLength(6);
  });
  await captionShows(/^The new pod was serving after/);
  expect(seen).toEqual([]);
});

test("a pod that no scheduler hears of fails in the API server's lane, and then only waits", async () => {
  const app = await openApp({ first: true, hash: '', moves: true });
  await app.command({ type: 'fault', fault: 'stop', target: 'control-plane/kube-scheduler' });
  await press('Scale shop up');
  await waitFor(() => expect(traveler(NEW)).toHaveTextContent("can't reach the scheduler"));
  await waitFor(() => expect(traveler(NEW)).toBeNull());
  await waitFor(() => expect(stage().querySelector('.traveler')).toBeNull());
  await shows('Stopped. One pod is waiting.');
});

test('scaling down waits for the kubelet, and the guide keeps its command unless a notice has it', async () => {
  const app = await openApp({ first: true, hash: '', moves: true });
  await press('Scale shop down');
  const steps = await find('list', 'What happened');
  await waitFor(() => expect(steps).toHaveTextContent('ReplicaSet controller deletes'));
  expect(within(steps).getAllByRole('listitem').at(-1)).toHaveTextContent(/kubelet waits for shop-\w+ to stop/);
  await app.advanceBy(120_000);
  const [guide, code] = [await find('region', 'Cluster status'), 'kubectl scale deployment/shop --replicas=2'];
  expect(guide).toHaveTextContent(code);
  expect(stage()).not.toHaveTextContent('scale deployment');
  store().tell({ tone: 'done', key: 'done', params: {}, code });
  await waitFor(() => expect(guide).not.toHaveTextContent(code));
});

test('Watch again plays after a drag of the timeline that never reported its end', async () => {
  const app = await openApp({ first: true, hash: '', moves: true });
  await press('Scale shop up');
  await app.advanceBy(5_000);
  (await find('slider', 'Timeline')).focus();
  await app.user.keyboard('{ArrowLeft}{End}{End}');
  expect(store().playback.getState().scrubbing).toBe(false);
  await offer('Watch again');
  await waitFor(() => expect(traveler(NEW)).toHaveTextContent('no node yet'));
});

test("an overload's steps all have their numbers, also the one that the pods make", async () => {
  const app = await openApp({ first: true, hash: '' });
  await app.command({ type: 'traffic', service: 'shop', requestsPerSecond: 600 });
  await app.advanceBy(12_000);
  await waitFor(() => expect(numbers()).toEqual(['1', '2', '3', '4']));
});

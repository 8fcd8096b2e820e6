import { act, screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { navigate, store } from '../../src/app/state/index.ts';
import { openApp } from '../harness/app.tsx';
import { card } from '../harness/app/select.ts';
import { captionShows, click, find, press, region, shows } from '../harness/app/find.ts';
import { findOffer, isNotOffered, isOffered, offer } from '../harness/app/offers.ts';

test('a stopped scheduler shows its actual state, what Kubernetes believes, and which pods wait', async () => {
  const app = await openApp({ first: true, hash: '' });
  // Auto tempo would race through the wait that is checked here.
  await app.command({ type: 'speed', speed: 1 });
  await app.command({ type: 'fault', fault: 'stop', target: 'control-plane/kube-scheduler' });
  await offer("Show the cluster's status");
  await captionShows("New pods won't be scheduled.");
  const scheduler = await card('kube-scheduler');
  await shows(/^Really\s*stopped$/, await find('group', 'Really', scheduler));
  await shows(/^Believed\s*still the leader$/, await find('group', 'Kubernetes believes', scheduler));
  expect(within(scheduler).getByRole('progressbar')).toHaveAttribute('aria-valuemax', '15');

  await app.command({ type: 'kubectl', line: 'kubectl scale deployment/shop --replicas=5' });
  await captionShows('2 pods are Pending because no scheduler is active.');
  await offer('Skip the wait');
  await shows('Stopped. 2 pods are waiting.', scheduler);
  expect(within(scheduler).queryByRole('progressbar')).toBeNull();

  await app.command({ type: 'fault', fault: 'start', target: 'control-plane/kube-scheduler' });
  await shows('old Lease still valid', scheduler);
  await app.advanceBy(20_000);
  expect(within(scheduler).queryByRole('group', { name: 'Really' })).toBeNull();
});

test("another of three schedulers takes over when the leader's Lease expires, and the caption names it", async () => {
  const app = await openApp();
  await press(/^Scenario/);
  await click('menuitem', /^An HA shop/);
  const leader = await waitFor(() => {
    const schedulers = screen.getAllByLabelText(/\/kube-scheduler$/);
    return schedulers.find((scheduler) => within(scheduler).queryByLabelText('leader'))!.getAttribute('aria-label')!;
  });
  expect((await app.state()).nodes).toBe(6);
  await app.command({ type: 'fault', fault: 'stop', target: leader });
  await offer("Show the cluster's status");
  await captionShows(/Lease is still valid. When it expires, control-plane\S* can take over/);
  await press('Skip the wait');
  await captionShows(/^control-plane\S* took over after \d+ seconds/);
});

test('the caption explains why a pod fits on no node, and offers the view that shows it', async () => {
  const app = await openApp({ first: true, hash: '' });
  await app.command({ type: 'speed', speed: 1 });
  const spec = { containers: [{ name: 'big', image: 'nginx', resources: { requests: { cpu: '64' } } }] };
  const manifest = JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'big' }, spec });
  await app.command({ type: 'apply', manifest });
  await captionShows('big is Pending because no node can run it.');
  await within(document.querySelector<HTMLElement>('[aria-label=Caption]')!).findByText(
    /^There isn't enough CPU on 3 nodes\./,
  );
  const status = await region('Cluster status');
  expect(store().view.getState().name).toBe('cluster');
  await offer('Open the Capacity view');
  await find('figure', 'Capacity view');
  await offer('Details');
  await shows('kubectl describe pod big', status);
  await isOffered('Lesson: Why is my pod Pending?');
  await isNotOffered('Open the Capacity view');

  // The user's view stays, and the button opens the other one.
  await click('tab', 'App');
  await app.command({
    type: 'kubectl',
    line: `run broken --image=busybox:1.36 -- sh -c 'echo "**<b>no</b>**"; exit 1'`,
  });
  await app.advanceBy(30_000);
  await captionShows('broken keeps crashing.');
  await shows('Last log message before it exited: **<b>no</b>**', status);
  expect(screen.getByRole('tab', { name: 'App' })).toHaveAttribute('aria-selected', 'true');
  await offer('Open the Pod view');
  await find('figure', 'Pod view');

  // An open view is never offered again. The button appears only if the user chose another subject.
  act(() => navigate({ view: 'pod', subject: 'pods/default/big' }));
  await isOffered('Show broken');
  act(() => navigate({ view: 'pod', subject: undefined }));
  await isNotOffered('Show broken', 'Open the Pod view');

  // Nothing happens right when a back-off ends, so a notice explains the skip.
  await app.advanceBy(30_000);
  // Until the status is refreshed, its button is that of a back-off that has ended.
  await app.wait(300);
  await offer('Skip the wait');
  await shows('the kubelet restarts broken at its next sync');
});

test('after a recovery the user can try again, and the ending compares the two runs', async () => {
  const app = await openApp({ first: true, hash: '' });
  const caption = (text: RegExp) =>
    waitFor(() => within(document.querySelector<HTMLElement>('[aria-label=Caption]')!).getByText(text));
  const powerOffAndWait = async (): Promise<void> => {
    await app.command({ type: 'fault', fault: 'power-off', target: 'node-2' });
    await app.advanceBy(420_000);
  };
  await powerOffAndWait();
  const failed = parseInt((await caption(/^\d+ requests failed\.$/)).textContent);
  await captionShows(/its pod was replaced after [56] minutes/);
  expect(await find('group', 'Users')).toHaveTextContent(/^Users 12 per secondAll answered$/);
  expect(document.querySelector('.users__failed')).not.toHaveAttribute('d', '');
  const ending = await region('Cluster status');
  await shows(/Scheduler picks node-[13]/, ending);
  expect(ending).not.toHaveTextContent('moves your later changes');
  await press('Rewind and get it to zero', ending);
  await captionShows(`Last time, ${failed} requests failed`);
  expect(ending).not.toHaveTextContent(/drain|evict/i);
  await press('Hint', ending);
  await shows('evict its pods first', ending);

  await app.command({ type: 'speed', speed: 60 });
  await app.command({ type: 'kubectl', line: 'drain node-2 --ignore-daemonsets --delete-emptydir-data' });
  await app.advanceBy(40_000);
  await powerOffAndWait();
  await captionShows(/^No requests failed\.You drained node-2 first, so its pod was replaced/);
  const card = await region('Your win');
  expect(card).toHaveTextContent(`${failed} → 0 failed requests`);
  expect(card).toHaveTextContent('kubectl drain node-2 --ignore-daemonsets --delete-emptydir-data');
  const red = [...card.querySelectorAll('.users__failed')].map((path) => path.getAttribute('d') !== '');
  expect(red).toEqual([true, false]);
  await find('button', 'Lesson: When a node fails', ending);
  await press('Keep playing', ending);
  await captionShows(`Last time, ${failed} failed.`);
  expect(card).not.toBeInTheDocument();
  expect(await findOffer('Rewind and stop something else')).toHaveAccessibleDescription(
    /^Rewinding to 0:5\d moves your later changes to “Other futures”/,
  );
  await app.command({ type: 'fault', fault: 'power-on', target: 'node-2' });
  await app.advanceBy(15_000);
  await captionShows('node-2 was Ready again');
  await offer('Rewind and try again');
  await captionShows(`In your first run, ${failed} requests failed`);
});

test('after a recovery the user can stop a component of the healthy cluster', async () => {
  const app = await openApp({ first: true, hash: '' });
  await press('Power off node-2');
  await find('button', 'Start the course', await region('Cluster status'));
  await app.advanceBy(420_000);
  await offer('Rewind and stop something else');
  await press('Stop etcd');
  await waitFor(() => expect(store().world.get('actors', 'control-plane/etcd')?.state).toBe('stopped'));
  expect(store().world.get('machines', 'node-2')?.powered).toBe(true);
});

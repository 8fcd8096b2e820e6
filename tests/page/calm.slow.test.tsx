import { act, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { store } from '../../src/app/state/index.ts';
import { openApp } from '../harness/app.tsx';
import { captionShows, click, find, inspector, isRemoved, press, region, shows } from '../harness/app/find.ts';
import { offer, offers } from '../harness/app/offers.ts';

const has = (role: string, name: string): boolean => screen.queryByRole(role, { name }) !== null;
const markers = (): number => document.querySelectorAll('.timeline__bookmark').length;
const guide = () => document.querySelector<HTMLElement>('.guide')!;

test('controls appear when they are useful, and the opening ends with two offers in view and the rest in a menu', async () => {
  const app = await openApp({ first: true, hash: '' });
  await find('button', 'Pause');
  expect([has('button', 'Step'), has('button', 'Undo'), has('tab', 'Metrics'), markers()]).toEqual([
    false,
    false,
    false,
    0,
  ]);
  await press('Power off node-2');
  await find('button', 'Undo');
  await find('button', 'Start the course', guide());
  expect([markers(), store().notices.getState().notices]).toEqual([1, []]);
  await app.advanceBy(400_000);
  await find('button', 'Step');
  await captionShows('its pod was replaced');
  const labels = [...guide().querySelectorAll('.button:not(.button--icon)')].map(({ textContent }) => textContent);
  expect(labels).toEqual(['Rewind and get it to zero', 'Start the course', '']);
  expect((await offers()).slice(2)).toEqual([
    'Try next: Delete a pod',
    'Power on node-2',
    'Watch again',
    'Rewind and stop something else',
    'Undo this',
    'Watch it step by step',
    'Be the control plane',
    'Compare without Kubernetes',
    'Share this run',
    'Try your own YAML',
  ]);
  await click('tab', 'Events');
  await find('tab', 'Metrics');
});

test.each([
  { fault: 'freeze', target: 'node-1/kubelet', name: /^Unfreeze: .*kubelet/ },
  { fault: 'stop', target: 'control-plane/kube-scheduler', name: 'Start kube-scheduler' },
  { fault: 'cut', target: 'node-1', peer: 'kube-apiserver', name: /^Heal link: node-1/ },
] as const)(
  'the guide has a repair until $fault is undone, and Repair keeps its place under Break',
  async ({ name, ...fault }) => {
    const app = await openApp({ first: true, hash: '#start=shop' });
    await app.command({ type: 'fault', ...fault });
    if (fault.fault === 'stop') await offer("Show the cluster's status");
    const repair = await find('button', name, guide());
    await click('tab', 'Break');
    await find('button', 'Power off a node');
    const tools = [...document.querySelectorAll('[data-breakage]')];
    expect(tools[4]).toHaveAccessibleName('Repair');
    await app.user.click(repair);
    await isRemoved(repair);
    expect([...document.querySelectorAll('[data-breakage]')]).toEqual(tools);
  },
);

test("the inspector starts with an object's state and its problem", async () => {
  const app = await openApp({ hash: '#start=shop' });
  await app.command({ type: 'kubectl', line: 'kubectl create deployment bad --image=busybox -- sh -c "exit 3"' });
  await app.advanceBy(40_000);
  const pod = store()
    .world.byResource.keys('pods')
    .find((key) => key.includes('/bad-'))!;
  for (const [key, start] of [
    [pod, /^It's on node-\d, and its status is \w+\.busybox: Error, exitCode 3/],
    ['deployments/default/bad', /^0 of 1[^:]*bad-\S+: busybox: Error, exitCode 3/],
  ] as const) {
    act(() => store().selection.getState().select({ kind: 'object', key }));
    await shows(start, await find('tabpanel', 'Overview', await inspector()));
  }
});

test("a new lesson closes the previous one's panels", async () => {
  await openApp({ first: true, hash: '#lesson=pod-dies' });
  await find('group', 'Prediction', await region('Lesson'));
  await click('tab', 'Events');
  location.hash = '#lesson=doors';
  await shows('Will node-2 respond?');
  expect(store().settings.getState().drawerOpen).toBe(false);
});

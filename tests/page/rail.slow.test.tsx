import { act, screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openRail } from '../../src/app/shell/column/panes.ts';
import { openApp, phone, type App } from '../harness/app.tsx';
import { card } from '../harness/app/select.ts';
import { captionShows, click, find, isRemoved, press, shows } from '../harness/app/find.ts';
import { offer } from '../harness/app/offers.ts';

async function pressEnterOn(app: App, name: string): Promise<void> {
  // The panel takes the focus in the frame after it opens.
  await app.wait(50);
  (await find('button', name, await find('tabpanel', /^(Build|Break)$/))).focus();
  await app.user.keyboard('{Enter}');
}

test('Build creates objects and shows the kubectl command for each', async () => {
  const app = await openApp();
  await app.command({ type: 'speed', speed: 20 });
  await click('tab', 'Build');
  await pressEnterOn(app, 'Service');
  await shows('add a Deployment first');
  await pressEnterOn(app, 'Deployment');
  await screen.findByText('kubectl create deployment web --image=nginx:1.27 --replicas=3');
  await pressEnterOn(app, 'Service');
  await screen.findByText('kubectl expose deployment web --port=80');
  const panel = await find('tabpanel', 'Build');
  await press('StatefulSet', panel);
  await app.advanceTo(90_000);
  await app.command({ type: 'play' });
  const result = await app.command({ type: 'kubectl', line: 'get deployments,services,statefulsets -o name' });
  expect(result?.stdout).toBe('deployment.apps/web\nservice/kubernetes\nservice/web\nstatefulset.apps/db\n');
  // Three of web, two of db and two of CoreDNS.
  expect((await app.state()).pods).toBe(7);

  // Selecting the open tab closes it.
  await click('tab', 'Build');
  await isRemoved(panel);
});

test('Build items that are selected in quick succession build on each other', async () => {
  const app = await openApp();
  await click('tab', 'Build');
  for (const name of ['Deployment', 'Service', 'Traffic', 'Deployment']) await pressEnterOn(app, name);
  await find('group', 'Deployment web-2');
  await find('group', 'Service web');
  await find('group', 'Users');
});

test('the keyboard picks a fault and then its target, and Escape goes back', async () => {
  const app = await openApp();
  await app.command({ type: 'speed', speed: 20 });
  (await find('tab', 'Build')).focus();
  await app.user.keyboard('{ArrowRight}');
  await waitFor(() => expect(screen.getByRole('tab', { name: 'Break' })).toHaveFocus());
  await app.user.keyboard('{Enter}');
  await pressEnterOn(app, 'Repair');
  await shows('Nothing is broken.');
  await app.user.keyboard('{Escape}');
  await waitFor(() => expect(document.activeElement).toHaveAccessibleName('Repair'));

  await app.user.click(await screen.findByText('More faults'));
  await pressEnterOn(app, 'Freeze a component');
  const targets = await find('list', 'Targets of “Freeze a component”');
  expect(within(targets).queryByRole('button', { name: /kubectl/ })).toBeNull();
  // The arrow keys pass over the targets of a closed group.
  await app.user.keyboard('{ArrowUp}{ArrowUp}');
  expect(document.activeElement).toHaveTextContent(/^On control-plane$/);
  await pressEnterOn(app, 'Scheduler');
  expect(await find('button', 'Freeze a component')).toBeVisible();
  const scheduler = await card('kube-scheduler');
  await shows('frozen', await find('group', 'Really', scheduler));
  await pressEnterOn(app, 'Repair');
  await waitFor(() => expect(document.activeElement).toHaveAccessibleName('Unfreeze: kube-scheduler on control-plane'));
  await app.user.keyboard('{Enter}');
  await waitFor(() => expect(scheduler).not.toHaveTextContent('frozen'));
});

test('Break shows the common faults first, and groups targets by their plain names', async () => {
  const app = await openApp({ hash: '#start=shop' });
  const inSight = (selector: string): readonly string[] =>
    [...document.querySelectorAll(`.rail__panel :is(${selector})`)]
      .filter((element) => !element.closest('[hidden], details:not([open]) > ul'))
      .map((element) => element.textContent);
  await click('tab', 'Break');
  await find('button', 'Power off a node');
  expect(inSight('.rail__item, summary')).toEqual([
    'Power off a node',
    'Crash a container',
    'Cut a network link',
    'Stop a component',
    'Repair',
    'More faults',
  ]);
  await pressEnterOn(app, 'Stop a component');
  expect(inSight('summary')).toEqual(['Control plane', 'On node-1', 'On node-2', 'On node-3', 'On control-plane']);
  expect(inSight('.rail__item')).toEqual(['Scheduler', 'Controller manager', 'etcd', 'API server']);
  await app.user.click(screen.getByText('On node-2'));
  const onNode = within(await find('list', 'On node-2')).getAllByRole('button');
  expect(onNode[0]).toHaveAccessibleName('kubelet');
});

test.each(['list', 'stage'])('on a phone, picking a target on the %s shows the diagnosis and Repair', async (where) => {
  const app = await openApp({ first: true, hash: '', size: phone });
  await app.command({ type: 'speed', speed: 1 });
  act(() => openRail('break'));
  await press('Hang a container');
  const targets = await find('list', 'Targets of “Hang a container”');
  const parent = where === 'list' ? targets : await find('region', 'Stage');
  await app.user.click((await within(parent).findAllByRole('button', { name: /^shop-/ }))[0]!);
  await shows('stopped responding', await find('region', 'Cluster status'));
  expect(document.querySelector('.rail__panel')).toBeNull();
  await offer(/^Resume container: /);
  await captionShows(/Resumed a container/);
});

import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { captionShows, click, find, press, shows } from '../../../../tests/harness/app/find.ts';
import { offer } from '../../../../tests/harness/app/offers.ts';

test('a stopped scheduler gets experiments, which can be closed, reopened and left for its role', async () => {
  const app = await openApp({ first: true, hash: '' });
  await app.command({ type: 'fault', fault: 'stop', target: 'kube-scheduler' });
  const list = await find('group', 'What still works?');
  expect(within(list).getAllByRole('img', { name: 'No result yet' })).toHaveLength(5);
  await press('Try: A deleted pod is replaced');
  await within(list).findByRole('progressbar');
  await app.advanceBy(46_000);
  await within(list).findByRole('img', { name: "Doesn't work" });
  await offer("Show the cluster's status");
  await offer('What still works?');
  expect(await find('group', 'What still works?')).toHaveTextContent(
    /shop-\w{5} was created, but nothing picked its node/,
  );
  await press('Be the scheduler');
  await screen.findByRole('button', { name: 'Bind to node-1' });
});

test("a node's menu stops its kubelet, and restarting the cluster brings the whole shop back", async () => {
  const app = await openApp({ first: true, hash: '' });
  fireEvent.contextMenu(await find('group', 'node-1'));
  await click('menuitem', 'Stop kubelet');
  await find('group', 'What still works?');
  await press(/^Scenario/);
  await click('menuitem', 'Restart this cluster');
  await captionShows('What happens when a server dies?');
  expect((await app.state()).nodes).toBe(4);
});

test("a second fault keeps the answers in sight, and Repair all also powers on an experiment's node", async () => {
  const app = await openApp({ first: true, hash: '' });
  await app.command({ type: 'fault', fault: 'stop', target: 'kube-scheduler' });
  await press('Try: kubectl answers');
  await find('img', 'Works');
  await press('Rewind and try: A dead node is noticed');
  await find('group', 'node-3 (powered off)');
  await app.command({ type: 'fault', fault: 'stop', target: 'kube-apiserver' });
  await shows('With kube-scheduler stopped, this worked.');
  await shows(/node-3 is still powered off from an experiment/);
  await find('button', 'Undo: A dead node is noticed');
  await press('Repair all');
  await waitFor(() => expect(screen.queryByRole('region', { name: 'Power-off tray' })).toBeNull());
});

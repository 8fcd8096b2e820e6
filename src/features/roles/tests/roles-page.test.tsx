import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { store } from '../../../app/state/index.ts';
import { nodeNameOf } from '../../../protocol/index.ts';
import { inputsOf } from '../logic/inputs.ts';
import { switchRoles } from '../page/played.ts';

const webPods = () => inputsOf(store().world.tables).sets.find(({ name }) => name === 'web')?.pods ?? [];

test('a role hides what really happened, sends its move, and ends with Hand back', async () => {
  const app = await openApp();
  await app.command({ type: 'fault', fault: 'stop', target: 'kube-scheduler', takeOver: true });
  const board = within(await screen.findByRole('region', { name: 'Your roles' }));
  await app.command({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await app.command({ type: 'kubectl', line: 'run web --image=nginx:1.27' });
  const isPowered = () => store().world.get('machines', 'node-2')!.powered;
  await app.user.click(await within(board.getByRole('group', { name: 'node-2' })).findByText('Bind here'));
  await board.findByText('→ 201 Created');
  await screen.findByText('You bound web to node-2.');
  expect(isPowered()).toBe(true);
  await app.user.click(board.getByRole('button', { name: 'kube-scheduler: You' }));
  await app.user.click(await screen.findByRole('menuitem', { name: 'Hand back' }));
  await waitFor(() =>
    expect([screen.queryByRole('region', { name: 'Your roles' }), isPowered()]).toEqual([null, false]),
  );
});

test('quick clicks create a pod each, and a double click binds a pod once', async () => {
  const app = await openApp();
  await app.command({ type: 'kubectl', line: 'create deployment web --image=nginx:1.27' });
  await waitFor(() => expect(webPods().map(nodeNameOf)).toEqual([expect.stringContaining('node-')]));
  await app.finish(switchRoles(['replicaset', 'scheduler'], true));
  const board = within(await screen.findByRole('region', { name: 'Your roles' }));
  const clickTwice = (button: HTMLElement): void => [1, 2].forEach(() => fireEvent.click(button));
  clickTwice(within(await board.findByRole('group', { name: 'ReplicaSet web' })).getByText('Create a pod'));
  await board.findByText('desired 1, actual 3');
  clickTwice(within(board.getByRole('group', { name: 'node-2' })).getByText('Bind here'));
  await screen.findByText(/You bound web-.* to node-2/);
  fireEvent.click(board.getByText('Delete a pod'));
  await board.findByText('desired 1, actual 2');
  expect(store().session.file.commands.filter(({ command }) => command.type === 'terminal')).toHaveLength(4);
});

test('an eviction right after marking a node uses the pods as the marking left them', async () => {
  const app = await openApp();
  await app.command({ type: 'kubectl', line: 'run web --image=nginx:1.27' });
  await app.command({ type: 'kubectl', line: 'wait --for=condition=Ready pod/web' });
  const node = nodeNameOf(store().world.get('objects', 'pods/default/web')!);
  await app.finish(switchRoles(['node'], true));
  await app.command({ type: 'fault', fault: 'power-off', target: node });
  const board = within(await screen.findByRole('region', { name: 'Your roles' }));
  await app.user.click(board.getByRole('radio', { name: new RegExp(node) }));
  for (const label of ['Mark NotReady', 'Evict its pods']) fireEvent.click(board.getByText(label));
  await screen.findByText('You evicted web.');
});

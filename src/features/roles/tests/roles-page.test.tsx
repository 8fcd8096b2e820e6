import { screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { store } from '../../../app/state/index.ts';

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

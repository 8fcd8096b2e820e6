import { act, screen, waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { runFault } from '../../src/app/kit/faults/index.ts';
import { openRail } from '../../src/app/shell/column/panes.ts';
import { store } from '../../src/app/state/index.ts';
import { openApp, phone } from '../harness/app.tsx';
import { find, inspector, isRemoved, press, shows } from '../harness/app/find.ts';

const guide = (): HTMLElement => document.querySelector('.column__guide')!;

test('the inspector replaces the guide until the user breaks something from it', async () => {
  await openApp({ first: true, hash: '' });
  act(() => store().selection.getState().select({ kind: 'object', key: 'nodes/node-2' }));
  const pane = await inspector();
  expect(guide()).not.toBeVisible();
  await press(/and see$/, pane);
  await isRemoved(pane);
  expect(guide()).toBeVisible();
  await shows('You powered off node-2', guide());
});

test('Break stays open on a laptop, and the way back shows the guide’s news', async () => {
  await openApp({ first: true, hash: '' });
  act(() => openRail('break'));
  const link = await screen.findByLabelText('Back to the guide');
  expect(link).not.toHaveAttribute('aria-description');
  act(() => runFault({ fault: 'power-off', target: 'node-2' }));
  await waitFor(() => expect(link).toHaveAttribute('aria-description', "Kubernetes hasn't noticed yet."));
  expect(guide()).not.toBeVisible();
  await press('Back to the guide', link.parentElement!);
  expect(guide()).toBeVisible();
});

test('on a phone, Break gives the sheet back after a fault from an object’s menu', async () => {
  await openApp({ first: true, hash: '', size: phone });
  act(() => openRail('break'));
  const panel = await find('tabpanel', 'Break');
  act(() => runFault({ fault: 'power-off', target: 'node-2' }));
  await isRemoved(panel);
  expect(guide()).toBeVisible();
});

test('a command is confirmed only while the guide that lists it is hidden', async () => {
  const app = await openApp({ first: true, hash: '' });
  await app.command({ type: 'speed', speed: 20 });
  const confirmationsOf = async (replicas: number) => {
    const line = `kubectl scale deployment/shop --replicas=${replicas}`;
    await app.finish(store().actAndNotify({ type: 'kubectl', line }, line));
    await app.wait(600);
    return store()
      .notices.getState()
      .notices.filter(({ code }) => code === line);
  };
  expect(await confirmationsOf(4)).toHaveLength(0);
  act(() => openRail('build'));
  expect(await confirmationsOf(5)).toHaveLength(1);
});

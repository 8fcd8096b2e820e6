import { act, render, screen, waitFor, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test } from 'vitest';
import { openCluster } from '../../../../tests/harness/cluster-tab.ts';
import { openStore } from '../../../../tests/harness/component.ts';
import { ControllerBody } from '../decisions/ControllerBody.tsx';
import { DesiredState } from './DesiredState.tsx';

async function open() {
  const tab = await openStore();
  tab.store.settings.getState().change({ motion: 'reduced' });
  const cluster = openCluster(tab);
  await cluster.kubectl('create deployment web --image=nginx:1.27 --replicas=3');
  await cluster.wait(40);
  render(
    <>
      <DesiredState width={320} height={120} />
      <ControllerBody actor="control-plane/kube-controller-manager" width={220} role="" height={100} />
    </>,
  );
  const web = screen.getByRole('group', { name: 'Deployment web' });
  const commands = () =>
    tab.store.session.file.commands.flatMap(({ command }) => (command.type === 'kubectl' ? command.line : []));
  return { ...cluster, store: tab.store, web, commands, slots: () => [...web.querySelectorAll<HTMLElement>('.slot')] };
}

test('two quick clicks on + add two replicas, and no decision is left once they run', async () => {
  const { web, wait, commands, slots } = await open();
  expect(web).toHaveAttribute('aria-description', '3 of 3 ready');
  await userEvent.dblClick(within(web).getByRole('button', { name: 'Scale web up' }));
  await wait(15);
  expect(commands().slice(1)).toEqual([4, 5].map((count) => `kubectl scale deployment/web --replicas=${count}`));
  await waitFor(() => expect(web).toHaveAttribute('aria-description', '5 of 5 ready'));
  expect(slots()).toHaveLength(5);
  await waitFor(() => expect(screen.queryByText(/Desired \d, actual/)).toBeNull());
});

test('a replacement fills the slot that the lost pod left, and hovering over it points at the new pod', async () => {
  const { kubectl, wait, slots, store } = await open();
  const pods = () => slots().map((slot) => slot.dataset['target']?.replace('object ', ''));
  const [first, lost, last] = pods();
  await kubectl(`delete ${lost!.replace('/default', '')} --wait=false`);
  await wait(10);
  await waitFor(() => expect(pods()).not.toContain(lost));
  expect(pods()).toEqual([first, expect.stringMatching(/^pods\/default\/web-/), last]);
  await userEvent.hover(slots()[1]!);
  expect(store.highlight.getState().hovered).toBe(pods()[1]);
});

test('the list takes spare height only if that brings every line into sight', async () => {
  const { kubectl, wait } = await open();
  await kubectl('autoscale deployment web --min=3 --max=5');
  await wait(1);
  const heightWith = (spareHeight: number) =>
    render(<DesiredState width={320} height={44} spareHeight={spareHeight} />).container.querySelector<HTMLElement>(
      '.desired-state',
    )!.style.height;
  expect([0, 3, 4, 40].map(heightWith)).toEqual(['24px', '24px', '48px', '48px']);
});

test('a pod that a quota prevents is an empty slot', async () => {
  const { kubectl, wait, slots } = await open();
  await kubectl('create quota few --hard=pods=3');
  await wait(1);
  await kubectl('scale deployment web --replicas=4');
  await wait(5);
  await waitFor(() =>
    expect(slots().map(({ className }) => className.split('--')[1])).toEqual(['ready', 'ready', 'ready', 'missing']),
  );
});

test('the image is changed in place; Escape and text that is no image change nothing', async () => {
  const { web, wait, commands, store } = await open();
  act(() => store.selection.getState().select({ kind: 'object', key: 'deployments/default/web' }));
  const edit = async (keys: string): Promise<void> => {
    await userEvent.click(within(web).getByRole('button', { name: /^Change the image of web/ }));
    await userEvent.clear(screen.getByRole('textbox', { name: 'Image of web' }));
    await userEvent.keyboard(keys);
  };
  await edit('nginx; kubectl delete all{Enter}');
  expect(screen.getByRole('textbox')).toBeInvalid();
  await userEvent.keyboard('{Escape}');
  expect(within(web).getByRole('button', { name: /^Change the image/ })).toHaveFocus();
  await edit('nginx:1.28{Enter}');
  await wait(0.5);
  expect(commands().slice(1)).toEqual(['kubectl set image deployment/web nginx=nginx:1.28']);
  await waitFor(() => expect(within(web).getAllByRole('group', { name: /^ReplicaSet web-/ })).toHaveLength(2));
});

test("a dead node's heartbeats go flat beside a countdown, and stay under the controller's decision", async () => {
  const { store, wait } = await open();
  const trace = (node: string) => screen.queryByRole('img', { name: new RegExp(`^Heartbeats of ${node}`) });
  const beats = (node: string) => trace(node)!.querySelector('path')!.getAttribute('d')!.split('H').length - 1;
  await store.act({ type: 'fault', fault: 'power-off', target: 'node-2' });
  // A trace covers 50 s, so one heartbeat at most is left.
  await wait(41);
  await waitFor(() => expect(beats('node-2')).toBeLessThanOrEqual(1));
  expect(beats('node-1')).toBeGreaterThanOrEqual(4);
  await waitFor(() =>
    expect(trace('node-2')!.querySelector('.countdown')).toHaveAttribute('data-text', expect.stringMatching(/^0:[01]/)),
  );
  await wait(30);
  await screen.findByText(/will evict/);
  await waitFor(() => expect([trace('node-1'), beats('node-2')]).toEqual([null, 0]));
});

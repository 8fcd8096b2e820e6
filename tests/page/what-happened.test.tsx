import { screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { encodeShareLink } from '../../src/app/state/session/share-link.ts';
import { store } from '../../src/app/state/index.ts';
import { shop } from '../../src/protocol/index.ts';
import { openApp } from '../harness/app.tsx';
import { captionShows, find, press, shows } from '../harness/app/find.ts';
import { offer, showEarlier } from '../harness/app/offers.ts';

const steps = async (): Promise<HTMLElement[]> => within(await find('list', 'What happened')).getAllByRole('listitem');

test('selecting a step highlights it without rewinding, and Watch again rewinds', async () => {
  const app = await openApp({ first: true, hash: '' });
  await press('Scale shop up');
  await app.advanceBy(5_000);
  await captionShows(/^The new pod was serving after/);
  const created = (await steps())[2]!;
  const [, suffix] = /creates shop-(\w+)/.exec(created.textContent)!;
  const named = () => [...document.querySelectorAll('.pod.is-named')].map((pod) => pod.getAttribute('aria-label'));
  await app.user.click(created);
  await waitFor(() => expect(named()).toEqual([expect.stringMatching(`-${suffix}$`)]));
  expect(store().highlight.getState().step).toContain('control-plane/kube-controller-manager');
  expect(store().playback.getState().playheadUs).toBeNull();
  await app.user.click(within(created).getByRole('button', { pressed: true }));
  await waitFor(() => expect(named()).toEqual([]));

  await offer('Watch again');
  await shows("You're viewing the past");
});

test('the experiments of a stopped scheduler give way to the steps of what the user does', async () => {
  const app = await openApp({ first: true, hash: '' });
  await app.command({ type: 'fault', fault: 'stop', target: 'control-plane/kube-scheduler' });
  await find('group', 'What still works?');
  await press('Scale shop up');
  await app.advanceBy(3_000);
  await shows('Nothing picks a node', await find('list', 'What happened'));
  expect(screen.queryByRole('group', { name: 'What still works?' })).toBeNull();
  await offer('What still works?');
  await find('group', 'What still works?');
  await offer('Start kube-scheduler');
  await app.advanceBy(25_000);
  await captionShows(/^The new pod was serving after/);
});

test("a shared link opens on the sender's last result, with the earlier ones in its menu", async () => {
  const commands = [
    ...shop.commands,
    { atUs: 50_000_000, command: { type: 'fault', fault: 'add-node', target: 'node-4' } },
    { atUs: 70_000_000, command: { type: 'kubectl', line: 'create deployment web --image=nginx:1.27' } },
  ] as const;
  await openApp({ hash: encodeShareLink({ ...shop, commands, playheadUs: 90_000_000 }) });
  await captionShows(/^The new pod was Ready after/);
  await showEarlier('You added node-4');
  await captionShows(/^node-4 was Ready after .* zone-a/);
  expect((await steps())[2]).toHaveTextContent('kubelet registers node-4');
  await press('Back to the latest action');
  await captionShows(/^The new pod was Ready after/);
});

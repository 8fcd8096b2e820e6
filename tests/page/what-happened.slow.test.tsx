import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { encodeShareLink } from '../harness/share-link.ts';
import { store } from '../../src/app/state/index.ts';
import { shop } from '../../src/protocol/index.ts';
import { openApp } from '../harness/app.tsx';
import { captionShows, find, press, shows } from '../harness/app/find.ts';
import { offer, showEarlier } from '../harness/app/offers.ts';

const steps = async (): Promise<HTMLElement[]> => within(await find('list', 'What happened')).getAllByRole('listitem');

const playback = () => store().playback.getState();
const numbers = (): string[] => [...document.querySelectorAll('#stage .step-number')].map((one) => one.textContent);
const selected = (): string | undefined => document.querySelector('.account__steps [aria-pressed=true]')?.textContent;

async function scaleUp() {
  const app = await openApp({ first: true, hash: '', moves: true });
  await press('Scale shop up');
  await app.advanceBy(5_000);
  await captionShows(/^The new pod was serving after/);
  return app;
}

test('selecting a step shows its moment, while the guide stays in the present', async () => {
  const app = await scaleUp();
  const guide = await find('region', 'Cluster status');
  const text = guide.textContent;
  await app.command({ type: 'play' });
  await app.wait(200);
  await app.user.click((await steps())[2]!);
  await shows(/Step 3 of \d/);
  await app.wait(500);
  expect(store().world.podsByNode.keys('')).toHaveLength(1);
  expect(await find('group', 'kube-controller-manager')).toHaveTextContent('Desired 4, actual 3');
  expect(numbers()).toEqual(['3']);
  expect(document.querySelectorAll('[data-traveler]')).toHaveLength(1);
  expect(document.querySelector('.pod.is-named')).toBeNull();
  expect([guide.textContent, playback().clock.paused]).toEqual([text, true]);

  const fromUs = playback().playheadUs!;
  await app.user.keyboard('{ArrowDown}');
  await app.wait(500);
  const onTheWayUs = playback().playheadUs!;
  await app.wait(1_500);
  expect([fromUs < onTheWayUs, onTheWayUs < playback().playheadUs!]).toEqual([true, true]);
  expect([selected(), numbers(), document.activeElement!.textContent]).toEqual(['4', ['4'], '4']);
  await app.user.keyboard('{ArrowLeft}');
  await app.wait(2_000);
  expect(playback().playheadUs).toBe(fromUs);

  await app.user.keyboard('{Escape}');
  await app.wait(300);
  expect([playback().playheadUs, playback().clock.paused, selected()]).toEqual([null, false, undefined]);
});

test('acting in a moment returns to now first, and a paused clock stays paused', async () => {
  const app = await scaleUp();
  await press('Scale shop up');
  await app.advanceBy(5_000);
  await showEarlier('You scaled shop to 4');
  await press('Step 1');
  await press('Back to now');
  await app.wait(300);
  expect([playback().playheadUs, playback().clock.paused]).toEqual([null, true]);
  await shows('You scaled shop to 4');
  await press('Step 1');
  await press('Scale shop up');
  await app.advanceBy(5_000);
  expect(store().world.object('deployments/default/shop')!.object['spec'].replicas).toBe(6);
  expect(playback().ghosts).toEqual([]);
});

test("a step that is selected in the past brings back the present's steps, and the timeline ends its moment", async () => {
  const app = await scaleUp();
  const { length } = await steps();
  store().seek(store().world.get('actions', '1')!.steps[1]!.atUs);
  await shows("You're viewing the past");
  await app.user.click((await steps())[0]!);
  await captionShows(/^The new pod was serving after/);
  expect(await steps()).toHaveLength(length);
  store().seek(playback().playheadUs! - 1_000_000);
  await captionShows("You're viewing the past");
  expect(screen.queryByText(/^Step 1 of/)).toBeNull();
  await press('Back to now');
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
  const app = await openApp({ hash: encodeShareLink({ ...shop, commands, playheadUs: 90_000_000 }) });
  await captionShows(/^The new pod was Ready after/);
  await showEarlier('You added node-4');
  await captionShows(/^node-4 was Ready after .* zone-a/);
  expect((await steps())[2]).toHaveTextContent('kubelet registers node-4');
  await app.user.click((await steps())[0]!);
  await find('button', 'Back to now');
  expect(store().world.object('nodes/node-4')).toBeUndefined();
  await press('Back to the latest action');
  expect(playback().playheadUs).toBeNull();
  await captionShows(/^The new pod was Ready after/);
});
